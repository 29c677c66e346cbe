package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.ackmark.wal.Seeds;
import org.ackmark.wal.store.TableTest.Shape;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class StoreReplayTest {
  private final SplittableRandom random = new SplittableRandom(Seeds.of(StoreReplayTest.class));

  @ParameterizedTest
  @EnumSource
  @Tag("deep")
  void shouldNotDifferFromApplyingTheRecordsInTheirOrder(Shape shape) throws IOException {
    for (int conditionalEvery : new int[] {3, 2_500, Integer.MAX_VALUE}) {
      replay(shape, conditionalEvery, 1 << 30);
      replay(shape, conditionalEvery, 1);
    }
  }

  private void replay(Shape shape, int conditionalEvery, long fileBytes) throws IOException {
    NavigableMap<Bytes, Change> model = new TreeMap<>();
    for (int i = 0; i < TableTest.KEYS; i++) {
      TableTest.apply(List.of(change(shape, true)), model);
    }
    List<byte[]> snapshot = model.values().stream().map(Cells::of).toList();
    StoreReplay replay = new StoreReplay(0, fileBytes, snapshot::forEach, () -> Long.MAX_VALUE, 0);
    for (int lsn = 1; lsn <= 6_000; lsn++) {
      boolean conditional = lsn % conditionalEvery == 0;
      int changes = conditional ? 2 : 1 + random.nextInt(3);
      List<Change> batch = new ArrayList<>();
      while (batch.size() < changes) {
        batch.add(change(shape, conditional || changes == 1));
      }
      TableTest.apply(batch, model);
      replay.visit(lsn, StoreRecord.encode(new Batch(batch)));
    }
    StoreReplay.Replayed replayed = replay.finish();
    TableTest.assertHolds(new TableTest.View(replayed.state().table(), model), shape, random);
    TableTest.height(replayed.state().table().root());
    assertEquals(Batches.table(snapshot).bytes(), replayed.snapshotBytes());
  }

  /** Some keys are changed often enough for their own round of sorting. */
  private Change change(Shape shape, boolean mayHaveVersion) {
    Bytes key = shape.key(random.nextInt(random.nextInt(8) == 0 ? 3 : TableTest.KEYS));
    long version = mayHaveVersion && random.nextInt(3) == 0 ? 1 + random.nextInt(20) : 0;
    return random.nextInt(4) == 0
        ? new Change.Delete(key, version)
        : new Change.Put(key, Bytes.utf8("v" + random.nextInt(100_000)), version);
  }

  @ParameterizedTest
  @CsvSource({
    "100, 1000, 0, 20", // nothing limits the first run
    "100, 100, 0, 1", // the snapshot needs the heap, and then the store is small
    "1, 1000, 0, 1",
    "1, 0, 0, 0",
    "0, 1000, 2, 0"
  })
  void shouldNotGatherMoreThanTheHeapAndTheStoreAllow(
      long fileMib, long spareMib, int minMergedSize, long mostMib) throws IOException {
    StoreReplay replay =
        new StoreReplay(0, fileMib << 20, _ -> {}, () -> spareMib << 20, minMergedSize);
    long mostBytes = 0;
    for (int lsn = 1; lsn <= 20; lsn++) {
      replay.visit(lsn, StoreRecord.encode(Batch.put(Batches.key(1), Bytes.of(new byte[1 << 20]))));
      mostBytes = Math.max(mostBytes, replay.runBytes());
    }
    assertEquals(mostMib, mostBytes >> 20);
  }

  @Test
  void shouldSortKeysThatDifferOnlyInTheirNumberOfZeros() {
    byte[][] cells = new byte[2_000][];
    Arrays.setAll(
        cells, _ -> Cells.of(new Change.Delete(Bytes.of(new byte[1 + random.nextInt(90)]), 0)));
    List<byte[]> expected = Arrays.stream(cells).sorted(Comparator.comparing(Cells::key)).toList();
    CellSort.sort(cells);
    assertEquals(expected, List.of(cells));
  }
}

package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.ackmark.wal.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TableTest {
  static final int KEYS = 6_000; // three levels

  /** Keys that differ where the heads of a node do not look, or do not reach. */
  enum Shape {
    SCATTERED,
    COUNTED,
    LONG_PREFIX,
    LONG_MIDDLE,
    PREFIXES_OF_EACH_OTHER;

    Bytes key(int n) {
      return switch (this) {
        case SCATTERED -> Bytes.of(ByteBuffer.allocate(8).putLong(0, n * 0x9e37_79b9_7f4a_7c15L));
        case COUNTED -> Bytes.of(ByteBuffer.allocate(4).putInt(0, n));
        case LONG_PREFIX -> Bytes.utf8("customers/accounts/" + n);
        case LONG_MIDDLE -> Bytes.utf8(n % 50 + "/all-the-same-in-between/" + n);
        case PREFIXES_OF_EACH_OTHER -> {
          byte[] key = new byte[31 - Integer.numberOfLeadingZeros(n + 2)];
          for (int i = 0; i < key.length; i++) {
            key[i] = (byte) -((n + 2) >> i & 1); // 0 is also the padding of a head
          }
          yield Bytes.of(key);
        }
      };
    }
  }

  /** A table, and for each key the change that it must hold. */
  record View(Table table, NavigableMap<Bytes, Change> model) {}

  @ParameterizedTest
  @EnumSource
  @Tag("deep")
  void shouldHoldWhatATreeMapHoldsAndLeaveEveryEarlierTableAsItWas(Shape shape) throws IOException {
    SplittableRandom random =
        new SplittableRandom(Seeds.of(TableTest.class) + shape.name().length());
    NavigableMap<Bytes, Change> model = new TreeMap<>();
    List<View> views = new ArrayList<>();
    TableEditor editor = new TableEditor(Table.EMPTY);
    int refused = 0;
    for (int step = 0; step < 48_000; step++) {
      List<Change> batch = batch(shape, step / 12_000 % 2 == 0 ? 15 : 99, step, random);
      boolean expected = apply(batch, model);
      assertEquals(expected, editor.apply(StoreRecord.cells(new Batch(batch))), "step=" + step);
      refused += expected ? 0 : 1;
      if (random.nextInt(1_500) == 0) {
        views.add(new View(editor.table(), new TreeMap<>(model)));
      } else if (random.nextInt(20) == 0) {
        editor = new TableEditor(editor.table());
      } else if (random.nextInt(10_000) == 0) {
        editor = new TableEditor(Batches.table(model.values().stream().map(Cells::of).toList()));
      }
    }
    for (View view : views) {
      assertHolds(view, shape, random);
    }
    assertTrue(refused > 50, "vacuous: refused=" + refused);
    assertEquals(
        List.of(2, 3),
        views.stream()
            .map(view -> height(view.table.root()))
            .filter(h -> h > 1)
            .distinct()
            .sorted()
            .toList(),
        "vacuous: the heights");
  }

  private static List<Change> batch(
      Shape shape, int deletePercent, int step, SplittableRandom random) {
    List<Change> batch = new ArrayList<>();
    for (int left = step % 500 == 0 ? 70 : 1 + random.nextInt(3); left > 0; left--) {
      int n = random.nextInt(KEYS);
      long version = n % 40 == 0 && random.nextBoolean() ? 1 + random.nextInt(20) : 0;
      batch.add(
          random.nextInt(100) < deletePercent
              ? new Change.Delete(shape.key(n), version)
              : new Change.Put(
                  shape.key(n), Bytes.utf8("v".repeat(step % 3) + step % 2 * step), version));
    }
    return batch;
  }

  static boolean apply(List<Change> batch, NavigableMap<Bytes, Change> model) {
    NavigableMap<Bytes, Change> changed = new TreeMap<>();
    for (Change change : batch) {
      Change old = changed.getOrDefault(change.key(), model.get(change.key()));
      long oldVersion = old == null ? 0 : old.version();
      if (change.version() != 0 && change.version() <= oldVersion) {
        return false;
      }
      long version = Math.max(oldVersion, change.version());
      changed.put(
          change.key(),
          change instanceof Change.Put put
              ? new Change.Put(put.key(), put.value(), version)
              : new Change.Delete(change.key(), version));
    }
    changed.forEach((key, change) ->
        model.compute(
            key,
            (_, _) -> change instanceof Change.Delete && change.version() == 0 ? null : change));
    return true;
  }

  static void assertHolds(View view, Shape shape, SplittableRandom random) throws IOException {
    List<byte[]> cells = new ArrayList<>();
    view.table.forEach(cells::add);
    assertEquals(List.copyOf(view.model.values()), cells.stream().map(Cells::change).toList());
    assertEquals(cells.size(), view.table.size());
    assertEquals(cells.stream().mapToLong(cell -> cell.length).sum(), view.table.bytes());
    for (int n = 0; n < KEYS; n++) {
      byte[] cell = view.table.find(shape.key(n));
      assertEquals(view.model.get(shape.key(n)), cell == null ? null : Cells.change(cell));
    }
    for (int round = 0; round < 20; round++) {
      byte[] whole = shape.key(random.nextInt(KEYS)).toArray();
      Bytes from = Bytes.of(Arrays.copyOf(whole, random.nextInt(whole.length + 2)));
      Bytes to = round % 4 == 0 ? Bytes.EMPTY : shape.key(random.nextInt(KEYS));
      int limit = 1 + random.nextInt(200);
      List<Entry> expected =
          view.model.tailMap(from).values().stream()
              .takeWhile(each -> to.sizeBytes() == 0 || each.key().compareTo(to) < 0)
              .filter(Change.Put.class::isInstance)
              .map(each -> new Entry(each.key(), ((Change.Put) each).value(), each.version()))
              .limit(limit)
              .toList();
      assertEquals(expected, view.table.scan(from, to, limit));
    }
  }

  /** Also checks that the tree is balanced, and that no node below the root is nearly empty. */
  static int height(Node node) {
    assertTrue(node.size() <= Node.MAX_KEYS, "size=" + node.size());
    if (node.isLeaf()) {
      return 1;
    }
    assertTrue(Arrays.stream(node.children).allMatch(child -> child.size() >= Node.MIN_KEYS));
    int[] heights = Arrays.stream(node.children).mapToInt(TableTest::height).distinct().toArray();
    assertEquals(1, heights.length);
    return 1 + heights[0];
  }

  @Test
  void shouldShrinkToOneLeafWhicheverEndItsKeysAreDeletedFrom() {
    List<IntFunction<Bytes>> orders =
        List.of(Shape.COUNTED::key, n -> Shape.COUNTED.key(39_999 - n));
    for (IntFunction<Bytes> order : orders) {
      TableEditor editor = new TableEditor(Table.EMPTY);
      for (int n = 0; n < 40_000; n++) {
        assertTrue(editor.apply(StoreRecord.cells(Batch.put(order.apply(n), Bytes.EMPTY))));
      }
      assertEquals(3, height(editor.table().root()));
      for (int n = 0; n < 40_000; n++) {
        assertTrue(editor.apply(StoreRecord.cells(Batch.delete(order.apply(n)))));
      }
      assertEquals(1, height(editor.table().root()));
      assertEquals(0, editor.table().root().size());
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("deep")
  void shouldFindEveryKeyOfATableThatWasBuiltAtOnce(Shape shape) throws IOException {
    for (int size : new int[] {0, 1, 64, 65, 79, 80, 81, 4_096, 4_097, KEYS}) {
      NavigableMap<Bytes, Change> model = new TreeMap<>();
      for (int n = 0; n < size; n++) {
        model.put(shape.key(n), new Change.Put(shape.key(n), Bytes.EMPTY, 0));
      }
      Table table = Batches.table(model.values().stream().map(Cells::of).toList());
      assertHolds(new View(table, model), shape, new SplittableRandom(size));
      assertEquals(size <= 64 ? 1 : size <= 4_096 ? 2 : 3, height(table.root()));
    }
  }

  @Test
  void shouldNotKeepALongValueAliveThroughTheKeyOfAScan() {
    byte[] cell = Cells.of(new Change.Put(Bytes.utf8("k"), Bytes.of(new byte[1 << 20]), 0));
    Entry entry = Batches.table(List.of(cell)).scan(Bytes.EMPTY, Bytes.EMPTY, 1).getFirst();
    assertEquals(1, entry.key().array.length);
    assertEquals(0, entry.value().toBuffer().position());
    assertEquals(1 << 20, entry.value().toBuffer().capacity());
  }
}

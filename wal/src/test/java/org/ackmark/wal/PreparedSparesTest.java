package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A log whose options say how many segments to make beforehand. */
@Timeout(60)
class PreparedSparesTest {
  private static final int SEGMENT_BYTES = 512 << 10; // two steps
  private static final long IDLE_NS = 20_000_000;
  private static final String UNFINISHED_SPARE = "new-000000000000";
  private static final int SPARES = 4;

  private final SimDisk disk = new SimDisk("prepared");

  private Wal open(Preallocation preallocation) throws IOException {
    return Wal.open(
        disk,
        WalOptions.of(Variant.GROUP)
            .withSegmentBytes(SEGMENT_BYTES)
            .withBufferBytes(1 << 20)
            .withPreallocation(preallocation, SPARES));
  }

  private List<String> files(String prefix) {
    try {
      return disk.list().stream().filter(name -> name.startsWith(prefix)).sorted().toList();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static void grow(Wal log, int segments) throws Exception {
    for (long end = log.counters().rolls() + segments; log.counters().rolls() < end; ) {
      log.commit(log.append(ByteBuffer.allocate(64 << 10)));
    }
  }

  @Test
  void shouldGrowIntoTheSparesThatItMadeWhileItOpened() throws Exception {
    try (Wal log = open(Preallocation.PREPARED)) {
      assertTrue(files("prepared-").size() >= SPARES - 1, "the next segment may have taken one");
      AtomicLong created = new AtomicLong();
      disk.hook(operation -> {
        if (operation.kind() == Operation.Kind.CREATE
            && !operation.name().equals(UNFINISHED_SPARE)) {
          created.incrementAndGet();
        }
      });

      grow(log, SPARES - 1);
      Harness.await("the next segment", () -> files("segment-").size() == SPARES + 1);

      assertEquals(0, created.get());
    }
  }

  @Test
  void shouldMakeNoSparesUnlessConfigured() throws Exception {
    try (Wal _ = open(Preallocation.RECYCLED)) {
      assertEquals(List.of(), files("prepared-"));
    }
  }

  @Test
  void shouldReplaceUsedSparesWhenIdle() throws Exception {
    try (Wal log = open(Preallocation.PREPARED)) {
      grow(log, SPARES + 2);
      Harness.await("the next segment", () -> files("segment-").size() == SPARES + 4);
      Harness.await("new spares", () -> files("prepared-").size() == SPARES);

      for (String spare : files("prepared-")) {
        assertEquals(SEGMENT_BYTES, disk.contents(spare).length);
      }
    }
  }

  /** Each step is followed by a commit, so the next one must wait until the log is idle again. */
  @Test
  void shouldPauseBetweenStepsWhileRecordsCome() throws Exception {
    try (Wal log = open(Preallocation.PREPARED)) {
      List<Long> stepsNs = new CopyOnWriteArrayList<>();
      disk.hook(operation -> {
        if (operation.kind() == Operation.Kind.WRITE && operation.name().equals(UNFINISHED_SPARE)) {
          stepsNs.add(System.nanoTime());
          commitOne(log);
        }
      });
      grow(log, 2);
      Harness.await("four steps", () -> stepsNs.size() >= 4);
      disk.hook(_ -> {});

      assertTrue(stepsNs.get(3) - stepsNs.get(0) >= 3 * IDLE_NS, stepsNs::toString);
    }
  }

  private static void commitOne(Wal log) {
    try {
      log.commit(log.append(ByteBuffer.allocate(8)));
    } catch (WalClosedException e) {
      // the test has ended
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void shouldNotReplaceItsSparesByNewOnesAtEachOpening() throws Exception {
    open(Preallocation.PREPARED).close();
    long before = disk.counts().of(Operation.Kind.WRITE).bytes();

    open(Preallocation.PREPARED).close();

    long written = disk.counts().of(Operation.Kind.WRITE).bytes() - before;
    assertTrue(written < 3 * SEGMENT_BYTES, "written=" + written);
  }

  /** An opening numbers its segments above all spares that were segments, and these never were. */
  @Test
  void shouldNotGiveASegmentTheNumberOfASpareThatItMade() throws Exception {
    open(Preallocation.PREPARED).close();

    try (Wal log = open(Preallocation.PREPARED)) {
      grow(log, 2 * SPARES);
      log.truncateBefore(log.durableLsn());
      grow(log, 3 * SPARES);

      assertTrue(files("segment-").getLast().compareTo("segment-000000000100") < 0);
    }
  }

  @Test
  void shouldDeleteItsSparesWhenItIsOpenedWithoutAny() throws Exception {
    open(Preallocation.PREPARED).close();

    try (Wal _ = open(Preallocation.ZERO_FILLED)) {
      assertEquals(List.of(), files("prepared-"));
    }
  }

  @Test
  void shouldKeepAtMostTwiceAsManyAfterCleaning() throws Exception {
    try (Wal log = open(Preallocation.PREPARED)) {
      grow(log, 4 * SPARES);
      log.truncateBefore(log.durableLsn());
    }

    int spares = files("spare-").size() + files("prepared-").size();
    assertTrue(spares > SPARES && spares <= 2 * SPARES + 1, "spares=" + spares);
  }

  @Test
  void shouldOpenAndCommitOnADiskThatHoldsFewerSpares() throws Exception {
    disk.faults().capacity(SEGMENT_BYTES * 7L / 2);

    Wal log = open(Preallocation.PREPARED);
    grow(log, 2);

    assertThrows(WalFailedException.class, () -> grow(log, 1));
    Harness.closeFailed(log);
  }
}

package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A full disk ends a log only when it has no segment left; what was acknowledged stays. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FullDiskTest {
  private final long seed = Seeds.of(FullDiskTest.class);
  private final SimDisk disk = new SimDisk("sim");
  private final Set<Long> acknowledged = new TreeSet<>();
  private Wal wal;

  static Stream<Variant> withFile() {
    return Harness.withFile();
  }

  @ParameterizedTest
  @MethodSource("withFile")
  void shouldFailWhenTheFullDiskRefusesAGrowingFile(Variant variant) throws Exception {
    if (variant.fileMethod() == FileMethod.MAPPED) {
      return; // a mapped file can't grow: KnobIT
    }
    wal = QuietLog.open(disk, Harness.lazy(variant).withPreallocation(Preallocation.APPEND, 0));
    disk.faults().capacity(2 * 4096 + 5 * 4096); // two headers, and five blocks
    WalFailedException failure = assertThrows(WalFailedException.class, () -> fill(100));

    assertTrue(isCausedByFullDisk(failure), () -> "cause=" + failure.getCause());
    assertTrue(acknowledged.size() >= 3, () -> "acknowledged=" + acknowledged);
    assertThrows(WalFailedException.class, () -> wal.append(Harness.record(seed, 1, 10)));
    requireFound(disk.crash(CrashClass.PROCESS, seed), variant, 0);
    Harness.closeFailed(wal);
    disk.faults().capacity(Long.MAX_VALUE);
    requireFound(disk, variant, 0);
  }

  private static boolean isCausedByFullDisk(Throwable failure) {
    return Stream.iterate(failure, t -> t != null, Throwable::getCause)
        .anyMatch(NoSpaceException.class::isInstance);
  }

  private void fill(int count) throws Exception {
    for (int i = 0; i < count; i++) {
      long lsn = Harness.append(wal, seed, 1, 1000);
      wal.commit(lsn);
      acknowledged.add(lsn);
    }
  }

  /** Checks that every acknowledged record above {@code below} is there. */
  private void requireFound(SimDisk crashed, Variant variant, long below) throws Exception {
    crashed.faults().capacity(Long.MAX_VALUE);
    try (Wal found = Wal.open(crashed, Harness.small(variant))) {
      Map<Long, byte[]> records = new HashMap<>(Harness.replay(found, found.firstLsn()));
      Set<Long> missing = new TreeSet<>(acknowledged);
      missing.removeIf(lsn -> lsn <= below || records.containsKey(lsn));
      assertEquals(Set.of(), missing);
      records.forEach((lsn, b) -> assertArrayEquals(Harness.bytes(seed, lsn, 1000), b));
    }
  }

  /** How many records of 1000 bytes fill a segment. */
  private static int perSegment(Variant variant) {
    int entryBytes = variant.fileMethod().direct() ? 4096 : 1040;
    return (Harness.SEGMENT_BYTES - 4096) / entryBytes;
  }

  @ParameterizedTest
  @MethodSource("withFile")
  void shouldFailForLackOfSpaceOnlyWhenTheLastReadySegmentIsFull(Variant variant) throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(variant));
    disk.faults().capacity(2L * Harness.SEGMENT_BYTES);
    int perSegment = perSegment(variant);
    fill(2 * perSegment - 1);
    assertEquals(1, wal.counters().rolls(), "it works in the last segment that it has");
    WalFailedException failure = assertThrows(WalFailedException.class, () -> fill(perSegment));

    assertTrue(isCausedByFullDisk(failure), () -> "cause=" + failure.getCause());
    assertTrue(acknowledged.size() >= 2 * perSegment - 1);
    if (variant.guarantee() == Guarantee.POWER_LOSS) {
      requireFound(disk.crash(CrashClass.POWER, seed), variant, 0);
    }
    requireFound(disk.crash(CrashClass.PROCESS, seed), variant, 0);
    Harness.closeFailed(wal);
  }

  @ParameterizedTest
  @MethodSource("withFile")
  void shouldGoOnWhenTruncatingFreesAFullDisk(Variant variant) throws Exception {
    for (Preallocation preallocation : List.of(Preallocation.RECYCLED, Preallocation.ZERO_FILLED)) {
      SimDisk full = new SimDisk("full");
      acknowledged.clear();
      wal = QuietLog.open(full, Harness.lazy(variant).withPreallocation(preallocation, 1));
      full.faults().capacity(2L * Harness.SEGMENT_BYTES);
      int perSegment = perSegment(variant);
      for (int segment = 0; segment < 6; segment++) {
        fill(perSegment - 3);
        long last = wal.appendedLsn();
        wal.await(last, Level.SYNCED);
        if (segment > 0) {
          wal.truncateBefore(last);
        }
      }
      assertTrue(wal.counters().rolls() >= 4, "it would have needed more space");
      long below = wal.firstLsn() - 1;
      requireFound(full.crash(CrashClass.PROCESS, seed), variant, below);
      Harness.close(wal);
    }
  }
}

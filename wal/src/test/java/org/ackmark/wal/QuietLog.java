package org.ackmark.wal;

import java.io.IOException;
import java.util.List;
import org.ackmark.wal.sim.SimDisk;

/** Opens logs for tests that count, hold or fail the operations of a disk. */
final class QuietLog {
  private QuietLog() {}

  /** Opens, and waits until the next segment is ready: the disk is quiet then. */
  static Wal open(SimDisk disk, WalOptions options) throws Exception {
    Wal wal = Wal.open(disk, options);
    Harness.await("the next segment", () -> segmentNames(disk).size() == 2);
    return wal;
  }

  static List<String> segmentNames(SimDisk disk) {
    try {
      return disk.list().stream().filter(n -> n.startsWith("segment-")).sorted().toList();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}

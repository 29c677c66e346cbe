package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.node.TimedDisk;
import org.ackmark.wal.io.Disk;

/** Times the syncs of the log in one directory, and leaves the other directories alone. */
final class TimedDisks implements Disks {
  private final Disks below;
  private final Path folder;
  private volatile TimedDisk timed; // null until a log opens that directory through this

  TimedDisks(Disks below, Path folder) {
    this.below = below;
    this.folder = folder;
  }

  @Override
  public Disk in(Path some) throws IOException {
    if (!some.equals(folder)) {
      return below.in(some);
    }
    timed = TimedDisk.ofDeviceCalls(below.in(some));
    return timed;
  }

  /** Returns the sums so far; none for a log that opens its files by itself. */
  TimedDisk.Times times() {
    return timed == null ? TimedDisk.Times.NONE : timed.times();
  }
}

package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Counts the completed disk requests that can have made data durable. The count is an upper bound
 * on the syncs of one process, whichever system call it uses: other processes only raise it. Needs
 * no privileges. Immutable.
 */
public final class SyncCounter {
  private final List<BlockDevice> disks;

  private SyncCounter(List<BlockDevice> disks) {
    this.disks = disks;
  }

  /** Returns the counter below a directory; empty unless its syncs reach disks that count them. */
  public static Optional<SyncCounter> of(Path directory, KernelFiles files) {
    SyncPath path = SyncPath.of(directory, files);
    boolean counted =
        path.verdict().passed()
            && path.disks().stream().allMatch(disk -> requests(disk).isPresent());
    return counted ? Optional.of(new SyncCounter(path.disks())) : Optional.empty();
  }

  /**
   * Returns the requests since boot.
   *
   * @throws IllegalStateException if a disk has disappeared
   */
  public long read() {
    long sum = 0;
    for (BlockDevice disk : disks) {
      sum +=
          requests(disk)
              .orElseThrow(() -> new IllegalStateException(disk.name() + " has lost its counters"));
    }
    return sum;
  }

  /** A write that forces unit access (FUA) is durable without a flush, and looks like any other. */
  private static Optional<Long> requests(BlockDevice disk) {
    Optional<Long> flushesOrWrites = SyncWitness.requests(disk);
    if (disk.isWriteThrough() || Boolean.FALSE.equals(disk.recorded().fua())) {
      return flushesOrWrites;
    }
    return flushesOrWrites.flatMap(count -> SyncWitness.writes(disk).map(writes -> count + writes));
  }
}

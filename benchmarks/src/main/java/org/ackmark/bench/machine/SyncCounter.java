package org.ackmark.bench.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Counts the completed disk requests that can have made data durable. The count is an upper bound
 * on the syncs of one process, whichever system call it uses: other processes only raise it. Needs
 * no privileges. Immutable.
 */
public record SyncCounter(List<BlockDevice> disks) {

  /**
   * A reading of the counters.
   *
   * @param syncs the flushes, and the writes to disks that get or count none
   * @param withFua also the writes to disks with FUA (force unit access), where a write that is
   *     durable without a flush looks like any other
   */
  public record Count(long syncs, long withFua) {
    public Count since(Count earlier) {
      return new Count(syncs - earlier.syncs, withFua - earlier.withFua);
    }

    /** Leaves out the writes to disks with FUA, unless these descriptors ask for it. */
    public long of(WriteModes modes) {
      return modes.forceUnitAccess() ? withFua : syncs;
    }
  }

  /**
   * Returns the counter below a directory; empty if its syncs are dropped or not counted. If the
   * path to the disk is hidden, as in a container, all disks are counted. That count is valid only
   * if a {@link SyncWitness} confirms that syncs reach one of them.
   */
  public static Optional<SyncCounter> of(Path directory, KernelFiles files) {
    SyncPath path = SyncPath.of(directory, files);
    List<BlockDevice> disks = path.isHidden() ? possibleDisks(files) : path.disks();
    boolean counted =
        (path.isHidden() ? !disks.isEmpty() : path.verdict().passed())
            && disks.stream().allMatch(SyncCounter::counts);
    return counted ? Optional.of(new SyncCounter(disks)) : Optional.empty();
  }

  /** A disk that has flushed may be the directory's. Without it, a sound log would lack syncs. */
  private static List<BlockDevice> possibleDisks(KernelFiles files) {
    return SyncWitness.allDisks(files).stream()
        .filter(disk -> counts(disk) || SyncWitness.requests(disk).orElse(0L) > 0)
        .toList();
  }

  /** Like {@link #of}, but tests a hidden path with a temporary file, and blocks meanwhile. */
  public static Optional<SyncCounter> confirmed(Path directory, KernelFiles files)
      throws IOException {
    SyncPath path = SyncPath.of(directory, files);
    if (!path.isHidden()) {
      return of(directory, files);
    }
    Path file = Files.createTempFile(directory, ".ackmark-", null);
    try {
      return SyncWitness.of(
              path, files, _ -> Files.write(file, new byte[1], StandardOpenOption.SYNC))
          .filter(witness -> witness.path().dropped().isEmpty())
          .flatMap(_ -> of(directory, files));
    } finally {
      Files.delete(file);
    }
  }

  /** Returns the requests since boot; empty if a disk has disappeared. */
  public Optional<Count> read() {
    return sum(DeviceCounters::writes);
  }

  /**
   * Like {@link #read}, but counts writes by their bytes. The kernel adds these before it wakes the
   * writer, and the request only afterwards.
   */
  public Optional<Count> progress() {
    return sum(DeviceCounters::writtenBytes);
  }

  /** Returns whether every write that reaches a disk is durable. */
  public boolean isWriteThrough() {
    return disks.stream().allMatch(BlockDevice::isWriteThrough);
  }

  private Optional<Count> sum(ToLongFunction<DeviceCounters> unit) {
    long syncs = 0;
    long forced = 0;
    for (BlockDevice disk : disks) {
      DeviceCounters now = disk.counters().orElse(null);
      if (now == null) {
        return Optional.empty();
      }
      long writes = unit.applyAsLong(now);
      syncs += disk.isWriteThrough() ? writes : now.flushes().orElse(writes);
      forced += hasFua(disk) ? writes : 0;
    }
    return Optional.of(new Count(syncs, syncs + forced));
  }

  private static boolean counts(BlockDevice disk) {
    return SyncWitness.requests(disk).isPresent()
        && (!hasFua(disk) || SyncWitness.writes(disk).isPresent());
  }

  private static boolean hasFua(BlockDevice disk) {
    return !disk.isWriteThrough() && !Boolean.FALSE.equals(disk.recorded().fua());
  }
}

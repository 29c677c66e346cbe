package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.wal.WalOptions;

/**
 * A small temporary log in {@code /dev/shm}, used for JIT warm-up. It runs the same classes and
 * system calls as the log under test, but its syncs return immediately and cause no disk wear.
 */
record ScratchLog(Assignment assignment) implements AutoCloseable {
  private static final Path SHARED_MEMORY = Path.of("/dev/shm");
  private static final String PREFIX = "ackmark-warm-up-";
  private static final long SEGMENT_BYTES = 4L << 20;
  private static final int SPARE_SEGMENTS = 8;
  static final int MAX_RECORD_BYTES = 1024;
  private static final int MAX_KEYS = 10_000;
  private static final long MAX_GROUP_DELAY_NS = 20_000;

  /** A container has 64 MiB unless it asks for more. */
  private static final long CLEANED_NEED_BYTES = 60L << 20;

  /** A log that is not cleaned is replaced by a new one at this size. */
  static final long GROWING_BYTES = 128L << 20;

  /**
   * Creates a directory for a log like the given one; empty if memory is short, or if its replicas
   * are processes, which keep their directories.
   */
  static Optional<ScratchLog> like(Assignment real, boolean cleaned) throws IOException {
    MeasuredLog log = real.log();
    int replicas = log.spec().replicas();
    long neededBytes = replicas * (cleaned ? CLEANED_NEED_BYTES : 4 * GROWING_BYTES);
    boolean here =
        log.replication() == null
            || (log.replication().placement() == Placement.ONE_PROCESS
                && !log.replication().onEngine());
    if (!here
        || !Files.isWritable(SHARED_MEMORY)
        || SHARED_MEMORY.toFile().getUsableSpace() < neededBytes
        || Runtime.getRuntime().maxMemory() < neededBytes) {
      return Optional.empty();
    }
    Path directory = newDirectory();
    MeasuredLog small =
        new MeasuredLog(
            small(log.options(), real.writers()),
            log.foreignLog(),
            directory.toString(),
            Math.min(log.recordBytes(), MAX_RECORD_BYTES),
            log.replication(),
            null,
            null,
            null);
    long bytes = cleaned ? Long.MAX_VALUE : replicas * GROWING_BYTES;
    Assignment scratch =
        Assignment.ofCommits(small, real.writers())
            .withKeys(Math.min(real.keys(), MAX_KEYS))
            .withGetPercent(real.getPercent());
    return Optional.of(new ScratchLog(scratch.withWarmUpBytes(bytes).withBytes(0)));
  }

  /** Syncs in memory are too fast to gather siblings, so it needs none if the real log has them. */
  private static WalOptions small(WalOptions real, int writers) {
    int siblings = real.groupSiblings();
    return real.withSegmentBytes(Math.min(real.segmentBytes(), SEGMENT_BYTES))
        .withPreallocation(real.preallocation(), SPARE_SEGMENTS)
        .withGroup(
            real.groupCapBytes(),
            Math.min(real.groupDelayNs(), MAX_GROUP_DELAY_NS),
            writers < siblings ? siblings : Math.min(siblings, 1));
  }

  /** Creates a directory in shared memory. If this process is killed, a later one removes it. */
  static Path newDirectory() throws IOException {
    removeLeftovers();
    return Files.createTempDirectory(SHARED_MEMORY, PREFIX + ProcessHandle.current().pid() + "-");
  }

  /** Deletes the scratch logs of this user's JVMs that were killed. */
  static void removeLeftovers() throws IOException {
    for (String name : KernelFiles.names(SHARED_MEMORY)) {
      Matcher owner = Pattern.compile(PREFIX + "([0-9]{1,10})-[0-9]+").matcher(name);
      if (owner.matches() && ProcessHandle.of(Long.parseLong(owner.group(1))).isEmpty()) {
        removeIfOwn(SHARED_MEMORY.resolve(name));
      }
    }
  }

  private static void removeIfOwn(Path directory) throws IOException {
    try {
      if (Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS)
          .equals(Files.getOwner(Path.of("/proc/self")))) {
        DirectoryTrees.delete(directory);
      }
    } catch (NoSuchFileException e) {
      // another JVM is removing it
    }
  }

  @Override
  public void close() throws IOException {
    DirectoryTrees.delete(Path.of(assignment.log().directory()));
  }
}

package org.ackmark.wal;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ackmark.wal.io.FileMethod;

/**
 * A log variant: a named combination of a commit policy (when to sync) and a file method (how to
 * write and sync). Use {@link #GROUP} if unsure. Use {@link #ASYNC} only if it is acceptable to
 * lose the newest writes when the kernel crashes or the power fails. {@link #GROUP_DIRECT} can be
 * faster than {@link #GROUP} on a device that completes several synced writes at the same time. The
 * command {@code ackmark run} compares these two variants on your device.
 *
 * <p>{@link #MEMORY}, {@link #BUFFERED}, {@link #SYNC}, {@link #SYNC_FULL}, {@link #GROUP} and
 * {@link #ASYNC} run on every system. The other variants need Linux and Java's foreign function
 * API. The memory-mapped variants also need the chronicle-bytes library (a dependency of {@code
 * ackmark-wal-mmap}) and JVM flags that open JDK packages to that library. If a requirement is not
 * met, opening the log fails with a message that names the requirement.
 *
 * <p>To add a variant, add a constant to this enum. CONTRIBUTING.md has the other two steps. For a
 * new commit policy, implement {@code CommitPolicy} and declare the policy's settings in the
 * benchmarks' {@code Knob} class. For a new {@link FileMethod}, add its system calls to {@code
 * PosixDisk} and {@code PosixFile}, and add its crash behaviour to the simulated disk.
 */
public enum Variant {
  /** No file: shows the highest possible throughput and the cost of the measurement itself. */
  MEMORY(Policy.NONE, null, Guarantee.NOTHING, "no file at all"),
  /** Written to the page cache, never synced. */
  BUFFERED(Policy.NEVER, FileMethod.FDATASYNC, Guarantee.PROCESS_CRASH, "written, never synced"),
  /** One {@code fdatasync} for each commit. */
  SYNC(
      Policy.PER_COMMIT,
      FileMethod.FDATASYNC,
      Guarantee.POWER_LOSS,
      "one fdatasync for each commit"),
  /** One {@code fsync} for each commit. */
  SYNC_FULL(Policy.PER_COMMIT, FileMethod.FSYNC, Guarantee.POWER_LOSS, "one fsync for each commit"),
  /** One {@code O_DSYNC} write for each commit. */
  DSYNC(
      Policy.PER_COMMIT,
      FileMethod.DSYNC,
      Guarantee.POWER_LOSS,
      "one O_DSYNC write for each commit"),
  /** One {@code O_DIRECT | O_DSYNC} write for each commit, each to a fresh block. */
  DIRECT(
      Policy.PER_COMMIT,
      FileMethod.DIRECT_DSYNC,
      Guarantee.POWER_LOSS,
      "O_DIRECT and O_DSYNC, one write for each commit"),
  /**
   * {@code O_DIRECT} without a sync. It looks durable but is not, and serves as the negative
   * control. The guarantee given here holds on every file system; on ext4 and xfs over zero-filled
   * blocks the variant survives {@link Guarantee#OS_CRASH}.
   */
  DIRECT_UNSYNCED(
      Policy.NEVER, FileMethod.DIRECT, Guarantee.PROCESS_CRASH, "O_DIRECT writes, never synced"),
  /** One {@code fdatasync} for all waiting commits. */
  GROUP(
      Policy.GROUP,
      FileMethod.FDATASYNC,
      Guarantee.POWER_LOSS,
      "one fdatasync for all waiting commits"),
  /**
   * One {@code O_DIRECT | O_DSYNC} write for each group, acknowledged in LSN order. Several groups
   * are written concurrently when that reduces the measured latency.
   */
  GROUP_DIRECT(
      Policy.PIPELINED_GROUP,
      FileMethod.DIRECT_DSYNC,
      Guarantee.POWER_LOSS,
      "O_DIRECT and O_DSYNC, one or several groups"),
  /** Acknowledged when written; {@code fdatasync} at an interval, with a bounded lag. */
  ASYNC(
      Policy.INTERVAL,
      FileMethod.FDATASYNC,
      Guarantee.PROCESS_CRASH,
      "written, fdatasync at an interval"),
  /** Written to a memory-mapped file, never synced. */
  MMAP(
      Policy.NEVER,
      FileMethod.MAPPED,
      Guarantee.PROCESS_CRASH,
      "stored into a mapped file, never synced"),
  /** One ranged {@code msync} for each commit. */
  MMAP_SYNC(
      Policy.PER_COMMIT,
      FileMethod.MAPPED,
      Guarantee.POWER_LOSS,
      "mapped file, one msync for each commit"),
  /** One ranged {@code msync} for all waiting commits. */
  MMAP_GROUP(
      Policy.GROUP,
      FileMethod.MAPPED,
      Guarantee.POWER_LOSS,
      "mapped file, one msync per commit group"),
  /** Acknowledged when stored; ranged {@code msync} at an interval, with a bounded lag. */
  MMAP_ASYNC(
      Policy.INTERVAL,
      FileMethod.MAPPED,
      Guarantee.PROCESS_CRASH,
      "mapped file, msync at an interval");

  /** The commit policy, which determines when a log syncs. */
  public enum Policy {
    /** Has no file. */
    NONE,
    /** Acknowledges written records; syncs only when a caller asks for {@link Level#SYNCED}. */
    NEVER,
    /** Writes and syncs once for each commit. */
    PER_COMMIT,
    /** Syncs once for all waiting commits. */
    GROUP,
    /** Like {@link #GROUP}, with several groups in flight where that is faster. */
    PIPELINED_GROUP,
    /**
     * Acknowledges written records and syncs at an interval. Writers wait when too much is written
     * and not synced.
     */
    INTERVAL
  }

  private final Policy policy;
  private final FileMethod fileMethod;
  private final Guarantee guarantee;
  private final String description;

  Variant(Policy policy, FileMethod fileMethod, Guarantee guarantee, String description) {
    this.policy = policy;
    this.fileMethod = fileMethod;
    this.guarantee = guarantee;
    this.description = description;
  }

  /** Returns the commit policy, which determines when the log syncs. */
  public Policy policy() {
    return policy;
  }

  /** Returns the method used to write and sync files; null for {@link #MEMORY}. */
  public FileMethod fileMethod() {
    return fileMethod;
  }

  /** Returns the durability guarantee for acknowledged commits that holds on every file system. */
  public Guarantee guarantee() {
    return guarantee;
  }

  /** The level at which the log acknowledges a commit. */
  public Level level() {
    return switch (policy) {
      case NONE -> Level.RECEIVED;
      case NEVER, INTERVAL -> Level.WRITTEN;
      case PER_COMMIT, GROUP, PIPELINED_GROUP -> Level.SYNCED;
    };
  }

  /** Returns a short phrase for people that says how the log writes and syncs. */
  public String description() {
    return description;
  }

  /** The name on the command line, in files and in reports, such as {@code mmap-sync}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the variant with this {@link #label}, or an empty optional. */
  public static Optional<Variant> labelled(String label) {
    return Arrays.stream(values()).filter(v -> v.label().equals(label)).findFirst();
  }

  /** Returns every label, in the order of declaration. */
  public static List<String> labels() {
    return Arrays.stream(values()).map(Variant::label).toList();
  }
}

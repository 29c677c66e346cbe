package org.ackmark.bench.systems;

import java.util.List;
import org.ackmark.bench.machine.probe.PacedCommits;
import org.ackmark.bench.machine.probe.ProbeMethod;
import org.ackmark.bench.machine.probe.ProbePlan;
import org.ackmark.bench.machine.probe.WriteStream;
import org.ackmark.bench.systems.DurabilitySetting.SyncCall;
import org.ackmark.bench.systems.StorageSystem.Writes;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.model.Quantities;
import org.ackmark.wal.Variant;

/**
 * The write size, sync method and batch size that a disk check uses to imitate a storage system.
 * Immutable.
 *
 * @param method the system calls, and the state of the written blocks
 * @param groupSize number of commits that can share a sync; 1 if each has its own
 */
record WritePattern(ProbeMethod method, int sizeBytes, int groupSize) {
  static final int GROUP = 16;
  private static final int MAX_BYTES = 1 << 20;
  private static final int DIRECT_BYTES = 4 << 10; // O_DIRECT writes whole blocks
  private static final int ROUNDS = 6;
  private static final long REPEATED_ROUND_NS = 2_000_000_000L;

  /**
   * Returns the pattern of a setting. Settings that never sync are synced too, because the kernel
   * will write the data eventually.
   */
  static WritePattern of(Writes writes, DurabilitySetting setting) {
    ProbeMethod method = method(setting.sync(), writes.file());
    int sizeBytes =
        method.fileMethod().direct()
            ? Math.ceilDiv(writes.sizeBytes(), DIRECT_BYTES) * DIRECT_BYTES
            : writes.sizeBytes();
    boolean shared = setting.policy() != Variant.Policy.PER_COMMIT;
    return new WritePattern(
        method, sizeBytes, shared ? Math.max(1, Math.min(GROUP, MAX_BYTES / sizeBytes)) : 1);
  }

  private static ProbeMethod method(SyncCall sync, Blocks file) {
    return switch (sync) {
      case DSYNC -> ProbeMethod.DSYNC;
      case DIRECT_DSYNC -> ProbeMethod.DIRECT_DSYNC;
      case MSYNC -> ProbeMethod.MMAP_MSYNC;
      case NONE, FDATASYNC, FSYNC ->
          switch (file) {
            case OVERWRITTEN -> sync == SyncCall.FSYNC ? ProbeMethod.FSYNC : ProbeMethod.FDATASYNC;
            case RESERVED -> ProbeMethod.FALLOCATED_FDATASYNC;
            case GROWING -> ProbeMethod.APPEND_FDATASYNC;
          };
    };
  }

  /** Returns a description, and whether it is certain that the system writes like this. */
  String words(Writes writes) {
    String unsure =
        writes.evidence() == Evidence.UNVERIFIED
            ? " (assumed; ackmark watch shows the real pattern)"
            : "";
    return Quantities.size(sizeBytes) + " per commit, " + method.words() + unsure;
  }

  /** Returns its writes at a fixed rate of syncs, each for so many commits. */
  WriteStream stream(double syncsPerSecond, long commits) {
    Blocks blocks =
        switch (method) {
          case FALLOCATED_FDATASYNC -> Blocks.RESERVED;
          case APPEND_FDATASYNC -> Blocks.GROWING;
          default -> Blocks.OVERWRITTEN;
        };
    return new WriteStream(
        method.fileMethod(),
        blocks,
        true,
        syncsPerSecond,
        commits * sizeBytes,
        commits * sizeBytes,
        1,
        1,
        WriteStream.Variation.NONE);
  }

  /** Returns commits at a rate, in groups as large as the rate makes them. */
  PacedCommits paced(double commitsPerSecond, int syncs) {
    int maxGroup = groupSize == 1 ? 1 : MAX_BYTES / sizeBytes;
    return new PacedCommits(stream(1, maxGroup), maxGroup, syncs, commitsPerSecond);
  }

  /** Returns a plan that alternates single commits and groups for a total time. */
  ProbePlan plan(long totalNs) {
    return ProbePlan.ofMethod(method, List.of(sizeBytes, sizeBytes * groupSize), ROUNDS, totalNs);
  }

  /**
   * Returns a plan of short rounds, to be repeated. A method that needs new files gets only a small
   * zero-filled one, because that is written again with each repetition.
   */
  ProbePlan repeatedPlan() {
    ProbePlan plan = plan(ROUNDS * REPEATED_ROUND_NS);
    boolean fresh = plan.occupiedBytes() > plan.fileBytes();
    long fileBytes = fresh ? (long) sizeBytes * groupSize : plan.fileBytes();
    return new ProbePlan(plan.settings(), ROUNDS, plan.sliceNs(), fileBytes, plan.sliceBytes());
  }
}

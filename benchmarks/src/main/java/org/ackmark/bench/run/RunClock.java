package org.ackmark.bench.run;

import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.Floors;
import org.ackmark.results.model.Quantities;

/**
 * Keeps the time of a run on its disk: it announces the estimate, says how much is left, and
 * decides how many blocks fit before the {@link Deadline}. Not thread-safe.
 */
final class RunClock {
  /** These give confidence intervals, so they come before the sustained runs. */
  private static final int MIN_BLOCKS = 3;

  /** What has passed before the deadline's clock starts: the JVM's start, and the planning. */
  private static final long LAUNCH_NS = 2_000_000_000L;

  /** An estimate of bytes that is off by this factor or more is corrected. */
  private static final double BYTES_TOLERANCE = 1.2;

  private final RunPlan plan;
  private final Deadline deadline;
  private final DiskSpeed disk;
  private final Estimate estimate;
  private final FollowUpCost followUp;
  private long firstBlockAtNs;
  private double announcedBytes;

  RunClock(RunPlan plan, Deadline deadline, DiskSpeed disk, Floors floors) {
    this.plan = plan;
    this.deadline = deadline;
    this.disk = disk;
    this.estimate = plan.estimate(disk, floors);
    this.followUp = plan.followUpCost(disk, floors);
  }

  /** Returns the deadline of a plan's measurements, which leaves time for what follows them. */
  static Deadline deadline(RunPlan plan, LongSupplier clockNs) {
    return new Deadline(
        plan.deadlineNs() == 0
            ? Long.MAX_VALUE
            : plan.deadlineNs()
                - plan.laterStagesNs()
                - TimeLimit.reserveNs(plan)
                - LAUNCH_NS
                - RunPlan.END_NS,
        clockNs);
  }

  /**
   * Returns the time and the bytes of a run that has so many blocks left.
   *
   * @throws UsageException if not even one block fits into {@code --time}
   */
  String announcement(int blocks) {
    double allNs = estimate.timeNs() - (plan.profile().blocks() - blocks) * plannedBlockNs();
    double shortestNs = allNs - (blocks - 1) * plannedBlockNs() - followUp.timeNs();
    if (plan.deadlineNs() > 0 && blocks > 0 && shortestNs > plan.deadlineNs()) {
      throw new UsageException(
          "--time is too short for this disk, on which these rows need %s; give more, or choose fewer with --variant or --quorum"
              .formatted(Quantities.duration((long) allNs)));
    }
    double timeNs = plan.deadlineNs() > 0 ? Math.min(allNs, (double) plan.deadlineNs()) : allNs;
    announcedBytes = estimate.likelyBytes() * timeNs / estimate.timeNs();
    return "on this disk the run takes about %s, and writes roughly %s"
        .formatted(Quantities.duration((long) timeNs), Quantities.size(Math.round(announcedBytes)));
  }

  /**
   * Returns a correction of the announced bytes, if the run wrote much more or less than planned up
   * to the end of its first block. The probe of the disk can't tell how fast the CPU is.
   *
   * @param writtenBytes 0 if the device does not count them
   */
  Optional<String> correction(List<Point> firstBlock, long writtenBytes) {
    if (announcedBytes == 0 || writtenBytes == 0 || firstBlock.isEmpty()) {
      return Optional.empty();
    }
    double factor = (double) writtenBytes / plan.likelyBytes(firstBlock, disk);
    return Math.max(factor, 1 / factor) < BYTES_TOLERANCE
        ? Optional.empty()
        : Optional.of(
            "to judge by the first block, the run writes roughly "
                + Quantities.size(Math.round(announcedBytes * factor)));
  }

  double plannedBlockNs() {
    long besideNs = RunPlan.START_NS + plan.reuse().rehearsalNs() + afterBlocksNs();
    return Math.max(0, estimate.timeNs() - besideNs) / (double) plan.profile().blocks();
  }

  long afterBlocksNs() {
    return followUp.timeNs() + plan.laterStagesNs() + RunPlan.END_NS;
  }

  double sustainedNs() {
    return followUp.sustainedNs();
  }

  /** Returns whether another block fits, to judge by the {@code done} ones. Call it before each. */
  boolean allowsBlock(int done) {
    if (done == 0) {
      firstBlockAtNs = deadline.elapsedNs();
      return true;
    }
    if (done == 1 && plan.reuse().rehearsalNs() > 0) { // the first has completed the warm-up
      firstBlockAtNs = Math.max(firstBlockAtNs, deadline.elapsedNs() - (long) plannedBlockNs());
    }
    double eachNs = (deadline.elapsedNs() - firstBlockAtNs) / (double) done;
    return deadline.allows(eachNs + (done < MIN_BLOCKS ? 0 : sustainedNs()));
  }

  /** Returns whether another window fits. That matters if the disk slows down within a block. */
  boolean allowsWindow(Point point) {
    return plan.deadlineNs() == 0
        || deadline.allows(Estimate.observationNs(point, plan.reuse(), disk));
  }
}

package org.ackmark.results.model;

import java.util.Optional;

/** Says who kept the CPU from a measurement: other processes, a cgroup quota or the hypervisor. */
public final class CpuLoss {

  /** Up to here, {@link Conditions#lostCpuPercent} is not worth a mention. */
  public static final double SMALL_LOST_PERCENT = 5;

  /** A CPU-bound rate falls by the same share, which is more than windows usually differ. */
  private static final double MAX_COMPETITION_PERCENT = 15;

  private CpuLoss() {}

  /** Describes the competition for the CPU; empty if it was small or not measured. */
  public static Optional<String> competition(Observation observation) {
    return Optional.ofNullable(observation.metrics().get(Metric.CPU_COMPETITION_PERCENT.label()))
        .filter(percent -> percent > MAX_COMPETITION_PERCENT)
        .map(percent ->
            "other processes took " + Quantities.percent(percent) + " of the requested CPU time");
  }

  /** Returns the CPU as the bottleneck, if there was {@link #competition}. */
  public static Optional<Limit> limit(Observation observation) {
    return competition(observation)
        .map(what ->
            new Limit(
                Limit.Cause.PROCESSOR,
                "Threads waited for a CPU: " + what + ".",
                "Stop other programs."));
  }

  /** Names the cause of {@link Conditions#lostCpuPercent}, as the subject of a sentence. */
  public static String withheldBy(Observation observation) {
    return byQuota(observation) ? "a CPU quota" : "the hypervisor";
  }

  /** Returns whether a cgroup quota withheld CPU time. */
  public static boolean byQuota(Observation observation) {
    return Metric.THROTTLED_CORES.of(observation).orElse(0) > 0
        || (observation.limit() != null && observation.limit().cause() == Limit.Cause.CPU_QUOTA);
  }
}

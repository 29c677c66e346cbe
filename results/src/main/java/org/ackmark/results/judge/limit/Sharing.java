package org.ackmark.results.judge.limit;

import java.util.Optional;
import java.util.Set;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Status;

/** Says whether a result comes from putting several replicas on one machine. Pure. */
public final class Sharing {

  private static final Set<Cause> NOT_OF_SHARING =
      Set.of(Cause.LINK_BANDWIDTH, Cause.OTHER_WRITERS);

  private Sharing() {}

  /** Returns what the replicas share, such as {@code one disk}, if that is their limit. */
  public static Optional<String> limiting(Point point, Limit limit) {
    return limit == null || Replication.sharingMachine(point) == 1
        ? Optional.empty()
        : what(
            limit.causes().contains(Cause.SHARED_DISK),
            limit.causes().contains(Cause.PROCESSOR) || limit.cause() == Cause.CPU_QUOTA);
  }

  /**
   * Returns what the replicas share, if that may explain why a load test missed its rate or its
   * latency limit. It can't if separate machines would surely miss too.
   *
   * @param limitNs the objective's lowest limit; {@link Long#MAX_VALUE} if there is none
   */
  public static Optional<String> mayExplainMiss(Observation load, long limitNs) {
    int replicas = Replication.sharingMachine(load.point());
    if (replicas == 1 || load.limit() == null || NOT_OF_SHARING.contains(load.limit().cause())) {
      return Optional.empty();
    }
    DiskUse disk = DiskUse.of(load);
    boolean synced = load.point().guarantee() == Guarantee.POWER_LOSS;
    double leastNs =
        NetworkUse.emulatedRoundTripNs(load.point()) + (synced ? disk.smallSyncNs() : 0);
    boolean farTooSlow =
        load.status() == Status.MISSED
            && replicas * Metric.ACHIEVED_PER_SECOND.of(load).orElse(0)
                < Metric.OFFERED_PER_SECOND.of(load).orElse(0);
    // Without a free core for each, they queue for the CPUs long before those are used up.
    double cores = Metric.CORES.of(load).orElse(Double.MAX_VALUE);
    boolean fewCores =
        Metric.SPARE_CORES.of(load).orElse(cores - Metric.BUSY_CORES.of(load).orElse(0)) < replicas;
    return leastNs > limitNs || farTooSlow
        ? Optional.empty()
        : limiting(load.point(), load.limit()).or(() -> what(disk.isShared(), fewCores));
  }

  /** Returns a clause that says why a miss is inconclusive, and what to do. */
  public static String excuse(String shared) {
    return "the replicas share %s, which may explain the miss; measure separate hosts with --ssh"
        .formatted(shared);
  }

  private static Optional<String> what(boolean disk, boolean cpus) {
    if (disk) {
      return Optional.of(cpus ? "one disk and the CPUs" : "one disk");
    }
    return Optional.of("the CPUs").filter(_ -> cpus);
  }
}

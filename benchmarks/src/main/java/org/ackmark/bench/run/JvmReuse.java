package org.ackmark.bench.run;

import java.util.List;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.replicas.spec.Replication;

/**
 * Decides which measurements of a run share a JVM. Reuse saves time, because JIT warm-up takes
 * several times as long as a measurement. Each measurement still opens a new log and warms up until
 * the JIT compiler is idle.
 *
 * @param singleLogs whether the measurements of one unreplicated log share a JVM
 * @param replicatedWarmUpNs the minimum warm-up time of the JVMs that are reused for replicated
 *     logs; 0 if those JVMs are not reused
 * @param acrossBlocks whether the JVMs are also reused from one round of measurements to the next
 */
record JvmReuse(boolean singleLogs, long replicatedWarmUpNs, boolean acrossBlocks) {
  /** More blocks yield confidence intervals, which assume independent blocks. */
  private static final int MAX_SHARING_BLOCKS = 2;

  /** Compared builds get forks, and so does a fixed warm-up, which must be equal for all points. */
  static JvmReuse of(Profile profile, List<RunArm> arms) {
    List<Point> points = profile.points();
    boolean replicated =
        arms.isEmpty()
            && profile.keptWarmUpNs() > 0
            && points.stream().allMatch(JvmReuse::leavesNodes)
            && points.stream().map(JvmReuse::place).distinct().count() == 1;
    return new JvmReuse(
        arms.isEmpty() && profile.limits().warmUp().automatic(),
        replicated ? profile.keptWarmUpNs() : 0,
        replicated || profile.blocks() <= MAX_SHARING_BLOCKS);
  }

  /** Returns whether a point runs in a reused JVM. A recovery or a snapshot needs a cold one. */
  boolean includes(Point point) {
    return !point.benchmark().needsFiles()
        && (point.log().replication().isPresent() ? replicatedWarmUpNs > 0 : singleLogs);
  }

  /** Returns the warm-up of a point; {@code fresh} says whether it is the first in its JVM. */
  WarmUp warmUp(Point point, Limits limits, boolean fresh) {
    if (point.benchmark().needsFiles()) {
      return WarmUp.NONE;
    }
    WarmUp given = limits.warmUpOf(point);
    if (replicatedWarmUpNs > 0 && !given.automatic()) { // that one is meant for forks
      given = WarmUp.fixed(Math.min(given.ns(), limits.timeNs() / 2));
    }
    return fresh ? given.atLeast(replicatedWarmUpNs) : given;
  }

  private static boolean leavesNodes(Point point) {
    return point.log().recycles() // or else the directories of the nodes are deleted
        && point.log().replication().isPresent()
        && !KillingFaults.hit(point);
  }

  private static List<Object> place(Point point) {
    Replication on = point.log().replication().orElseThrow();
    return List.of(on.placement(), on.link().bandwidthBytesPerSecond());
  }
}

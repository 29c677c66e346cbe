package org.ackmark.bench.run;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.WarmWorkers;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogFiles;

/**
 * Decides which measurements of a run share a JVM. Reuse saves time, because JIT warm-up takes
 * several times as long as a measurement. Each measurement still opens a new log and warms up until
 * the JIT compiler is idle.
 *
 * @param singleLogs whether the measurements of one unreplicated log share a JVM
 * @param replicatedWarmUpNs the minimum warm-up time of the JVMs that are reused for replicated
 *     logs; 0 if those JVMs are not reused
 * @param acrossBlocks whether the JVMs are also reused from one round of measurements to the next
 * @param rehearsalNs how long a new JVM may run its points unrecorded; 0 if each measurement warms
 *     up by itself
 */
record JvmReuse(
    boolean singleLogs, long replicatedWarmUpNs, boolean acrossBlocks, long rehearsalNs) {
  /** More blocks yield confidence intervals, which assume independent blocks. */
  private static final int MAX_SHARING_BLOCKS = 2;

  /** With compiled code, a warm-up only has to fill the queues of a new log. */
  private static final int REHEARSED_WARM_UP_SHARE = 4;

  /** Compared builds get forks, and so does a fixed warm-up, which must be equal for all points. */
  static JvmReuse of(Profile profile, List<RunArm> arms) {
    List<Point> points =
        profile.points().stream().filter(point -> point.log().replication().isPresent()).toList();
    boolean keepsNodes =
        arms.isEmpty()
            && points.stream().allMatch(JvmReuse::leavesNodes)
            && points.stream().map(JvmReuse::place).distinct().count() <= 1;
    if (keepsNodes && profile.rehearsalNs() > 0) {
      return new JvmReuse(true, 0, true, profile.rehearsalNs());
    }
    boolean replicated = keepsNodes && profile.keptWarmUpNs() > 0 && !points.isEmpty();
    return new JvmReuse(
        arms.isEmpty() && profile.limits().warmUp().automatic(),
        replicated ? profile.keptWarmUpNs() : 0,
        replicated || profile.blocks() <= MAX_SHARING_BLOCKS,
        0);
  }

  /** Returns whether a point's JVM is warmed up once, for all its measurements. */
  boolean rehearses(Point point) {
    return rehearsalNs > 0 && !point.benchmark().needsFiles();
  }

  /**
   * Returns a key for the reused JVM of a point. Rehearsed variants share one, because a JVM for
   * each would compile for longer than the run takes.
   */
  String jvm(Point point) {
    return rehearses(point) && point.log().options().isPresent()
        ? new LogFiles(point.log().on(Optional.empty())).folderName()
        : WarmWorkers.key(point.log());
  }

  /** Returns whether a point runs in a reused JVM. A recovery or a snapshot needs a cold one. */
  boolean includes(Point point) {
    return !point.benchmark().needsFiles()
        && (point.log().replication().isPresent()
            ? replicatedWarmUpNs + rehearsalNs > 0
            : singleLogs);
  }

  /** Returns the warm-up of a point; {@code fresh} says whether it is the first in its JVM. */
  WarmUp warmUp(Point point, Limits limits, boolean fresh) {
    if (point.benchmark().needsFiles()) {
      return WarmUp.NONE;
    }
    WarmUp given = limits.warmUpOf(point);
    if (rehearses(point)) {
      return given.automatic() ? WarmUp.fixed(limits.timeNs() / REHEARSED_WARM_UP_SHARE) : given;
    }
    if (replicatedWarmUpNs > 0 && !given.automatic()) { // that one is meant for forks
      given = WarmUp.fixed(Math.min(given.ns(), limits.timeNs() / 2));
    }
    return fresh ? given.atLeast(replicatedWarmUpNs) : given;
  }

  private static boolean leavesNodes(Point point) {
    return point.log().recycles() // or else the directories of the nodes are deleted
        && !KillingFaults.hit(point);
  }

  private static List<Object> place(Point point) {
    Replication on = point.log().replication().orElseThrow();
    return List.of(on.placement(), on.link().bandwidthBytesPerSecond());
  }
}

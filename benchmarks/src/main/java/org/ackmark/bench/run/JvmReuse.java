package org.ackmark.bench.run;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.measure.ResourceNeeds;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.WarmWorkers;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.session.MeasurementMethod;
import org.ackmark.bench.subject.LogFiles;

/**
 * The {@link MeasurementMethod} of a run, and what follows from it for each point: its JVM and its
 * warm-up. Reuse saves time, because JIT warm-up takes several times as long as a measurement. Each
 * measurement still opens a new log.
 */
record JvmReuse(MeasurementMethod method, Profile profile) {
  /** More blocks yield confidence intervals, which assume independent blocks. */
  static final int MAX_SHARING_BLOCKS = 2;

  /** Compared builds get forks, and so does a fixed warm-up, which must be equal for all points. */
  static JvmReuse of(Profile profile, List<RunArm> arms) {
    if (!arms.isEmpty()) {
      return new JvmReuse(MeasurementMethod.INTERLEAVED, profile);
    }
    List<Point> points =
        profile.points().stream().filter(point -> point.log().replication().isPresent()).toList();
    boolean keepsNodes =
        points.stream().allMatch(JvmReuse::leavesNodes)
            && points.stream().map(JvmReuse::place).distinct().count() <= 1;
    if (keepsNodes && profile.rehearsalNs() > 0) {
      return new JvmReuse(MeasurementMethod.SHARED_JVM, profile);
    }
    boolean replicated = keepsNodes && profile.keptWarmUpNs() > 0 && !points.isEmpty();
    return new JvmReuse(
        replicated ? MeasurementMethod.KEPT_REPLICAS : ofSingleLogs(profile), profile);
  }

  private static MeasurementMethod ofSingleLogs(Profile profile) {
    return profile.limits().warmUp().automatic()
        ? MeasurementMethod.JVM_PER_LOG
        : MeasurementMethod.FORKED;
  }

  /** Returns the method of one point. A recovery or a snapshot needs a cold JVM. */
  MeasurementMethod methodOf(Point point) {
    boolean replicated = point.log().replication().isPresent();
    if (point.benchmark().needsFiles() || (method == MeasurementMethod.JVM_PER_LOG && replicated)) {
      return MeasurementMethod.FORKED;
    }
    return method == MeasurementMethod.KEPT_REPLICAS && !replicated
        ? ofSingleLogs(profile)
        : method;
  }

  /** Returns whether a point's JVM is warmed up once, for all its measurements. */
  boolean rehearses(Point point) {
    return methodOf(point) == MeasurementMethod.SHARED_JVM;
  }

  /** Returns how long a new JVM may run its points unrecorded; 0 if none does. */
  long rehearsalNs() {
    return method == MeasurementMethod.SHARED_JVM ? profile.rehearsalNs() : 0;
  }

  /** Returns the first warm-up of replicas that keep their JVMs; 0 if none do. */
  long replicatedWarmUpNs() {
    return method == MeasurementMethod.KEPT_REPLICAS ? profile.keptWarmUpNs() : 0;
  }

  /** Returns whether reused JVMs also last from one block to the next. */
  boolean acrossBlocks() {
    return rehearsalNs() + replicatedWarmUpNs() > 0 || profile.blocks() <= MAX_SHARING_BLOCKS;
  }

  /**
   * Returns how many measuring JVMs live at once, not counting those that are ended if memory is
   * short.
   */
  long liveJvms() {
    return rehearsalNs() > 0 ? profile.points().stream().map(this::jvm).distinct().count() : 1;
  }

  ResourceNeeds needs() {
    return profile.points().stream()
        .map(it -> ResourceNeeds.ofClosedLoop(it.log(), it.scenario(), it.benchmark().usesStore()))
        .reduce(ResourceNeeds.NONE, ResourceNeeds::max);
  }

  /** Returns the heap of every measuring JVM, which suits the largest store. */
  Heap heap() {
    return Heap.holding(
            profile.points().stream()
                .filter(it -> it.benchmark().usesStore())
                .mapToLong(LogSpace::storedBytes)
                .max()
                .orElse(0))
        .plus(needs().heapBytes());
  }

  /**
   * Returns a key for the reused JVM of a point. Rehearsed variants share one, because a JVM for
   * each would compile for longer than the run takes.
   */
  String jvm(Point point) {
    return rehearses(point) && point.log().options().isPresent()
        ? new LogFiles(profile.unsharded(point).on(Optional.empty())).kind()
        : WarmWorkers.key(point.log());
  }

  /** Returns whether a point runs in a reused JVM. */
  boolean includes(Point point) {
    return switch (methodOf(point)) {
      case JVM_PER_LOG, KEPT_REPLICAS, SHARED_JVM -> true;
      default -> false;
    };
  }

  /** Returns the warm-up of a point; {@code fresh} says whether it is the first in its JVM. */
  WarmUp warmUp(Point point, Limits limits, boolean fresh) {
    if (point.benchmark().needsFiles()) {
      return WarmUp.NONE;
    }
    WarmUp given = limits.warmUpOf(point);
    if (rehearses(point)) {
      return given.automatic() ? WindowLength.warmUp(limits, point) : given;
    }
    if (replicatedWarmUpNs() > 0 && !given.automatic()) { // that one is meant for forks
      given = WarmUp.fixed(Math.min(given.ns(), limits.timeNs() / 2));
    }
    return fresh ? given.atLeast(replicatedWarmUpNs()) : given;
  }

  private static boolean leavesNodes(Point point) {
    return point.log().recycles() // or else the directories of the nodes are deleted
        && !ProfileDefaults.killsReplica(point);
  }

  private static List<Object> place(Point point) {
    Replication on = point.log().replication().orElseThrow();
    return List.of(on.placement(), on.link().bandwidthBytesPerSecond());
  }
}

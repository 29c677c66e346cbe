package org.ackmark.bench.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.engine.ArmHost;
import org.ackmark.bench.engine.Attempt;
import org.ackmark.bench.engine.DiskPulse;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.engine.JmhLoop;
import org.ackmark.bench.engine.JmhParts;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.engine.Runner;
import org.ackmark.bench.engine.Window;
import org.ackmark.bench.measure.Trial;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;

/**
 * Makes the windows of a profile's points, and has them measured. The methods block. Not
 * thread-safe.
 */
record RunWindows(
    Runner runner,
    ArmHosts arms,
    Recording recording,
    JmhParts parts,
    Profile profile,
    DiskPulse pulse,
    DiskSpeed disk) {
  /** A commit may take this much longer than the probed sync. */
  private static final double SYNC_TIME_MARGIN = 1.3;

  /**
   * Measures one point: once, or in each arm.
   *
   * @param floors show how fast files can be written here
   * @param earlier the observations of the run so far
   */
  List<Attempt> run(
      List<PlannedObservation> subjects,
      Floors floors,
      WindowLength length,
      List<Observation> earlier)
      throws IOException, InterruptedException {
    List<Window> windows = new ArrayList<>();
    for (PlannedObservation subject : subjects) {
      Point point = subject.point();
      boolean probed =
          subject.arm() == null && point.log().syncs() && !arms.reuse().rehearses(point);
      Limits limits = length.of(profile, point);
      long lengthNs =
          subject.inTurns()
              ? windowInTurnsNs(subjects.getFirst().point(), floors)
              : windowNs(point, limits.timeNs(), floors);
      ArmHost jvm = arms.of(subject);
      WarmUp warmUp = cost(point).warmUp(limits, jvm.isFresh());

      windows.add(
          new Window(
              subject,
              lengthNs,
              rules(subject, warmUp, earlier),
              room(point, floors, jvm.isFresh(), lengthNs, false),
              jvm,
              loop(point, probed)));
    }
    return runner.run(windows);
  }

  /** Runs a point as it will be measured, but for longer, and stores nothing. */
  Attempt unrecorded(PlannedObservation subject) throws IOException, InterruptedException {
    Point point = subject.point();
    Limits limits = Rehearsal.limits(profile.limitsOf(point));
    long lengthNs = point.scenario().windowNs(2 * limits.timeNs());
    return runner.run(
        new Window(
            subject,
            lengthNs,
            rules(subject, cost(point).warmUp(limits, true), List.of()).rehearsedWith(0),
            room(point, Floors.NONE, true, lengthNs, false),
            arms.of(subject),
            new JmhLoop(parts, null, 0, false, /* rehearsal= */ true)));
  }

  /**
   * Measures a point after the blocks, in a window whose score is none of theirs.
   *
   * @param usual the limits of the point's blocks, whose warm-up it gets
   * @param ownSpares see {@link Window.Room}
   */
  Observation followUp(PlannedObservation subject, Limits usual, long lengthNs, boolean ownSpares)
      throws IOException, InterruptedException {
    Point point = subject.point();
    Profile changed =
        profile.withLimits(
            profile.limits().withTimeNs(lengthNs).withWarmUp(cost(point).warmUp(usual, false)));
    RunWindows longer = new RunWindows(runner, arms, recording, parts, changed, pulse, disk);
    ArmHost jvm = arms.of(subject);
    WarmUp warmUp = arms.reuse().warmUp(point, changed.limitsOf(point), jvm.isFresh());
    Window window =
        new Window(
            subject,
            lengthNs,
            longer.rules(subject, warmUp, List.of()),
            longer.room(point, Floors.NONE, jvm.isFresh(), lengthNs, ownSpares),
            jvm,
            longer.loop(point, false));
    return runner.run(window).observation(Floors.NONE, null);
  }

  /** Arms that take turns can't extend their windows, so the probe says how long a p99 takes. */
  private long windowInTurnsNs(Point point, Floors floors) {
    long timeNs = profile.limits().timeNs();
    Long syncNs = floors.referenceP50Ns();
    if (!profile.showsResults() || syncNs == null || point.log().level() != Level.SYNCED) {
      return timeNs;
    }
    boolean groups =
        point
            .log()
            .options()
            .filter(it -> it.variant().policy() != Variant.Policy.PER_COMMIT)
            .isPresent();
    // Writers may split into two groups that sync in turn.
    double commitsPerSync = groups ? Math.max(1, point.writers() / 2.0 / point.log().shards()) : 1;
    double neededNs = SYNC_TIME_MARGIN * Statistic.P99.minCount() * syncNs / commitsPerSync;
    return Math.clamp((long) neededNs, timeNs, timeNs + Trial.MAX_EXTENSION_NS);
  }

  /** A window with bursts is not extended either, and is as long as its byte limit allows. */
  private long windowNs(Point point, long timeNs, Floors floors) {
    BackgroundIo io = point.scenario().background();

    if (io == null) {
      return timeNs;
    }
    long maxNs = profile.limits().bytes() / 2 / io.bytes() * io.periodNs();
    return io.windowNs(Math.max(timeNs, Math.min(windowInTurnsNs(point, floors), maxNs)));
  }

  private JmhLoop loop(Point point, boolean probed) {
    boolean sustains = profile.limits().sustains(point);
    long plannedNs = profile.showsResults() && !sustains ? profile.limits().timeNs() : 0;
    return new JmhLoop(parts, probed ? pulse : null, plannedNs, sustains, /* rehearsal= */ false);
  }

  private Window.Room room(
      Point point, Floors floors, boolean freshJvm, long lengthNs, boolean ownSpares) {
    Limits limits = profile.limitsOf(point);
    long logBytes = new LogSpace(point, profile.limits()).likelyBytes(floors);
    return new Window.Room(
        logBytes,
        logBytes,
        new LogSpace(point, limits).warmUpBytes(freshJvm) * point.log().replicas(),
        limits.bytes() * point.log().replicas() - point.scenario().backgroundBytes(lengthNs),
        ownSpares);
  }

  WindowCost cost(Point point) {
    return new WindowCost(point, arms.reuse(), disk);
  }

  private TrialRules rules(PlannedObservation subject, WarmUp warmUp, List<Observation> earlier) {
    Point point = subject.point();
    LogSpace space = new LogSpace(point, profile.limits());
    TrialRules rules =
        TrialRules.of(warmUp, LogSpace.isCleaned(point))
            .withWarmsInTurns(subject.inTurns() && profile.limits().warmUpOf(point).automatic())
            .withPaysWriteBack(subject.arm() == null && space.paysWriteBack())
            .withRoomRecords(space.roomRecords())
            .withRecordsPerSnapshot(space.roomRecords() > 0 ? space.recordsPerSnapshot() : 0);
    long minOperations = cost(point).minOperations(subject.block(), earlier);
    return switch (arms.reuse().methodOf(point)) {
      case INTERLEAVED -> rules;
      case SHARED_JVM -> rules.rehearsedWith(minOperations);
      default -> rules.withMinOperations(minOperations);
    };
  }
}

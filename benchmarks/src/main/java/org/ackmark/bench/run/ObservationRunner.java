package org.ackmark.bench.run;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.ackmark.bench.jmh.TimeSliceCoordinator;
import org.ackmark.bench.machine.probe.Floor;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.Trial;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.ObservationFactory;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantile;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.PosixDisk;

/**
 * Runs individual measurements in a work directory. For each measurement, it prepares the log
 * files, starts a benchmark JVM, reads the result, and waits for the disk to become idle. When
 * several Ackmark builds are compared, each has its own directory and JVM, and the JVMs take turns
 * in short time slices. The methods block until their work is done. Not thread-safe.
 *
 * @param replicaHosts the hosts of the replicas; null if all run on this machine
 */
record ObservationRunner(
    ArmHosts arms,
    Hosts replicaHosts,
    Recording recording,
    JmhParts parts,
    Profile profile,
    DiskPulse pulse) {

  /** A commit may take this much longer than the probed sync. */
  private static final double SYNC_TIME_MARGIN = 1.3;

  /**
   * Makes the observations of one point: one, or one for each arm. A failure inside a JVM becomes
   * part of its result.
   *
   * @param floors show how files can be written here
   */
  List<ObservationAttempt> run(List<PlannedObservation> arms, Floors floors)
      throws IOException, InterruptedException {
    List<ObservationAttempt> attempts = new ArrayList<>();
    List<PlannedObservation> able = new ArrayList<>();
    for (PlannedObservation arm : arms) {
      floors
          .obstacle(arm.log())
          .ifPresentOrElse(
              why -> attempts.add(ObservationAttempt.skipped(arm, Instant.now(), why)),
              () -> able.add(arm));
    }
    if (!able.isEmpty()) {
      attempts.addAll(able.getFirst().inTurns() ? inTurns(able, floors) : oneByOne(able, floors));
    }
    return attempts;
  }

  private List<ObservationAttempt> oneByOne(List<PlannedObservation> arms, Floors floors)
      throws IOException, InterruptedException {
    List<ObservationAttempt> attempts = new ArrayList<>();
    for (PlannedObservation arm : arms) {
      boolean rehearsed = this.arms.reuse().rehearses(arm.point());

      Preparation ready = prepare(arm, folderName(arms, attempts.size()), floors);
      boolean probed = arm.arm() == null && arm.log().syncs() && !rehearsed;
      Long beforeNs = probed ? pulse.p50Ns() : null;
      long windowNs = windowNs(arm.point(), floors);
      ObservationAttempt attempt = measure(arm, ready, null, windowNs, 1);
      recording.settle(List.of(ready.folder));
      attempts.add(attempt.between(beforeNs, probed ? pulse.p50Ns() : null));
    }
    return attempts;
  }

  /** Runs a point as it will be measured, but for longer, and stores nothing. */
  TrialResult unrecorded(PlannedObservation subject) throws IOException, InterruptedException {
    Point point = subject.point();
    Preparation files = prepare(subject, subject.folderName(), new Floors(List.of()));
    Limits limits = Rehearsal.limits(profile.limitsOf(point));
    WarmUp warmUp = arms.reuse().warmUp(point, limits, true);
    long windowNs = point.scenario().windowNs(2 * limits.timeNs());
    Path resultFile = parts.file("rehearsal.part");
    return new JmhFork(arms.of(subject), resultFile, parts.file("rehearsal.txt"), files.logBytes)
        .run(
            point,
            assignment(subject, files, null, true, windowNs, null),
            rules(subject, warmUp).rehearsedWith(0),
            new JmhFork.Iterations(warmUp.lastIterationNs(), windowNs, 1));
  }

  /**
   * Measures a point after the blocks, in a window whose score is none of theirs.
   *
   * @param ownSpares whether the log keeps only as many spare segments as its options say. It
   *     otherwise keeps the whole stock, which the next window needs
   */
  Observation followUp(PlannedObservation subject, long windowNs, boolean ownSpares)
      throws IOException, InterruptedException {
    Floors floors = new Floors(List.of());
    Limits limits = profile.limits();
    WarmUp warmUp = arms.reuse().warmUp(subject.point(), limits, false);
    Profile longer = profile.withLimits(limits.withTimeNs(windowNs).withWarmUp(warmUp));
    Preparation stocked = prepare(subject, subject.folderName(), floors);
    Preparation files =
        ownSpares
            ? new Preparation(stocked.folder, subject.log(), stocked.logBytes, stocked.startedAt)
            : stocked;
    ObservationAttempt attempt =
        new ObservationRunner(arms, replicaHosts, recording, parts, longer, pulse)
            .measure(subject, files, null, windowNs, 1);
    recording.settle(List.of(files.folder));
    return attempt.observation(floors, null);
  }

  /** Lets each arm warm up while the others rest, then measures them in alternating slices. */
  private List<ObservationAttempt> inTurns(List<PlannedObservation> arms, Floors floors)
      throws IOException, InterruptedException {
    long windowNs = windowInTurnsNs(arms.getFirst().point(), floors);
    long iterationNs = TimeSliceCoordinator.iterationNs(arms.size(), windowNs);
    List<Preparation> ready = new ArrayList<>();
    for (int i = 0; i < arms.size(); i++) {
      ready.add(prepare(arms.get(i), folderName(arms, i), floors));
    }
    List<Future<ObservationAttempt>> running = new ArrayList<>();
    try (ExecutorService jvms = Executors.newFixedThreadPool(arms.size());
        TimeSliceCoordinator table = TimeSliceCoordinator.open()) {
      for (int i = 0; i < arms.size(); i++) {
        PlannedObservation arm = arms.get(i);
        Preparation files = ready.get(i);
        Future<ObservationAttempt> jvm =
            jvms.submit(() -> measure(arm, files, table.socket(), iterationNs, arms.size()));
        running.add(jvm);
        table.seat(jvm::isDone);
      }
      if (warmsInTurns(arms.getFirst())) {
        table.play(WarmUp.IN_TURNS_NS);
        table.seatAgain(() -> running.stream().filter(jvm -> !jvm.isDone()).count());
      }
      table.play(windowNs);
    }
    recording.settle(ready.stream().map(Preparation::folder).toList());
    return Tasks.results(running);
  }

  private boolean warmsInTurns(PlannedObservation subject) {
    return subject.inTurns() && profile.limits().warmUpOf(subject.point()).automatic();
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
    double neededNs = SYNC_TIME_MARGIN * Quantile.P99.minCount() * syncNs / commitsPerSync;
    return Math.clamp((long) neededNs, timeNs, timeNs + Trial.MAX_EXTENSION_NS);
  }

  /** A window with bursts is not extended either, and is as long as its byte limit allows. */
  private long windowNs(Point point, Floors floors) {
    BackgroundIo io = point.scenario().background();
    long timeNs = profile.limitsOf(point).timeNs();
    if (io == null) {
      return timeNs;
    }
    long maxNs = profile.limits().bytes() / 2 / io.bytes() * io.periodNs();
    return io.windowNs(Math.max(timeNs, Math.min(windowInTurnsNs(point, floors), maxNs)));
  }

  private record Preparation(Path folder, LogSpec log, long logBytes, Instant startedAt) {}

  /** Some files are faster than others, so a directory goes with a place in the changing order. */
  private static String folderName(List<PlannedObservation> arms, int place) {
    return arms.stream().map(PlannedObservation::folderName).sorted().toList().get(place);
  }

  private Preparation prepare(PlannedObservation subject, String folderName, Floors floors)
      throws IOException {
    Instant startedAt = Instant.now();
    Path folder = recording.folder(folderName);
    long logBytes = new LogSpace(subject.point(), profile.limits()).likelyBytes(floors);
    return new Preparation(folder, subject.files().prepare(folder, logBytes), logBytes, startedAt);
  }

  /**
   * Runs the JVM of an observation, and blocks until it has ended. Without a time slice
   * coordinator, the arms take no turns.
   */
  private ObservationAttempt measure(
      PlannedObservation subject, Preparation files, Path table, long iterationNs, int takers)
      throws IOException, InterruptedException {
    Path resultFile = parts.file(subject.fileName() + ".part");
    Path outputFile = parts.file(subject.fileName() + ".txt");
    ArmHost host = arms.of(subject);
    WarmUp warmUp =
        arms.reuse().warmUp(subject.point(), profile.limitsOf(subject.point()), host.isFresh());
    Assignment assignment =
        assignment(subject, files, table, host.isFresh(), iterationNs, recording.results().path());
    JmhFork fork = new JmhFork(host, resultFile, outputFile, files.logBytes);
    JmhFork.Iterations iterations =
        new JmhFork.Iterations(warmUp.lastIterationNs(), iterationNs, takers);
    TrialResult result = fork.run(subject.point(), assignment, rules(subject, warmUp), iterations);
    result = ObservationFactory.examined(result, files.log, files.folder, recording.results());
    if (table == null && subject.point().hasFault()) {
      result = result.failedIfFaultIsMissing();
    }
    boolean sustains = profile.limits().sustains(subject.point());
    if (profile.showsResults() && !sustains) {
      result = result.markedIfShort(profile.limits().timeNs());
    }

    if (result.failure() == null && !subject.isFollowUp()) {
      ScoreCorrection.apply(
          resultFile,
          result,
          table != null
              || subject.log().syncsOnlyOnRequest()
              || subject.log().defersSyncs()
              || sustains);
      parts.done(resultFile, subject.fileName());
    }
    ClosedLoopBottleneck limit = ClosedLoopBottleneck.in(files.folder);
    return new ObservationAttempt(
        subject, files.log, files.startedAt, null, result, null, null, limit);
  }

  private TrialRules rules(PlannedObservation subject, WarmUp warmUp) throws IOException {
    Scenario scenario = subject.point().scenario();
    LogSpace space = new LogSpace(subject.point(), profile.limits());
    TrialRules rules =
        TrialRules.of(warmUp, LogSpace.isCleaned(subject.point()))
            .with(scenario, recording.run().seed(), recording.backgroundFolder(scenario))
            .withWarmsInTurns(warmsInTurns(subject))
            .withPaysWriteBack(subject.arm() == null && space.paysWriteBack())
            .withRoomRecords(space.roomRecords())
            .withRecordsPerSnapshot(space.roomRecords() > 0 ? space.recordsPerSnapshot() : 0);
    long minOperations = WindowCost.minOperations(subject.point(), arms.reuse());
    return switch (arms.reuse().methodOf(subject.point())) {
      case INTERLEAVED -> rules;
      case SHARED_JVM -> rules.rehearsedWith(minOperations);
      default -> rules.withMinOperations(minOperations);
    };
  }

  private Assignment assignment(
      PlannedObservation subject,
      Preparation files,
      Path table,
      boolean freshJvm,
      long windowNs,
      Path histograms) {
    Point point = subject.point();
    Limits limits = profile.limitsOf(point);
    int recordBytes = Math.toIntExact(point.recordBytes());
    return new Assignment(
        point.log().name(),
        MeasuredLog.of(
            files.log, files.folder, recordBytes, replicaHosts, histograms, subject.fileName()),
        point.writers(),
        point.value(Parameter.BACKGROUND_WRITER),
        Math.toIntExact(point.value(Parameter.KEYS)),
        Math.toIntExact(point.value(Parameter.GET_PERCENT)),
        point.value(Parameter.LOG_BYTES),
        new LogSpace(point, limits).warmUpBytes(freshJvm) * point.log().replicas(),
        limits.bytes() * point.log().replicas() - point.scenario().backgroundBytes(windowNs),
        table == null ? null : table.toString());
  }

  /**
   * Measures the current speed of the disk: repeats one small write and its sync for 50 ms. Creates
   * its file on the first call. Blocks while it writes. Not thread-safe.
   */
  static final class DiskPulse implements AutoCloseable {
    private static final long SLICE_NS = 50_000_000;
    private static final int WRITE_BYTES = 4096;
    private static final long FILE_BYTES = 4L << 20;

    private final Recording recording;
    private Floor floor; // null until it is asked for

    DiskPulse(Recording recording) {
      this.recording = recording;
    }

    /** Returns the median time of a write and its sync. */
    long p50Ns() throws IOException {
      if (floor == null) {
        PosixDisk disk = new PosixDisk(recording.folder("pulse"));
        floor = Floor.open(disk, FileMethod.FDATASYNC, WRITE_BYTES, FILE_BYTES);
      }
      LatencyHistogram times = new LatencyHistogram();
      floor.slice(SLICE_NS, times);
      return Math.max(1, times.nsOfShare(0.5));
    }

    @Override
    public void close() throws IOException {
      if (floor != null) {
        floor.close();
      }
    }
  }
}

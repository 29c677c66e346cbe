package org.ackmark.bench.load;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.session.BlockProbe;
import org.ackmark.bench.session.BlockRecord;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.ProgressLine;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.results.show.table.TrialLine;

/**
 * Runs a load test at one target rate after another, and measures the disk's raw write-and-sync
 * latency between the rates. The result for each rate is saved and checked for interference
 * separately. A resumed run reuses the results that were saved before the interruption. Not
 * thread-safe.
 */
public final class RateObserver implements AutoCloseable {
  private final BlockProbe probe;
  private final Recording recording;
  private final ProgressLine progress;
  private final RateRunner runner;
  private final BlockRecord record;
  private final PastTrials past;
  private LoadPlan plan; // with the record size of the next loads
  private Function<LogSpec, String> names = LogSpec::label;

  /** Creates an observer that continues where an earlier attempt was stopped. */
  public RateObserver(LoadPlan plan, BlockProbe probe, Recording recording, ProgressLine progress) {
    this.plan = plan;
    this.probe = probe;
    this.recording = recording;
    this.progress = progress;
    this.runner = new RateRunner(plan, recording);
    this.record = new BlockRecord(recording.results().observationLog(), recording.observed());
    this.past = new PastTrials(plan, recording.observed());
    probe.resume(recording.probed());
  }

  /** Lets the following loads have one of a plan's record sizes, and the names of its rows. */
  void use(LoadPlan whole, int recordBytes) {
    plan = whole.withRecordBytes(recordBytes);
    names = log -> whole.name(log, recordBytes);
    runner.use(plan);
    past.use(plan);
  }

  public List<Observation> observations() {
    return record.observations();
  }

  /**
   * Measures the capacity of a log with the largest number of records in flight. Returns 0 if the
   * rates do not depend on it, and empty if the log can't be loaded; an observation then says why.
   */
  public OptionalLong capacity(LogSpec subject) throws IOException, InterruptedException {
    Optional<Observation> earlier = past.firstOf(subject);
    if (earlier.isPresent()) {
      return RateTrial.ratePerSecond(earlier.get()) == 0
          ? OptionalLong.empty()
          : OptionalLong.of(
              earlier.get().metrics().getOrDefault(LoadMetrics.CAPACITY, 0.0).longValue());
    }
    progress.pause("probing the device");
    String refused =
        subject.hasFiles() ? subject.fileMethod().map(before()::refused).orElse(null) : null;
    if (refused != null) {
      keep(LoadMetrics.withoutRate(plan, subject, record.size()).skipped(refused));
      return OptionalLong.empty();
    }
    if (!plan.needsCapacity()) {
      return OptionalLong.of(0);
    }
    progress.pause(title(subject) + ": measuring its capacity");
    String name = subject.label().replace(' ', '_') + "_capacity";
    LoadResult estimate =
        runner
            .run(
                subject,
                plan.scenario().in(BackgroundPlace.ALONE),
                0,
                LoadPlan.ESTIMATE_NS,
                0,
                name)
            .result();
    recording.throwIfStopped();
    if (estimate.failure() != null) {
      keep(LoadMetrics.withoutRate(plan, subject, record.size()).failed(estimate.failure()));
      return OptionalLong.empty();
    }
    long capacity = Math.max(1, Math.round(estimate.achievedPerSecond()));
    progress.note(PlanText.capacity(plan, title(subject), capacity));
    return OptionalLong.of(capacity);
  }

  private void keep(Observation observation) {
    record.add((before, after) -> observation);
  }

  public Floors firstFloors() throws IOException {
    List<ProbePoint> first =
        recording.probed().stream().filter(point -> point.block() == 0).toList();
    return first.isEmpty() ? before() : new Floors(first);
  }

  /**
   * Lets the next load use a fresh JVM and new files. Code may have been compiled well by chance,
   * and the old files may lie on a fast part of the device.
   */
  public void renew() throws IOException {
    runner.close();
    if (past.isEmpty()) {
      runner.renewFiles();
    }
  }

  /** Measures one rate. Blocks until it has ended. The capacity is 0 if not measured. */
  public RateTrial observe(
      LogSpec subject, long ratePerSecond, long capacityPerSecond, long windowNs)
      throws IOException, InterruptedException {
    return observe(subject, plan.scenario().place(), ratePerSecond, capacityPerSecond, windowNs);
  }

  /**
   * Measures one rate with the background I/O in each place, in an order that turns with the number
   * of the block. Returns the load in the place of the plan.
   */
  public RateTrial compare(
      LogSpec subject, int block, long ratePerSecond, long capacityPerSecond, long windowNs)
      throws IOException, InterruptedException {
    List<BackgroundPlace> places = new ArrayList<>(plan.session().backgroundPlaces());
    Collections.rotate(places, block);
    Map<BackgroundPlace, RateTrial> trials = new EnumMap<>(BackgroundPlace.class);
    for (BackgroundPlace place : places) {
      trials.put(place, observe(subject, place, ratePerSecond, capacityPerSecond, windowNs));
    }
    return trials.get(plan.scenario().place());
  }

  private RateTrial observe(
      LogSpec subject,
      BackgroundPlace place,
      long ratePerSecond,
      long capacityPerSecond,
      long windowNs)
      throws IOException, InterruptedException {
    Scenario scenario = plan.scenario().in(place);
    if (past.continueWith(subject, ratePerSecond, place)) {
      progress.skip();
      return new RateTrial(past.take(), false);
    }
    String title =
        title(subject)
            + " "
            + Quantities.number(ratePerSecond)
            + "/s"
            + (plan.compares() ? ", " + place.words() : "");
    progress.begin(title);
    Floors before = before();
    int number = record.size();
    Instant startedAt = Instant.now();
    String name = LoadMetrics.fileName(plan, subject, ratePerSecond, number);
    Point point = LoadMetrics.point(plan.withScenario(scenario), subject, ratePerSecond);
    long repetition = observations().stream().filter(it -> it.point().equals(point)).count();
    RateRunner.Ended ended =
        runner.run(subject, scenario, ratePerSecond, windowNs, repetition, name);
    recording.throwIfStopped();
    LoadMetrics metrics =
        new LoadMetrics(
            plan.withScenario(scenario),
            ended.log(),
            ratePerSecond,
            capacityPerSecond,
            number,
            startedAt,
            ended.result());
    record.add(metrics);
    Floors after = recording.probeInPlace(probe, number + 1);
    record.end(after);
    record.begin(after);
    RateTrial trial = new RateTrial(metrics.observation(before, after), false);
    boolean dropped = subject.syncs() && SyncDoubts.of(recording.results()).dropped().isPresent();
    progress.end(title, TrialLine.of(trial, plan.slo().orElse(Slo.NONE), dropped));
    return trial;
  }

  /** Returns a log's name for a progress line, for which the label of one in zones is too long. */
  static String title(LogSpec subject, String name) {
    return subject
        .replication()
        .flatMap(Replication::zoning)
        .map(zones ->
            "%s %s, %s".formatted(subject.name(), Label.of(subject.level()), zones.words()))
        .orElse(name);
  }

  private String title(LogSpec subject) {
    return title(subject, names.apply(subject));
  }

  /** Ends the measuring JVMs. The observations can still be read. */
  @Override
  public void close() throws IOException {
    runner.close();
  }

  private Floors before() throws IOException {
    if (record.before() == null) {
      record.begin(recording.probeInPlace(probe, record.size()));
    }
    return record.before();
  }
}

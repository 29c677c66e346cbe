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
import org.ackmark.bench.engine.Attempt;
import org.ackmark.bench.engine.LoadMetrics;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.engine.Runner;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.session.BlockProbe;
import org.ackmark.bench.session.BlockRecord;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.ProgressLine;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Readings;
import org.ackmark.results.model.Slo;
import org.ackmark.results.show.table.TrialLine;
import org.ackmark.wal.Variant;

/**
 * Runs a load test at one target rate after another, and measures the disk's raw write-and-sync
 * latency between the rates. The result for each rate is saved and checked for interference
 * separately. A resumed run reuses the results that were saved before the interruption. Not
 * thread-safe.
 */
public final class RateObserver implements AutoCloseable {
  private static final int FEW_IN_FLIGHT = 16;

  private final BlockProbe probe;
  private final Recording recording;
  private final ProgressLine progress;
  private final Runner runner;
  private final LoadWindows windows;
  private final BlockRecord record;
  private final PastTrials past;
  private final LoadPlan plan;
  private final Function<Point, String> names;

  /** Creates an observer that continues where an earlier attempt was stopped. */
  public RateObserver(
      LoadPlan plan,
      Function<Point, String> names,
      BlockProbe probe,
      Recording recording,
      ProgressLine progress) {
    this.names = names;
    this.plan = plan;
    this.probe = probe;
    this.recording = recording;
    this.progress = progress;
    this.runner = new Runner(recording, plan.session().hosts());
    this.windows = new LoadWindows(plan, runner);
    this.record = new BlockRecord(recording.results().observationLog(), recording.observed());
    this.past = new PastTrials(recording.observed());
    probe.resume(recording.probed());
  }

  public List<Observation> observations() {
    return record.observations();
  }

  /**
   * Measures the capacity of a log in a closed loop. Returns 0 if the rates do not depend on it,
   * and empty if the log can't be loaded; an observation then says why.
   */
  public OptionalLong capacity(Point row) throws IOException, InterruptedException {
    Optional<Observation> earlier = past.firstOf(row);
    if (earlier.isPresent()) {
      return RateTrial.ratePerSecond(earlier.get()) == 0
          ? OptionalLong.empty()
          : OptionalLong.of(
              earlier.get().metrics().getOrDefault(LoadMetrics.CAPACITY, 0.0).longValue());
    }
    progress.pause("probing the device");
    Optional<Observation> skipped = next(row).skipped(before());
    if (skipped.isPresent()) {
      keep(skipped.get());
      return OptionalLong.empty();
    }
    if (!plan.needsCapacity()) {
      return OptionalLong.of(0);
    }
    progress.pause(title(row) + ": measuring its capacity");
    Point saturated = saturated(row);
    TrialResult estimate =
        windows.run(next(saturated), StepLength.ofCapacityNs(row), 0, 0).result();
    recording.throwIfStopped();
    if (estimate.failure() != null) {
      keep(next(row).observation(row.log()).time(Instant.now(), 0).failed(estimate.failure()));
      return OptionalLong.empty();
    }
    Readings readings = estimate.readings();
    long capacity = Math.max(1, Math.round(readings.perSecond(readings.count(Metric.COMMITS))));
    progress.note(PlanText.capacity(saturated, title(row), capacity));
    return OptionalLong.of(capacity);
  }

  /**
   * More records in flight do not speed up a log that syncs each of them. Every pause of its closed
   * loop would only wait for thousands of syncs.
   */
  private static Point saturated(Point row) {
    boolean syncsEach =
        row.log()
                .options()
                .filter(it -> it.variant().policy() == Variant.Policy.PER_COMMIT)
                .isPresent()
            && row.log().replication().isEmpty();
    long most = syncsEach ? (long) FEW_IN_FLIGHT * row.log().shards() : row.writers();
    return row.in(BackgroundPlace.ALONE).with(Parameter.WRITERS, Math.min(most, row.writers()));
  }

  /** Each load is a block of its own. */
  private PlannedObservation next(Point point) {
    return new PlannedObservation(record.size(), 0, point, null);
  }

  private void keep(Observation observation) {
    record.add((before, after) -> observation);
  }

  public Floors firstFloors() throws IOException {
    List<ProbePoint> first = probe.taken().stream().filter(point -> point.block() == 0).toList();
    return first.isEmpty() ? before() : new Floors(first);
  }

  /**
   * Lets the next load use a fresh JVM and new files. Code may have been compiled well by chance,
   * and the old files may lie on a fast part of the device.
   */
  public void renew() throws IOException {
    windows.close();
    if (past.isEmpty()) {
      runner.renewFiles();
    }
  }

  /**
   * Measures one rate with the background I/O in each place, in an order that turns with the number
   * of the block. Returns the load in the place of the point.
   */
  public RateTrial compare(Point point, int block, long capacityPerSecond, long windowNs)
      throws IOException, InterruptedException {
    List<BackgroundPlace> places = new ArrayList<>(plan.session().backgroundPlaces());
    Collections.rotate(places, block);
    Map<BackgroundPlace, RateTrial> trials = new EnumMap<>(BackgroundPlace.class);
    for (BackgroundPlace place : places) {
      trials.put(place, observe(point.in(place), capacityPerSecond, windowNs));
    }
    return trials.get(point.place());
  }

  /** Measures a point at its rate. Blocks until it has ended. The capacity is 0 if not measured. */
  public RateTrial observe(Point point, long capacityPerSecond, long windowNs)
      throws IOException, InterruptedException {
    if (past.continueWith(point)) {
      progress.skip();
      return new RateTrial(past.take(), false);
    }
    String title =
        title(point)
            + " "
            + Quantities.number(point.offer().perSecond())
            + "/s"
            + (plan.compares() ? ", " + point.place().words() : "");
    progress.begin(title);
    Floors before = before();
    var stored = point.stored();
    long repetition = observations().stream().filter(it -> it.point().equals(stored)).count();
    Attempt attempt = windows.run(next(point), windowNs, capacityPerSecond, repetition);
    recording.throwIfStopped();
    record.add(attempt);
    Floors after = recording.probeInPlace(probe, record.size());
    record.end(after);
    record.begin(after);
    RateTrial trial = new RateTrial(attempt.observation(before, after), false);
    boolean dropped =
        point.log().syncs() && SyncDoubts.of(recording.results()).dropped().isPresent();
    progress.end(title, TrialLine.of(trial, plan.slo().orElse(Slo.NONE), dropped));
    return trial;
  }

  private String title(Point point) {
    return title(point.log(), names.apply(point));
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

  /** Ends the measuring JVMs. The observations can still be read. */
  @Override
  public void close() throws IOException {
    windows.close();
  }

  private Floors before() throws IOException {
    if (record.before() == null) {
      record.begin(recording.probeInPlace(probe, record.size()));
    }
    return record.before();
  }
}

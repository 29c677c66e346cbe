package org.ackmark.bench.engine;

import java.time.Instant;
import java.util.Optional;
import org.ackmark.bench.measure.RateDrops;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.measure.WarmUpStats;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.model.Conditions;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Readings;
import org.ackmark.results.model.Slo;

/**
 * What a load test at one target rate adds to its {@link Observation}. The limit on records in
 * flight is saved as the number of writers. Immutable.
 *
 * @param log the log under test, with its effective options
 * @param capacityPerSecond the maximum throughput of the log; 0 if it was not measured
 */
public record LoadMetrics(
    PlannedObservation subject,
    LogSpec log,
    Optional<Slo> slo,
    long capacityPerSecond,
    Instant startedAt,
    LoadResult load)
    implements Attempt {

  public static final String CAPACITY = "capacityPerSecond";

  /** The time that the device needed for the window's records, of a log that never syncs. */
  public static final String WRITE_BACK = "writeBackNs";

  /** The last sync ends after the window, also at a rate that the device sustains. */
  private static final long WRITE_BACK_SLACK_NS = 250_000_000;

  @Override
  public TrialResult result() {
    return load.trial();
  }

  @Override
  public ObservationBuilder begin() {
    ObservationBuilder builder = Attempt.super.begin();
    add(builder, CAPACITY, capacityPerSecond == 0 ? null : capacityPerSecond);
    return builder;
  }

  @Override
  public void describe(ObservationBuilder builder, Readings readings, Floors before, Floors after) {
    Long afterNs = after == null || !log.syncs() ? null : after.referenceP50Ns();
    Long beforeNs = afterNs == null ? null : before.referenceP50Ns();
    builder.conditions(new Conditions(beforeNs, afterNs, readings.get(Metric.LOST_CPU_PERCENT)));
    readings.put(Metric.ALLOCATED_BYTES_PER_COMMIT, null); // watching the machine allocates too
    if (log.replication().isPresent()) { // the sum of all replicas does not say whether one is busy
      readings.put(Metric.CPU_NS_PER_COMMIT, null);
    }
  }

  @Override
  public double maxCompilerCores() {
    return WarmUpStats.MAX_COMPILER_CORES;
  }

  @Override
  public void explain(ObservationBuilder builder, Floors before) {
    addResponse(builder);
    load.counts().forEach((name, count) -> add(builder, name, count));
    RateDrops.deepest(load.perSecond())
        .ifPresent(drop ->
            builder
                .metric("plateau1PerSecond", drop.before())
                .metric("plateau2PerSecond", drop.after())
                .metric("plateauChangeAtSeconds", drop.index()));
    boolean missed = verdict().missed();
    WarmUpStats warmth = result().warmth().orElseThrow();
    boolean overloaded = RateTrial.OVERLOAD_FACTOR * load.acknowledgedInTime() < load.offered();
    // A little compiling lengthens the tail, but costs no throughput.
    double harmlessCores =
        missed ? WarmUpStats.maxCoresInClosedLoop(log.replicas()) : maxCompilerCores();
    Observation window = missed ? builder.missed(verdict().reason()) : builder.ok();
    builder.limit(
        warmth
            .limit(builder.ok().cost(), harmlessCores)
            .filter(_ -> !overloaded)
            .orElseGet(() -> warmth.withColdCache(limit(window))));
    slowWriteBack()
        .filter(_ -> !missed)
        .map(times ->
            new Limit(Limit.Cause.BANDWIDTH, "The log never syncs, and " + times + ".", null))
        .ifPresent(builder::limit);
  }

  @Override
  public Optional<String> missed() {
    return verdict().missed()
        ? Optional.of(verdict().reason())
        : slowWriteBack()
            .map("missed its rate, because the records accumulated in the page cache: "::concat);
  }

  private RateVerdict verdict() {
    return new RateVerdict(
        subject.point().offer().perSecond(),
        load.offered(),
        load.acknowledgedInTime(),
        transitNs());
  }

  /**
   * Returns how long a commit can take without any backlog: the fastest response, after the sync
   * that was already in progress. Only between replicas can a response be much longer than a sync.
   */
  private long transitNs() {
    long fastestNs = load.counts().getOrDefault(Metric.FASTEST_RESPONSE_NS.label(), 0L);
    long syncNs =
        log.replication().isEmpty() ? fastestNs : result().readings().count(Metric.MEAN_SYNC_NS);
    return fastestNs + Math.min(fastestNs, syncNs);
  }

  private Optional<String> slowWriteBack() {
    long windowNs = result().readings().count(Metric.ACTIVE_NS);
    // Half a second must show the same overload as a whole one.
    long slackNs = Math.clamp(windowNs / 4, WRITE_BACK_SLACK_NS / 2, WRITE_BACK_SLACK_NS);
    return Optional.ofNullable(load.counts().get(WRITE_BACK))
        .filter(ns -> ns > windowNs + slackNs)
        .map(ns ->
            "the device needed %s to write the records sent in %s"
                .formatted(Quantities.time(ns), Quantities.exactTime(windowNs)));
  }

  private Limit limit(Observation window) {
    long writtenBytes = result().readings().count(Metric.WRITTEN_BYTES);
    return load.evidence().limit(window, log, writtenBytes, slo.orElse(Slo.NONE));
  }

  private void addResponse(ObservationBuilder builder) {
    add(builder, Metric.RESPONSE_P50_NS.label(), load.response().p50Ns());
    add(builder, Metric.RESPONSE_P90_NS.label(), load.response().p90Ns());
    add(builder, Metric.RESPONSE_P95_NS.label(), load.response().p95Ns());
    add(builder, Metric.RESPONSE_P99_NS.label(), load.response().p99Ns());
    add(builder, Metric.RESPONSE_P999_NS.label(), load.response().p999Ns());
    add(builder, Metric.RESPONSE_MAX_NS.label(), load.response().maxNs());
    add(builder, "recordsBehind", load.offered() - load.acknowledgedInTime());
    builder.metric(Metric.OFFERED_PER_SECOND, result().readings().perSecond(load.offered()));
    builder.metric(Metric.ACHIEVED_PER_SECOND, load.achievedPerSecond());
  }

  private static void add(ObservationBuilder builder, String name, Long value) {
    if (value != null) {
      builder.metric(name, value.doubleValue());
    }
  }
}

package org.ackmark.bench.load;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.machine.limit.LogUse;
import org.ackmark.bench.machine.limit.MachineUse;
import org.ackmark.bench.measure.RateDrops;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.session.BlockRecord;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.Conditions;
import org.ackmark.results.Cost;
import org.ackmark.results.Limit;
import org.ackmark.results.Observation;
import org.ackmark.results.ObservationBuilder;
import org.ackmark.results.Parameters;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.summary.HostBottleneck;
import org.ackmark.wal.Level;
import org.ackmark.wal.io.FileMethod;

/**
 * Converts the result of a load test at one target rate to an {@link Observation}, the form in
 * which measurements are saved. The limit on records in flight is saved as the number of writers.
 * Immutable.
 *
 * @param subject the log under test, with its effective options
 * @param capacityPerSecond the maximum throughput of the log; 0 if it was not measured
 * @param number the position of this measurement in the run, counted from 0; also saved as the
 *     number of its measurement block
 * @param lostCpuPercent share of the CPU time lost to steal or a quota; null if not known
 */
record LoadMetrics(
    LoadPlan plan,
    LogSpec subject,
    long ratePerSecond,
    long capacityPerSecond,
    int number,
    Instant startedAt,
    LoadResult result,
    Double lostCpuPercent)
    implements BlockRecord.Measured {
  static final String BENCHMARK = "load";
  static final String CAPACITY = "capacityPerSecond";

  /** The time that the device needed for the window's records, of a log that never syncs. */
  static final String WRITE_BACK = "writeBackNs";

  /** The last sync ends after the window, also at a rate that the device sustains. */
  private static final long WRITE_BACK_SLACK_NS = 250_000_000;

  /** These explain the slow commits, which a host that explains the median does not. */
  private static final Set<Limit.Cause> OF_SLOW_COMMITS =
      Set.of(
          Limit.Cause.PAUSED_MACHINE,
          Limit.Cause.JVM_PAUSE,
          Limit.Cause.COMPILER,
          Limit.Cause.SENDER);

  /** No compiler explains a rate that is missed by this factor. */
  private static final int OVERLOAD_FACTOR = 3;

  static String fileName(LoadPlan plan, LogSpec subject, long ratePerSecond, int number) {
    return String.join(
        "_",
        subject.label().replace(' ', '_'),
        BENCHMARK,
        plan.arrival().label() + "-" + ratePerSecond,
        plan.recordBytes() + "B",
        "block-" + (number + 1));
  }

  static ObservationBuilder withoutRate(LoadPlan plan, LogSpec subject, int number) {
    return Observation.of(point(plan, subject, 0), number, 0)
        .knobs(subject.knobs())
        .time(Instant.now(), 0);
  }

  @Override
  public Observation observation(Floors before, Floors after) {
    Long beforeNs = before.referenceP50Ns();
    Long afterNs = after == null ? null : after.referenceP50Ns();
    boolean diskCounts = afterNs != null && subject.syncs();
    Conditions conditions =
        new Conditions(diskCounts ? beforeNs : null, diskCounts ? afterNs : null, lostCpuPercent);
    ObservationBuilder builder =
        Observation.of(point(plan, subject, ratePerSecond), number, 0).knobs(subject.knobs());
    add(builder, CAPACITY, capacityPerSecond == 0 ? null : capacityPerSecond);
    if (failure() != null) {
      return builder.time(startedAt, 0).failed(failure());
    }
    builder
        .time(Instant.ofEpochMilli(result.startedAtMs()), result.windowNs())
        .cost(cost())
        .latency(result.service())
        .probe(beforeNs, afterNs)
        .conditions(conditions)
        .hosts(result.hosts())
        .breakdown(result.breakdown())
        .histogram(fileName(plan, subject, ratePerSecond, number));
    addResponse(builder);
    result.counts().forEach((name, count) -> add(builder, name, count));
    RateDrops.deepest(result.perSecond())
        .ifPresent(drop ->
            builder
                .metric("plateau1PerSecond", drop.before())
                .metric("plateau2PerSecond", drop.after())
                .metric("plateauChangeAtSeconds", drop.index()));
    RateVerdict verdict =
        new RateVerdict(ratePerSecond, result.offered(), result.acknowledgedInTime());
    result.warmth().addTo(builder);
    boolean overloaded = OVERLOAD_FACTOR * result.acknowledgedInTime() < result.offered();
    builder.limit(
        result
            .warmth()
            .limit(cost())
            .filter(_ -> !overloaded)
            .orElseGet(() -> result.warmth().withColdCache(limit(verdict.missed(), beforeNs))));
    Limit.Cause cause = builder.ok().limit().cause();
    HostBottleneck.of(builder.ok())
        .filter(_ -> verdict.missed() || !OF_SLOW_COMMITS.contains(cause))
        .filter(limit ->
            limit.host() != null ? cause != Limit.Cause.NONE : cause == Limit.Cause.UNKNOWN)
        .ifPresent(builder::limit);
    long writeBackNs = result.counts().getOrDefault(WRITE_BACK, 0L);
    if (!verdict.missed() && writeBackNs > result.windowNs() + WRITE_BACK_SLACK_NS) {
      String times =
          "the device needed %s to write the records sent in %s"
              .formatted(Quantities.time(writeBackNs), Quantities.exactTime(result.windowNs()));
      return builder
          .limit(new Limit(Limit.Cause.BANDWIDTH, "The log never syncs, and " + times + ".", null))
          .missed("missed its rate, because the records accumulated in the page cache: " + times);
    }
    Optional<String> remark = Optional.ofNullable(result.remark());
    return verdict.missed()
        ? builder.missed(verdict.reason() + remark.map(text -> "; " + text).orElse(""))
        : remark
            .or(() -> result.warmth().doubt(cost()))
            .map(builder::disturbed)
            .orElseGet(builder::ok);
  }

  private Limit limit(boolean missed, Long smallSyncNs) {
    LoadEvidence evidence = result.evidence();
    WatchedDisk.Calls calls = evidence.calls();
    double seconds = evidence.machine().elapsedNs() / 1e9;
    boolean seenWhole = subject.replication().isEmpty() && subject.provider().isEmpty();
    LogUse log =
        new LogUse(
            calls.syncs() / seconds,
            seenWhole ? result.writtenBytes() / seconds : 0,
            calls.totalNs() / 1e9 / seconds,
            calls.medianSyncNs(),
            calls.maxNs(),
            smallSyncNs,
            subject.level() == Level.SYNCED,
            subject.fileMethod().equals(Optional.of(FileMethod.MAPPED)),
            seenWhole);
    return missed
        ? evidence.ofMissedRate(log, result.counts().getOrDefault("blockedSends", 0L) > 0)
        : evidence.ofResponse(log, result.response(), plan.slo());
  }

  private String failure() {
    return result.failure() == null && result.acknowledgedInTime() == 0
        ? "nothing was acknowledged during the measurement"
        : result.failure();
  }

  /** Returns the point of a log at a rate; 0 if no rate was tried. */
  static Point point(LoadPlan plan, LogSpec subject, long ratePerSecond) {
    Map<String, Object> params = new HashMap<>();
    subject.replication().map(Replication::parameters).ifPresent(params::putAll);
    params.putAll(plan.scenario().parameters());
    params.put("arrival", plan.arrival().label());
    if (ratePerSecond != 0) {
      params.put(RateTrial.RATE, ratePerSecond);
    }
    return new Point(
        BENCHMARK,
        subject.name(),
        subject.guarantee(),
        plan.bound(),
        plan.threads(),
        plan.recordBytes(),
        Parameters.of(params));
  }

  /** Counts writes, syncs and bytes per acknowledged record; the rate is that of the window. */
  private Cost cost() {
    double all = result.acknowledged();
    Double flushes =
        result.deviceFlushes() == null || result.syncs() == 0
            ? null
            : (double) result.deviceFlushes() / result.syncs();
    Cost cost =
        subject.knownCost(
            new Cost(
                result.acknowledgedInTime(),
                result.achievedPerSecond(),
                result.writes() / all,
                result.syncs() / all,
                result.writtenBytes() / all,
                flushes,
                null,
                null),
            result.remark() == null,
            result.deviceFlushes() == null ? null : result.deviceFlushes() / all);
    return subject.replication().isPresent() || plan.scenario().running().isPresent()
        ? cost
        : withUsage(cost);
  }

  /** Adds the kernel's counts. What a log never syncs is mostly still in the page cache. */
  private Cost withUsage(Cost cost) {
    MachineUse machine = result.evidence().machine();
    double secondsEach = machine.elapsedNs() / 1e9 / result.acknowledged();
    double bytesPerSecond = subject.syncs() ? machine.deviceBytesPerSecond() : 0;
    double cpus = machine.usedCpus() == null ? 0 : machine.usedCpus();
    return cost.withUsage(
        bytesPerSecond == 0 ? null : bytesPerSecond * secondsEach,
        cpus == 0 ? null : cpus * 1e9 * secondsEach);
  }

  private void addResponse(ObservationBuilder builder) {
    add(builder, "responseP50Ns", result.response().p50Ns());
    add(builder, "responseP90Ns", result.response().p90Ns());
    add(builder, "responseP95Ns", result.response().p95Ns());
    add(builder, "responseP99Ns", result.response().p99Ns());
    add(builder, "responseP999Ns", result.response().p999Ns());
    add(builder, "responseMaxNs", result.response().maxNs());
    add(builder, "recordsBehind", result.offered() - result.acknowledgedInTime());
    builder.metric("offeredPerSecond", result.offered() * 1e9 / result.windowNs());
    builder.metric("achievedPerSecond", result.achievedPerSecond());
  }

  private static void add(ObservationBuilder builder, String name, Long value) {
    if (value != null) {
      builder.metric(name, value.doubleValue());
    }
  }
}

package org.ackmark.bench.run;

import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.ackmark.bench.jmh.ForkMetric;
import org.ackmark.bench.measure.WarmUpStats;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.session.BlockRecord;
import org.ackmark.bench.session.Disturbance;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.Breakdown;
import org.ackmark.results.Conditions;
import org.ackmark.results.Cost;
import org.ackmark.results.CpuLoss;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Latency;
import org.ackmark.results.Limit;
import org.ackmark.results.Observation;
import org.ackmark.results.ObservationBuilder;
import org.ackmark.results.Quantities;
import org.ackmark.results.answer.StoreRace;
import org.ackmark.results.summary.HostBottleneck;
import org.ackmark.results.summary.Throughput;
import org.ackmark.results.verdict.CountedSyncs;

/**
 * The raw result of one measurement, as reported by the benchmark JVM. The result is checked for
 * outside interference later, when the current round of measurements has ended. Immutable.
 *
 * @param prepared the log under test, with its effective options
 * @param skipped the reason why the measurement was skipped; null if it ran
 * @param result the result from the benchmark JVM; null if the measurement was skipped
 * @param latency the latencies of the operations; empty if the measurement failed
 * @param conditions the state of the machine before and after the measurement
 * @param limit identifies the bottleneck; null if the measurement was skipped
 */
record ObservationAttempt(
    PlannedObservation subject,
    LogSpec prepared,
    Instant startedAt,
    String skipped,
    ForkResult result,
    Latency latency,
    Breakdown breakdown,
    Conditions conditions,
    ClosedLoopBottleneck limit)
    implements BlockRecord.Measured {
  private static final double NS_PER_US = 1e3;
  private static final double NS_PER_SECOND = 1e9;

  private static final Set<ForkMetric> REPLICATED =
      EnumSet.range(ForkMetric.REQUESTS_PER_OPERATION, ForkMetric.BACK_AT_NS);

  static ObservationAttempt skipped(PlannedObservation subject, Instant startedAt, String reason) {
    return new ObservationAttempt(
        subject,
        subject.log(),
        startedAt,
        reason,
        null,
        Latency.none(),
        Breakdown.NONE,
        Conditions.unknown(),
        null);
  }

  /**
   * Returns a copy with the disk's medians just before and after it; null if the disk is not used.
   */
  ObservationAttempt between(Long diskBeforeNs, Long diskAfterNs) {
    Conditions all = new Conditions(diskBeforeNs, diskAfterNs, conditions.lostCpuPercent());
    return new ObservationAttempt(
        subject, prepared, startedAt, skipped, result, latency, breakdown, all, limit);
  }

  boolean failed() {
    return failure() != null;
  }

  /** Returns why there are no metrics; null if there are some, or if it was skipped. */
  String failure() {
    if (skipped != null || result.failure() != null) {
      return skipped != null ? null : result.failure();
    }
    boolean idle = result.count(ForkMetric.COMMITS) + result.count(ForkMetric.OPERATIONS) == 0;
    return idle && !subject.point().benchmark().needsFiles()
        ? "nothing was acknowledged during the measurement"
        : null;
  }

  /**
   * Returns the observation with what is known so far. Arms are compared within their block, so
   * they count as disturbed if the device changed too much during the block. For a run without
   * arms, {@link UsualConditions} marks the disturbed observations.
   */
  @Override
  public Observation observation(Floors before, Floors after) {
    ObservationBuilder builder = subject.observation(prepared);
    if (skipped != null) {
      return builder.time(startedAt, 0).skipped(skipped);
    }
    if (failed()) {
      return builder.time(startedAt, 0).failed(failure());
    }
    Long beforeNs = before.referenceP50Ns();
    Long afterNs = after == null ? null : after.referenceP50Ns();
    builder
        .probe(beforeNs, afterNs)
        .latency(latency)
        .conditions(conditions)
        .hosts(result.hosts())
        .breakdown(breakdown);
    addMetrics(builder, before, after);
    Optional<String> violation = CountedSyncs.violation(builder.ok());
    if (violation.isPresent()) {
      return builder.failed(violation.get()); // nobody may use the speed of such a log
    }
    Cost cost = builder.ok().cost();
    Optional<WarmUpStats> warmth = result.warmth();
    warmth.ifPresent(it -> it.addTo(builder));
    Optional.ofNullable(builder.ok().limit())
        .flatMap(limit -> warmth.map(it -> it.withColdCache(limit)))
        .ifPresent(builder::limit);
    if (builder.ok().limit() == null
        || builder.ok().limit().host() == null) { // else it is the slower
      warmth.flatMap(it -> it.limit(cost, maxCompilerCores())).ifPresent(builder::limit);
    }
    CpuLoss.limit(builder.ok()).ifPresent(builder::limit);
    if (result.remark() != null) {
      return builder.disturbed(result.remark());
    }
    Disturbance disturbance = Disturbance.between(beforeNs, afterNs, subject.limitPercent());
    boolean disturbed = subject.arm() != null && disturbance.exceedsLimit();
    if (disturbed) {
      return builder.disturbed(disturbance.reason());
    }
    return warmth
        .flatMap(it -> it.doubt(cost, maxCompilerCores()))
        .map(builder::disturbed)
        .orElseGet(builder::ok);
  }

  private double maxCompilerCores() {

    return WarmUpStats.maxCoresInClosedLoop(subject.log().replicas());
  }

  private void addMetrics(ObservationBuilder builder, Floors before, Floors after) {
    Benchmark benchmark = subject.point().benchmark();
    if (benchmark.needsFiles()) {
      addSingleShot(builder, benchmark);
      return;
    }
    long activeNs = result.count(ForkMetric.ACTIVE_NS);
    builder.time(Instant.ofEpochMilli(result.count(ForkMetric.STARTED_AT_MS)), activeNs);
    builder.histogram(subject.fileName());
    builder.metric("endedAtBytes", (double) result.count(ForkMetric.ENDED_AT_BYTES));
    builder.metric(
        CpuLoss.THROTTLED_CORES,
        (double) result.count(ForkMetric.THROTTLED_NS) / Math.max(1, activeNs));
    Optional.ofNullable(result.metrics().get(ForkMetric.CPU_COMPETITION_PERCENT))
        .ifPresent(percent -> builder.metric(CpuLoss.COMPETITION_PERCENT, percent));
    for (ForkMetric metric : REPLICATED) {
      Double value = result.metrics().get(metric);
      if (value != null) {
        builder.metric(metric.label(), value);
      }
    }
    if (result.count(ForkMetric.COMMITS) > 0) {
      Cost cost = cost(activeNs, before, after);
      builder.cost(cost);
      addDeviceSyncs(builder, cost.commits());
      Limit here =
          limit.of(subject.log(), cost, result, syncNs(cost, before), before.referenceP50Ns());
      builder.limit(HostBottleneck.of(builder.ok()).orElse(here));
    }
    if (result.count(ForkMetric.OPERATIONS) > 0) {
      double perSecond = result.count(ForkMetric.OPERATIONS) * NS_PER_SECOND / activeNs;
      builder.metric(
          switch (benchmark) {
            case APPEND -> "appendsPerSecond";
            case STORE_SCAN -> Throughput.SCANS_PER_SECOND;
            default -> "getsPerSecond";
          },
          perSecond);
    }
  }

  private void addDeviceSyncs(ObservationBuilder builder, long commits) {
    Optional.ofNullable(result.metrics().get(ForkMetric.DEVICE_SYNCS))
        .ifPresent(syncs -> builder.metric(CountedSyncs.PER_COMMIT, syncs / commits));
    Optional.ofNullable(result.metrics().get(ForkMetric.LONE_SYNCED_SHARE))
        .ifPresent(share -> builder.metric(CountedSyncs.LONE_SHARE, share));
  }

  private void addSingleShot(ObservationBuilder builder, Benchmark benchmark) {
    long ns = Math.max(1, Math.round(result.score() * NS_PER_US));
    builder.time(startedAt, ns);
    if (benchmark == Benchmark.RECOVERY) {
      double bytesPerSecond = subject.point().value(Parameter.LOG_BYTES) * NS_PER_SECOND / ns;
      builder.metric("recoveryNs", (double) ns).metric("bytesPerSecond", bytesPerSecond);
    } else if (benchmark == Benchmark.STORE_REOPEN) {
      builder.metric(StoreRace.REOPEN_NS, (double) ns);
      builder.metric(StoreRace.MEMORY_BYTES, (double) result.count(ForkMetric.MEMORY_BYTES));
    } else {
      double keysPerSecond = subject.point().value(Parameter.KEYS) * NS_PER_SECOND / ns;
      builder.metric("snapshotNs", (double) ns).metric("keysPerSecond", keysPerSecond);
    }
  }

  private Cost cost(long activeNs, Floors before, Floors after) {
    long commits = result.count(ForkMetric.COMMITS);
    Cost cost =
        Cost.of(
            commits,
            activeNs,
            result.count(ForkMetric.WRITES),
            result.count(ForkMetric.SYNCS),
            result.count(ForkMetric.WRITTEN_BYTES));
    return subject
        .log()
        .knownCost(cost, result.metrics().containsKey(ForkMetric.SYNCS), flushesPer(commits))
        .with(
            flushesPer(result.count(ForkMetric.SYNCS)),
            efficiency(cost.commitsPerSecond(), before, after),
            (double) result.count(ForkMetric.ALLOCATED_BYTES) / commits)
        .withUsage(
            result.metrics().get(ForkMetric.DEVICE_BYTES_PER_COMMIT),
            result.metrics().get(ForkMetric.CPU_NS_PER_COMMIT));
  }

  /**
   * Returns the probed time of a sync like the log's; null if commits do not wait just for that.
   */
  private Double syncNs(Cost cost, Floors floors) {
    Long smallNs =
        conditions.diskBeforeP50Ns() != null
            ? conditions.diskBeforeP50Ns()
            : floors.referenceP50Ns();
    if (subject.log().guarantee() != Guarantee.POWER_LOSS
        || subject.log().replication().isPresent()
        || cost.syncsPerCommit() == null
        || smallNs == null) {
      return null;
    }
    // The floor is that of a group of all writers, so it fits only groups of about that size.
    boolean fullGroups = cost.syncsPerCommit() * subject.point().writers() <= 2;
    return fullGroups ? floorNs(floors).orElse(smallNs) : smallNs.doubleValue();
  }

  private Double flushesPer(long count) {
    Double flushes = result.metrics().get(ForkMetric.DEVICE_FLUSHES);
    return count > 0 && flushes != null ? flushes / count : null;
  }

  /** Returns commits per second as a share of writers ÷ floor; null if there is no floor. */
  private Double efficiency(double commitsPerSecond, Floors before, Floors after) {
    OptionalDouble floorNs = floorNs(before);
    OptionalDouble floorAfterNs = after == null ? OptionalDouble.empty() : floorNs(after);
    if (floorNs.isEmpty()) {
      return null;
    }
    double meanNs = (floorNs.getAsDouble() + floorAfterNs.orElse(floorNs.getAsDouble())) / 2;
    return commitsPerSecond * meanNs / NS_PER_SECOND / subject.point().writers();
  }

  private OptionalDouble floorNs(Floors floors) {
    return subject
        .floor()
        .map(setting -> floors.meanNs(setting.method(), setting.sizeBytes()))
        .orElse(OptionalDouble.empty());
  }

  /** Returns the result in a few words, for the progress line. */
  String summary() {
    if (skipped != null) {
      return "skipped: " + skipped;
    }
    if (failed()) {
      return "FAILED: " + failure();
    }
    long activeNs = result.count(ForkMetric.ACTIVE_NS);
    if (activeNs == 0) {
      return Quantities.time(result.score() * NS_PER_US);
    }
    double done = result.count(ForkMetric.COMMITS) + result.count(ForkMetric.OPERATIONS);
    String rate = Quantities.rate((double) Math.round(done * NS_PER_SECOND / activeNs)) + "/s";
    Long p99Ns = latency.p99Ns();
    return p99Ns == null ? rate : rate + ", p99 " + Quantities.time(p99Ns);
  }
}

package org.ackmark.bench.engine;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.measure.WarmUpStats;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.session.Disturbance;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.answer.StoreRace;
import org.ackmark.results.model.Conditions;
import org.ackmark.results.model.CpuLoss;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Readings;

/**
 * The raw result of one measurement, as reported by the benchmark JVM. The result is checked for
 * outside interference later, when the current round of measurements has ended. Immutable.
 *
 * @param log the log under test, with its effective options
 * @param result the result from the benchmark JVM
 * @param diskBeforeNs the disk's median just before it; null, like the next, if the disk is not
 *     used
 * @param limit identifies the bottleneck
 */
public record ObservationAttempt(
    PlannedObservation subject,
    LogSpec log,
    Instant startedAt,
    TrialResult result,
    Long diskBeforeNs,
    Long diskAfterNs,
    ClosedLoopBottleneck limit)
    implements Attempt {
  private static final double NS_PER_US = 1e3;
  private static final double NS_PER_SECOND = 1e9;

  @Override
  public void describe(ObservationBuilder builder, Readings readings, Floors before, Floors after) {
    builder.conditions(
        new Conditions(diskBeforeNs, diskAfterNs, readings.get(Metric.LOST_CPU_PERCENT)));
    Benchmark benchmark = subject.point().benchmark();
    if (benchmark.needsFiles()) {
      addSingleShot(builder, benchmark);
      return;
    }

    readings.put(
        Metric.EFFICIENCY,
        efficiency(readings.perSecond(readings.count(Metric.COMMITS)), before, after));
    if (readings.count(Metric.OPERATIONS) > 0) {
      readings.put(
          switch (benchmark) {
            case APPEND -> Metric.APPENDS_PER_SECOND;
            case STORE_SCAN -> Metric.SCANS_PER_SECOND;
            default -> Metric.GETS_PER_SECOND;
          },
          readings.perSecond(readings.count(Metric.OPERATIONS)));
    }
  }

  @Override
  public double maxCompilerCores() {
    return WarmUpStats.maxCoresInClosedLoop(log.replicas());
  }

  @Override
  public void explain(ObservationBuilder builder, Floors before) {
    Observation measured = builder.ok();
    if (measured.cost().commits() == null) {
      outside(measured).ifPresent(builder::limit);
      return;
    }
    Limit found = limit.of(log, measured);
    // A full link or a slow disk stays the limit, whatever else wanted the CPUs.
    boolean needsCpu =
        found.cause() == Limit.Cause.UNKNOWN
            || found.causes().stream().anyMatch(Limit.Cause::isCpu);
    builder.limit(
        outside(measured)
            .filter(_ -> needsCpu && found.cause() != Limit.Cause.CPU_QUOTA)
            .orElse(result.warmth().map(it -> it.withColdCache(found)).orElse(found)));
  }

  /** Returns other processes or the JIT compiler, if they took the CPU. */
  private Optional<Limit> outside(Observation measured) {
    return CpuLoss.limit(measured)
        .or(() -> result.warmth().flatMap(it -> it.limit(measured.cost(), maxCompilerCores())));
  }

  /**
   * Arms are compared within their block, so they count as disturbed if the device changed too much
   * during the block. For a run without arms, {@link UsualConditions} marks the disturbed
   * observations.
   */
  @Override
  public Optional<String> drift(Long beforeNs, Long afterNs) {
    return Optional.of(Disturbance.between(beforeNs, afterNs, subject.limitPercent()))
        .filter(it -> subject.arm() != null && it.exceedsLimit())
        .map(Disturbance::reason);
  }

  private void addSingleShot(ObservationBuilder builder, Benchmark benchmark) {
    long ns = Math.max(1, Math.round(result.readings().get(Metric.SCORE) * NS_PER_US));
    builder.time(startedAt, ns);
    if (benchmark == Benchmark.RECOVERY) {
      double bytesPerSecond = subject.point().value(Parameter.LOG_BYTES) * NS_PER_SECOND / ns;
      builder.metric("recoveryNs", (double) ns).metric("bytesPerSecond", bytesPerSecond);
    } else if (benchmark == Benchmark.STORE_REOPEN) {
      builder.metric(StoreRace.REOPEN_NS, (double) ns);

    } else {
      double keysPerSecond = subject.point().value(Parameter.KEYS) * NS_PER_SECOND / ns;
      builder.metric("snapshotNs", (double) ns).metric("keysPerSecond", keysPerSecond);
    }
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
}

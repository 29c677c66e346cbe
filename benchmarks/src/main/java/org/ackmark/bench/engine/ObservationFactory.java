package org.ackmark.bench.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.machine.probe.DirectTrial;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.measure.WarmUpStats;
import org.ackmark.bench.replicas.HostMeter;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.judge.verdict.DurableSyncs;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Readings;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.wal.io.FileMethod;

/**
 * Turns the result of a trial into an observation, and applies the checks that decide its status.
 * Every command that records trials uses it, so a check that is added here reaches them all. What
 * shows only beside other observations is left to {@link UsualConditions}.
 */
final class ObservationFactory {
  private static final String CACHED =
      "the file system accepted O_DIRECT but used the page cache, so these are buffered writes";

  private ObservationFactory() {}

  /** Adds what the run knows of its hosts and its directory. Call it before the disk settles. */
  static TrialResult examined(TrialResult result, LogSpec log, Path folder, RunDirectory run)
      throws IOException {
    if (result.failure() != null) {
      return result;
    }
    Readings readings = new Readings(result.readings().values());
    if (!DurableSyncs.of(run.findings()).passed()) { // missing syncs might be the directory's fault
      readings
          .put(Metric.DEVICE_SYNCS, null)
          .put(Metric.DEVICE_SYNCS_PER_COMMIT, null)
          .put(Metric.LONE_SYNCED_SHARE, null)
          .put(Metric.OWN_SYNCS, null);
    }
    List<HostUse> hosts = HostMeter.withLinks(result.hosts(), run);
    boolean direct = log.fileMethod().filter(FileMethod::direct).isPresent();
    String remark =
        HostUse.problems(hosts)
            .or(() -> Optional.ofNullable(result.remark()))
            .or(result.breakdown()::problem)
            .orElse(direct && DirectTrial.isCached(folder) ? CACHED : null);
    return new TrialResult(null, readings, result.latency(), remark, hosts, result.breakdown());
  }

  static Observation of(Attempt attempt, Floors before, Floors after) {
    ObservationBuilder builder = attempt.begin();
    TrialResult result = attempt.result();
    if (result.failure() != null) {
      return builder.failed(result.failure());
    }
    Readings readings = result.readings().withRatios();
    if (readings.has(Metric.ACTIVE_NS)) { // a single shot has only JMH's score
      if (readings.operations() == 0) {
        return builder.failed("nothing was acknowledged during the measurement");
      }
      builder.time(
          Instant.ofEpochMilli(readings.count(Metric.STARTED_AT_MS)),
          readings.count(Metric.ACTIVE_NS));
    }
    Long beforeNs = before.referenceP50Ns();
    Long afterNs = after == null ? null : after.referenceP50Ns();
    builder
        .probe(beforeNs, afterNs)
        .latency(result.latency())
        .hosts(result.hosts())
        .breakdown(result.breakdown());
    readings.put(Metric.PROBED_BYTES_PER_SECOND, before.bytesPerSecond());
    if (!attempt.subject().point().benchmark().needsFiles()) {
      builder.histogram(attempt.subject().fileName());
    }
    attempt.describe(builder, readings, before, after);
    attempt.log().keepCounted(readings);
    Optional<String> violation = CountedSyncs.violation(builder.readings(readings).ok());
    if (violation.isPresent()) {
      return builder.failed(violation.get()); // nobody may use the speed of such a log
    }
    attempt.explain(builder, before);
    Optional<String> remark = Optional.ofNullable(result.remark());
    return attempt
        .missed()
        .map(how -> builder.missed(how + remark.map(text -> "; " + text).orElse("")))
        .or(() -> remark.or(() -> attempt.drift(beforeNs, afterNs)).map(builder::disturbed))
        .or(() -> result.warmth().flatMap(it -> unfinished(it, attempt, builder)))
        .orElseGet(builder::ok);
  }

  /** Marks an observation whose code was not, or not provably, compiled. */
  private static Optional<Observation> unfinished(
      WarmUpStats warmth, Attempt attempt, ObservationBuilder builder) {
    return warmth
        .doubt(builder.ok().cost(), attempt.maxCompilerCores())
        .map(why -> warmth.compilerCores() == null ? builder.disturbed(why) : builder.cold(why));
  }
}

package org.ackmark.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariantOutcomeTest {
  private static RateTrial trial(long rate, double maxMs, Cause cause, HostUse... hosts) {
    Parameters params = Parameters.of(Map.of("ratePerSecond", rate));
    Point point =
        new Point("load", "group", Guarantee.POWER_LOSS, 8, ThreadKind.CALLBACKS, 1024, params);
    return new RateTrial(
        Observation.of(point, 0, 0)
            .time(Instant.EPOCH, 1)
            .cost(new Cost(rate, (double) rate, null, null, null, null, null, null, null, null))
            .metric("responseMaxNs", 1e6 * maxMs)
            .limit(new Limit(cause, "Evidence.", null))
            .hosts(List.of(hosts))
            .ok(),
        false);
  }

  private static Outcome outcome(OptionalLong found, RateTrial... trials) {
    return outcome(found, Optional.empty(), trials);
  }

  private static Outcome outcome(OptionalLong found, Optional<Gap> syncs, RateTrial... trials) {
    LogSpec log = LogSpec.of(WalOptions.of(Variant.GROUP));
    return new VariantOutcome(
            log, 0, List.of(trials), Optional.of(SloParser.parse("max<500ms")), found, syncs)
        .objective("group", false)
        .orElseThrow()
        .outcome();
  }

  @ParameterizedTest
  @CsvSource({
    "400, QUEUE, INCONCLUSIVE",
    "800, QUEUE, INCONCLUSIVE",
    "840, PAUSED_MACHINE, INCONCLUSIVE",
    "840, QUEUE, MET"
  })
  void shouldNotOutvoteAStallThatNoHigherRateExplains(long rate, Cause cause, Outcome expected) {
    RateTrial passed = trial(800, 2, Cause.NONE);
    assertEquals(expected, outcome(OptionalLong.of(800), trial(rate, 900, cause), passed));
  }

  @Test
  void shouldNeitherPassNorFailWithoutOneOfTheHosts() {
    HostUse lost = HostUse.lost("cyrene", "stopped answering");

    assertEquals(
        Outcome.INCONCLUSIVE, outcome(OptionalLong.of(800), trial(800, 2, Cause.NONE, lost)));
    assertEquals(
        Outcome.INCONCLUSIVE,
        outcome(OptionalLong.empty(), trial(800, 900, Cause.SYNC_TIME, lost)));
  }

  @ParameterizedTest
  @CsvSource({"COMPILER, INCONCLUSIVE", "SYNC_TIME, NOT_MET"})
  void shouldNotBlameTheLogForTheCompiler(Cause cause, Outcome expected) {
    assertEquals(expected, outcome(OptionalLong.empty(), trial(800, 900, cause)));
  }

  @ParameterizedTest
  @CsvSource({"20, true, MET", "3, true, INCONCLUSIVE", "20, false, INCONCLUSIVE"})
  void shouldNeedEnoughCommitsAndRealSyncs(long commits, boolean real, Outcome expected) {
    Optional<Gap> syncs = Gap.unless(real, "syncs end early", "mount it");
    assertEquals(expected, outcome(OptionalLong.of(commits), syncs, trial(commits, 2, Cause.NONE)));
  }

  @ParameterizedTest
  @CsvSource({"max<2s, 0, INCONCLUSIVE", "max<2s, 1, MET", "p50<2s, 0, MET"})
  void shouldNotBoundTheMaximumWithoutTheLargestRecord(String slo, long large, Outcome expected) {
    Parameters params =
        Parameters.of(Map.of("ratePerSecond", 200L, Breakdown.SIZES, "200B:99999,16MiB:1"));
    Point point =
        new Point("load", "group", Guarantee.POWER_LOSS, 8, ThreadKind.CALLBACKS, 368, params);
    List<Breakdown.OfSize> sizes =
        List.of(
            new Breakdown.OfSize(200, 200, Latency.none()),
            new Breakdown.OfSize(16 << 20, large, Latency.none()));
    Observation observation =
        Observation.of(point, 0, 0)
            .time(Instant.EPOCH, 1)
            .cost(trial(200, 2, Cause.NONE).observation().cost())
            .metric("responseP50Ns", 1e6)
            .metric("responseMaxNs", 1e6)
            .breakdown(new Breakdown(null, null, sizes))
            .ok();
    VariantOutcome outcome =
        new VariantOutcome(
            LogSpec.of(WalOptions.of(Variant.GROUP)),
            0,
            List.of(new RateTrial(observation, false)),
            Optional.of(SloParser.parse(slo)),
            OptionalLong.of(200),
            Optional.empty());

    assertEquals(expected, outcome.outcome());
    assertEquals(
        expected != Outcome.MET, outcome.objective("group", false).toString().contains("2500 s"));
  }

  @ParameterizedTest
  @CsvSource({"loopback, INCONCLUSIVE", "hosts, NOT_MET"})
  void shouldNotDenyAnObjectiveThatSeparateHostsMayMeet(String placement, Outcome expected) {
    Observation alone = trial(800, 900, Cause.SHARED_DISK).observation();
    Map<String, Object> params = new HashMap<>(alone.point().params().values());
    params.putAll(new Replication("log", 3, 2, 2, "SYNCED", placement).parameters());
    Observation replicated = alone.withPoint(alone.point().with(Parameters.of(params)));
    assertEquals(expected, outcome(OptionalLong.empty(), new RateTrial(replicated, false)));
  }

  @ParameterizedTest
  @CsvSource({"OK, 800", "MISSED, 200"})
  void shouldNotReportAHigherRateThanTheTableAfterAMiss(Status between, long expected) {
    Observation middle = trial(400, 2, Cause.NONE).observation();
    Observation ended =
        between == Status.OK ? middle : middle.with().status(between).reason("slow").build();
    VariantOutcome outcome =
        new VariantOutcome(
            LogSpec.of(WalOptions.of(Variant.GROUP)),
            0,
            List.of(trial(200, 2, Cause.NONE), RateTrial.of(ended), trial(800, 2, Cause.NONE)),
            Optional.empty(),
            OptionalLong.of(800),
            Optional.empty());
    assertEquals(OptionalLong.of(expected), outcome.highestPerSecond());
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void shouldExcuseAMissedRateOnASharedDiskAlsoIfItWasDisturbed(boolean disturbed) {
    Observation alone = trial(800, 900, Cause.SHARED_DISK).observation();
    Parameters shared =
        Parameters.of(new Replication("log", 3, 2, 2, "SYNCED", "loopback").parameters());
    Observation missed =
        alone.with().point(alone.point().with(shared)).status(Status.MISSED).reason("slow").build();
    assertEquals(
        Optional.of("one disk"), new RateTrial(missed, disturbed).missedBySharing(Slo.NONE));
  }
}

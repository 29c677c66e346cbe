package org.ackmark.results.judge.tradeoff;

import static org.ackmark.results.model.Guarantee.NOTHING;
import static org.ackmark.results.model.Guarantee.POWER_LOSS;
import static org.ackmark.results.model.Guarantee.PROCESS_CRASH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.CrashArchive;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashSamples;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Failure;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.crash.Spread;
import org.ackmark.results.judge.verdict.DurableSyncs;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.ThreadKind;
import org.junit.jupiter.api.Test;

class LossEvidenceTest {
  private static final Losses LOCAL = new Losses(List.of(CrashSamples.simulated()));
  private static final LossEvidence ALONE = new LossEvidence(LOCAL, ReplicaLosses.NONE, List.of());
  private static final String UNTESTED = "untested, untested, untested";

  private static ObservationBuilder row(String variant, Guarantee guarantee, Parameters params) {
    return Samples.observation(
            new Point("commit", variant, guarantee, 1, ThreadKind.PLATFORM, 1024, params), 0)
        .cost(Samples.cost(1000, 1))
        .knobs(Samples.knobs(variant));
  }

  private static ObservationBuilder alone(String variant, Guarantee guarantee) {
    return row(variant, guarantee, Parameters.none());
  }

  private static ObservationBuilder written(String protocol, int w) {
    Replication on = new Replication(protocol, 3, 2, w, "WRITTEN", Replication.ONE_PROCESS);
    return row("async", PROCESS_CRASH, Parameters.of(on.parameters()));
  }

  private static LossEvidence tested(int w, int crashes, String violation) {
    List<ReplicaLoss> stores =
        Stream.of(Failure.values())
            .map(it -> StoreRun.loss("async", 3, w, it, violation))
            .map(it -> it.with().runs(2).cuts(crashes).cutsLosing(0).build())
            .toList();
    return new LossEvidence(LOCAL, new ReplicaLosses(List.of(), stores), List.of());
  }

  private static String cells(LossEvidence evidence, ObservationBuilder row) {
    return String.join(", ", evidence.of(row.ok()).all().stream().map(RowLoss::label).toList());
  }

  @Test
  void shouldNotLendATestToAnotherQuorumProtocolOrBuild() {
    LossEvidence evidence = tested(2, 12, null);

    assertEquals("none, 4 MiB, none", cells(evidence, written("log", 2)));
    assertEquals(UNTESTED, cells(ALONE, written("log", 2)));
    assertEquals(UNTESTED, cells(evidence, written("log", 3)));
    assertEquals(UNTESTED, cells(evidence, written("abd", 2)));
    assertEquals(UNTESTED, cells(evidence, written("log", 2).arm("base")));
  }

  @Test
  void shouldNeedManyCrashesToConfirmButNotToRefute() {
    assertEquals(UNTESTED, cells(tested(2, 11, null), written("log", 2)));
    assertEquals("BROKEN, BROKEN, BROKEN", cells(tested(2, 2, "lost"), written("log", 2)));
    assertTrue(tested(2, 2, "lost").replicated().anyBroken());
  }

  @Test
  void shouldNotHideWhatElseALostMachineCosts() {
    IntFunction<RowLoss> lost = w -> tested(w, 30, null).of(written("log", w).ok()).machineLoss();

    assertEquals("unbounded", lost.apply(1).label());
    assertEquals("0 (loss)", tested(2, 30, null).of(written("log", 2).ok()).mayFail().label());
    assertEquals(LossEvidence.STOPS, lost.apply(3).caveat());
  }

  @Test
  void shouldNotConfirmFromOlderCutsWhatTheyDidNotTest() {
    ReplicaLoss.Log log = new ReplicaLoss.Log("async", 3, 2, "WRITTEN");
    ReplicaLosses old =
        new ReplicaLosses(
            List.of(
                new ReplicaLoss(
                    log,
                    false,
                    List.of(0),
                    Fate.AWAY,
                    40,
                    40,
                    0,
                    Spread.ZERO,
                    true,
                    true,
                    false,
                    null,
                    null),
                new ReplicaLoss(
                    log,
                    false,
                    List.of(0, 1, 2),
                    Fate.BACK,
                    40,
                    40,
                    9,
                    new Spread(0, 9, 9),
                    true,
                    false,
                    false,
                    null,
                    null)));

    assertEquals(
        "untested, untested, none",
        cells(new LossEvidence(LOCAL, old, List.of()), written("log", 2)));
  }

  @Test
  void shouldQuoteTheConfiguredLimitAndNoSimulatedAmount() {
    ObservationBuilder async = alone("async", PROCESS_CRASH);

    assertEquals("none, 20 ms/4 MiB, all", cells(ALONE, async));
    assertEquals(RowTests.TIME_UNTESTED, ALONE.of(async.ok()).powerLoss().caveat());
    assertEquals("none, unbounded, all", cells(ALONE, alone("mmap", PROCESS_CRASH)));
    assertEquals("all, all, all", cells(ALONE, alone("memory", NOTHING)));
    for (CrashRow row : CrashSamples.simulated().rows()) {
      CrashRow broken =
          CrashRow.of(
              CrashSamples.log("liar", POWER_LOSS), CrashClass.SIMULATED, "any", row.outcome());
      String said =
          LossLabels.lost(row) + LossLabels.found(row) + LossLabels.found(broken) + broken.reason();
      assertFalse(said.replace("11,870", "").matches(".*\\d.*"), said);
    }
  }

  @Test
  void shouldNotTrustATestOverTheMeasuredDisk() {
    Function<String, LossEvidence> droppedOn =
        node ->
            new LossEvidence(
                LOCAL,
                ReplicaLosses.NONE,
                List.of(
                    new Finding(
                        DurableSyncs.REACH,
                        Finding.Severity.WARNING,
                        "dropped",
                        "tmpfs",
                        "move",
                        node,
                        null)));
    ObservationBuilder group = alone("group", POWER_LOSS);

    assertEquals("none, unbounded, all", cells(droppedOn.apply(null), group));
    assertEquals("none, none, all", cells(droppedOn.apply("follower"), group));
    assertEquals(
        "none, BROKEN, all", cells(ALONE, group.metric(Metric.DEVICE_SYNCS_PER_COMMIT, 0)));
  }

  @Test
  void shouldNotConfirmCallbacksOfAThirdPartyLogFromAReleasedTest() {
    ObservationBuilder callbacks =
        Samples.observation(Samples.group(), 0).cost(Samples.cost(1000, 1));
    Parameters adapted = Parameters.of(Map.of(CrashedLog.RIVAL, true));

    assertEquals("none, none, all", cells(ALONE, callbacks));
    assertEquals("none, none, all", cells(ALONE, alone("group", POWER_LOSS).knobs(adapted)));
    assertEquals("untested, untested, all", cells(ALONE, callbacks.knobs(adapted)));
  }

  @Test
  void shouldNotCountAMachineWhoseFailureLosesPutsOrStopsTheLog() {
    assertEquals(
        List.of("0 (loss)", "0 (loss)", "1", "0 (stop)", "1", "2", "0 (loss)", "1"),
        List.of(
            mayFail("group", 1, 1, null),
            mayFail("group", 3, 1, null),
            mayFail("group", 3, 2, 1),
            mayFail("group", 3, 3, null),
            mayFail("group", 4, 2, 1),
            mayFail("group", 5, 3, 2),
            mayFail("async", 5, 3, null),
            mayFail("async", 4, 3, 1)));
  }

  @Test
  void shouldNotCountMoreMachinesThanAnOlderRunTested() {
    assertEquals("1", mayFail("group", 5, 3, null));
    assertEquals("untested", mayFail("async", 4, 3, null));
  }

  /** Takes null if only the leader stayed away. */
  private static ReplicaLoss ofMachines(ReplicaLoss row, Integer tested) {
    return tested == null || tested == 0
        ? row.withFailing(List.of(0)).withFate(Fate.AWAY)
        : row.withFailing(IntStream.range(0, tested).boxed().toList()).withFate(Fate.AWAY_OR_BACK);
  }

  private static String mayFail(String variant, int n, int w, Integer tested) {
    List<ReplicaLoss> stores =
        Stream.of(Failure.values())
            .map(it -> StoreRun.loss(variant, n, w, it, null))
            .map(it -> it.with().bounded(false).cuts(24).cutsLosing(0).build())
            .map(it -> it.failure() == Failure.MACHINE ? ofMachines(it, tested) : it)
            .toList();
    return new LossEvidence(LOCAL, new ReplicaLosses(List.of(), stores), List.of())
        .of(StoreRun.window(StoreRun.point(variant, n, w, 64), 0, 100).ok())
        .mayFail()
        .label();
  }

  @Test
  void shouldNotSayNoneForAKnownFlawUnderTheCoreStore() {
    CrashedLog log = CrashSamples.log("mine", POWER_LOSS);
    CrashResult result =
        CrashSamples.result(
            CrashRow.of(log, CrashClass.KILL, "ext4", CrashSamples.nothingLost(5)),
            CrashRow.of(log, CrashClass.POWER, "ext4", CrashSamples.lost(1, 1))
                .withKnownFlaws(List.of("power:torn-tail")));
    ObservationBuilder row =
        Samples.observation(
                new Point(
                    "store-put",
                    "mine",
                    POWER_LOSS,
                    1,
                    ThreadKind.PLATFORM,
                    1024,
                    Parameters.none()),
                0)
            .cost(Samples.cost(1000, 1))
            .knobs(
                Parameters.of(
                    Map.of(CrashedLog.CODE_VERSION, CrashSamples.CODE, CrashedLog.GROWS, true)));
    Function<Set<String>, String> accepting =
        flaws ->
            cells(
                new LossEvidence(
                    new Losses(
                        new CrashArchive(List.of(result), List.of()).accepting(flaws).results()),
                    ReplicaLosses.NONE,
                    List.of()),
                row);
    assertEquals("untested, untested, all", cells(LossEvidence.NONE, row));
    assertEquals("none, flawed, all", accepting.apply(Set.of("power:torn-tail")));
    assertEquals("none, BROKEN, all", accepting.apply(Set.of()));
  }
}

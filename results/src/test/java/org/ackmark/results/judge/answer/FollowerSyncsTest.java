package org.ackmark.results.judge.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.crash.Spread;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.show.report.RunSections;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a setting is recommended only if syncs are durable on every host. */
class FollowerSyncsTest {
  private static final Finding DURABLE = Samples.durableSyncs();
  private static final Finding DROPPED =
      new Finding("D14", Severity.WARNING, "syncs end early", "nobarrier", "mount it again");
  private static final String TAKE = ", use group on 2 of 3 replicas (synced)";

  @Test
  void shouldRecommendASettingIfAllHostsSync() {
    String said = said(DURABLE.on("cyrene"));
    assertTrue(said.contains(TAKE), said);
  }

  @Test
  void shouldRecommendNothingIfAFollowerDropsSyncs() {
    String said = said(Finding.notExamined("delphi", "no answer", "repeat"), DROPPED.on("cyrene"));
    assertFalse(said.contains(TAKE) || said.contains("consider"), said);
    assertTrue(said.contains("no setting can guarantee that on these hosts"), said);
    assertTrue(said.contains("cyrene: syncs end early (nobarrier); mount it again"), said);
  }

  @Test
  void shouldNotJudgeWithoutEvidenceFromAFollower() {
    Finding unknown = new Finding("D14", Severity.OK, DURABLE.title() + ": unknown", "none", null);
    Finding hidden = new Finding("D40", Severity.WARNING, "syncs may be lost", "NFS", "move");
    for (String said :
        List.of(
            said(Finding.notExamined("cyrene", "no answer", "repeat")),
            said(unknown.on("cyrene")),
            said(DURABLE.on("cyrene"), hidden.on("cyrene")))) {
      assertFalse(said.contains(TAKE), said);
      assertTrue(said.matches(".*Not confirmed: [^;]*cyrene.*"), said);
    }
  }

  @Test
  void shouldNotTakeAFollowersSyncsForTheLeaders() {
    assertTrue(SyncDoubts.of(List.of(DURABLE.on("cyrene"))).unproven().isPresent());
  }

  @Test
  void shouldDoubtAStoredRunThatExaminedOnlyItsLeader(@TempDir Path folder) {
    RunDirectory run = RunDirectory.createAt(folder, Redactor.none());
    run.write(Samples.environment().with(Map.of("cyrene", Samples.environment())));
    run.writeFindings(List.of(DURABLE));
    String why = SyncDoubts.of(run).unproven().orElseThrow().reason();
    assertTrue(why.startsWith("cyrene: the host was not examined"), why);
    run.writeFindings(List.of(DURABLE, DURABLE.on("cyrene")));
    assertEquals(Optional.empty(), SyncDoubts.of(run).unproven());
  }

  /** Returns the answers for a leader and a first follower whose syncs are durable. */
  private static String said(Finding... others) {
    Replication quorum = new Replication("log", 3, 2, 2, "SYNCED", "hosts");
    Point point =
        Samples.point("group", Guarantee.POWER_LOSS, 64).with(Parameters.of(quorum.parameters()));
    return RunSections.of(
            Samples.run().ended(RunStatus.COMPLETE, null, Samples.START),
            IntStream.range(0, 5).mapToObj(block -> Samples.ok(point, block, 9_000, 500)).toList(),
            new LossEvidence(
                Losses.unknown(),
                new ReplicaLosses(
                    List.of(
                        kept(List.of(0), Fate.AWAY),
                        kept(List.of(0), Fate.BACK),
                        kept(List.of(0, 1, 2), Fate.BACK))),
                Stream.concat(Stream.of(DURABLE, DURABLE.on("byzantium")), Stream.of(others))
                    .toList()),
            PooledTails.NONE)
        .answers()
        .document(false)
        .render(TableStyle.plain())
        .replaceAll("\\s+", " ");
  }

  private static ReplicaLoss kept(List<Integer> failing, Fate fate) {
    ReplicaLoss.Log log = new ReplicaLoss.Log("group", 3, 2, "SYNCED");
    return new ReplicaLoss(
        log, false, failing, fate, 40, 40, 0, Spread.ZERO, true, true, false, null, null);
  }
}

package org.ackmark.results.judge.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashSamples;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.StoreRun;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.RunSections;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AnswersTest {
  private static final Map<String, Guarantee> LOGS =
      Map.of(
          "sync", Guarantee.POWER_LOSS,
          "group", Guarantee.POWER_LOSS,
          "async", Guarantee.PROCESS_CRASH,
          "mmap", Guarantee.PROCESS_CRASH,
          "memory", Guarantee.NOTHING);

  private final List<Observation> observations = new ArrayList<>();

  @Test
  void shouldNameTheFastestLogOfEachPromise() {
    blocks("sync", 1, 4_866, 4_900);
    blocks("group", 1, 3_590, 3_600);
    blocks("sync", 64, 3_899, 3_900);
    blocks("group", 64, 192_046, 192_100);
    blocks("async", 64, 529_249, 530_000);
    blocks("memory", 64, 3_752_249, 3_800_000);
    assertEquals(
        List.of(
            "To survive a power loss, consider group: 49× the throughput of sync (only 2"
                + " measurements).",
            "If a power loss may cost the last 20 ms of writes, consider async: 2.8× the throughput"
                + " of group (only 2 measurements)."),
        answers().all().stream().map(Answer::line).toList());
    assertEquals("sync", answers().all().getFirst().picks().getLast().variant(), "with one writer");
    assertTrue(text().contains("Not confirmed: data loss is untested"), text());
  }

  @Test
  void shouldNotRecommendALogThatSkipsSyncsUnderAnotherLoad() {
    blocks("group", 64, 100_000, 100_000);
    assertTrue(text().contains("group:\n    100,000"));
    observations.add(
        Samples.observation(Samples.point("group", Guarantee.POWER_LOSS, 1), 0)
            .metric(Metric.DEVICE_SYNCS_PER_COMMIT, 0)
            .failed("no syncs"));
    assertEquals("Failed: the guarantee of group does not hold.\n\n", text());
  }

  @Test
  void shouldNotTellApartLogsThatEachWinABlock() {
    blocks("sync", 1, 4_000, 6_000);
    blocks("group", 1, 4_500, 4_700);
    assertTrue(text().contains("Too few measurements to tell sync from group (0.94×"), text());
  }

  @Test
  void shouldCallADifferenceInsignificantOnlyIfItHasAnInterval() {
    blocks("sync", 1, 4_000, 6_000, 5_000);
    blocks("group", 1, 4_500, 4_700, 4_600);
    assertTrue(text().contains("No significant difference between sync and group"), text());
  }

  @Test
  void shouldNotOfferOneCopyAsTheEqualOfThree() {
    String text =
        new StoreRun().add("group", 1, 1, 9_000, 11_000).add("group", 3, 2, 9_500, 9_600).text();
    assertTrue(text.contains("a machine failure, use group on 2 of 3 replicas"), text);
    assertFalse(text.contains("replicas is faster than unreplicated"), text);
  }

  @Test
  void shouldAdviseNoWeakerPromiseWhereItGainsNothing() {
    blocks("group", 64, 90_000, 110_000);
    blocks("async", 64, 100_000, 104_000);
    assertEquals("group", answers().all().getLast().picks().getFirst().variant());
  }

  @Test
  void shouldSayThatOneBlockProvesLittle() {
    blocks("group", 64, 90_000);
    assertTrue(text().contains("Each log was measured only once"), text());
  }

  @Test
  void shouldAnswerNothingFromDisturbedResults() {
    observations.add(observation("group", 64, 0, 90_000, Status.DISTURBED));
    assertTrue(answers().all().isEmpty());
    assertTrue(text().contains("Inconclusive: none of these results is reliable."), text());
  }

  @Test
  void shouldNameWhatIsLeftOut() {
    blocks("sync", 64, 4_000, 4_100);
    observations.add(observation("group", 64, 0, 90_000, Status.OK));
    observations.add(observation("group", 64, 1, 90_000, Status.FAILED));
    assertEquals("sync", answers().all().getFirst().picks().getFirst().variant());
    assertTrue(text().contains("Left out: the disturbed or failed rows of group."), text());
  }

  /** Whatever data is missing, a recommended log keeps its promise, is valid and is the fastest. */
  @Test
  @Tag("deep")
  void shouldNeverGiveAnAnswerThatItsOwnDataRefute() {
    int picks = 0;
    for (int seed = 0; seed < 300; seed++) {
      observations.clear();
      scatter(new Random(seed));
      for (Answer answer : answers().all()) {
        for (Answer.Pick pick : answer.picks()) {
          check(answer.need(), pick, seed);
          picks++;
        }
      }
    }
    assertTrue(picks > 500, "picks=" + picks);
  }

  private void scatter(Random random) {
    for (String log : LOGS.keySet().stream().sorted().toList()) {
      for (int writers : new int[] {1, 64}) {
        long rate = 1L + random.nextInt(100_000);
        int blocks = random.nextInt(4);
        for (int block = 0; block < blocks; block++) {
          Status status = List.of(Status.values()).get(Math.max(0, random.nextInt(9) - 4));
          long now = Math.max(1, Math.round(rate * (0.9 + 0.2 * random.nextDouble())));
          observations.add(observation(log, writers, block, now, status));
        }
      }
    }
  }

  private void check(String need, Answer.Pick pick, int seed) {
    String where = "seed=" + seed + " " + need + " " + pick;
    int writers = pick.performance().contains("with 64 ") ? 64 : 1;
    List<Observation> own = of(pick.variant(), writers);
    assertTrue(strength(pick.variant()) >= strengthOf(need), where);
    assertTrue(own.stream().noneMatch(o -> o.status() == Status.FAILED), where);
    assertTrue(own.stream().anyMatch(o -> o.status() == Status.OK), where);
    for (String rival : LOGS.keySet()) {
      List<Observation> others = of(rival, writers);
      boolean counts =
          strength(rival) >= strengthOf(need)
              && others.stream().noneMatch(o -> o.status() == Status.FAILED)
              && others.stream().anyMatch(o -> o.status() == Status.OK);
      if (counts) {
        double least = valid(others).stream().min(Comparator.naturalOrder()).orElseThrow();
        double greatest = valid(own).stream().max(Comparator.naturalOrder()).orElseThrow();
        assertFalse(
            least > 1.2 * greatest && !pick.notToldApart().contains(rival),
            where + " is beaten by " + rival);
      }
    }
  }

  private static int strengthOf(String need) {
    return need.equals("To survive a power loss") ? 3 : need.contains("20 ms") ? 2 : 1;
  }

  @Test
  void shouldRecommendNoDurableLogWhereSyncsDoNotReachTheDevice() {
    blocks("group", 8, 1_000, 1_000);
    Finding unknown = new Finding("D40", Severity.WARNING, "syncs may be lost", "NFS", "move");
    Finding ignored = new Finding("D14", Severity.WARNING, "syncs end early", "0 of 1", "mount");
    blocks("mmap", 8, 9_000, 9_000);
    Losses losses = new Losses(List.of(CrashSamples.simulated()));
    assertEquals("consider", answers(losses, unknown).all().getFirst().verb());
    Answers answers = answers(losses, ignored);
    assertEquals(List.of(), answers.all().getFirst().picks());
    assertEquals("use", answers.all().getLast().verb(), "a process crash needs no sync");
    assertTrue(answers.notes().getFirst().endsWith("here: syncs end early (0 of 1); mount."));
  }

  @Test
  void shouldSayTakeOnlyAfterAJudgedCrashTestOfThatKind() {
    blocks("group", 8, 1_000, 1_000);
    CrashedLog log = CrashSamples.log("group", Guarantee.POWER_LOSS);
    CrashRow enough = CrashRow.of(log, CrashClass.POWER, "ext4", CrashSamples.nothingLost(60));
    assertEquals("use", verb(enough));
    assertEquals("consider", verb(enough.notJudged("a control failed")));
    assertEquals("consider", verb(CrashRow.skipped(log, CrashClass.POWER, "ext4", "no root")));
    assertEquals("consider", verb(CrashRow.of(log, CrashClass.KILL, "ext4", enough.outcome())));
    assertEquals(
        "consider", verb(CrashRow.of(log, CrashClass.POWER, "ext4", CrashSamples.nothingLost(1))));
  }

  private String verb(CrashRow row) {
    return answers(new Losses(List.of(CrashSamples.result(row)))).all().getFirst().verb();
  }

  @Test
  void shouldNotSayTakeForATimeLimitThatWasNotTested() {
    blocks("async", 8, 1_000, 1_000);
    assertEquals(
        "consider", answers(new Losses(List.of(CrashSamples.simulated()))).all().getFirst().verb());
    assertEquals(
        "use",
        verb(
            CrashRow.of(CrashSamples.async(), CrashClass.POWER, "ext4", CrashSamples.lost(9, 18))));
  }

  @Test
  void shouldNotSayTakeBeforeTheRunHasFinished() {
    blocks("group", 8, 1_000, 1_000);
    Losses losses = new Losses(List.of(CrashSamples.simulated()));
    Answers early =
        RunSections.of(
                Samples.run(),
                observations,
                new LossEvidence(losses, ReplicaLosses.NONE, List.of(Samples.durableSyncs())),
                PooledTails.NONE)
            .answers();
    assertEquals("consider", early.all().getFirst().verb());
    assertEquals("use", answers(losses).all().getFirst().verb());
  }

  private static int strength(String log) {
    return switch (log) {
      case "sync", "group" -> 3;
      case "async" -> 2;
      case "mmap" -> 1;
      default -> 0;
    };
  }

  private static List<Double> valid(List<Observation> all) {
    return all.stream()
        .filter(o -> o.status() == Status.OK)
        .map(o -> o.cost().commitsPerSecond())
        .toList();
  }

  private List<Observation> of(String log, int writers) {
    return observations.stream()
        .filter(o -> o.point().variant().equals(log) && o.point().writers() == writers)
        .toList();
  }

  private void blocks(String log, int writers, long... rates) {
    for (int block = 0; block < rates.length; block++) {
      observations.add(observation(log, writers, block, rates[block], Status.OK));
    }
  }

  private static Observation observation(
      String log, int writers, int block, long perSecond, Status status) {
    var builder = Samples.observation(Samples.point(log, LOGS.get(log), writers), block);
    builder.knobs(Samples.knobs(log));
    if (status == Status.SKIPPED) {
      return builder.skipped("not here");
    }

    builder.cost(Samples.cost(perSecond, 1));
    builder.latency(new Latency(400_000L, 800_000L, null, 9_000_000L, "too few"));
    return switch (status) {
      case OK -> builder.ok();
      case DISTURBED -> builder.disturbed("the disk moved");
      case MISSED -> builder.missed("too slow");
      default -> builder.failed("EIO");
    };
  }

  private Answers answers() {
    return answers(Losses.unknown());
  }

  private Answers answers(Losses losses) {
    return answers(losses, Samples.durableSyncs());
  }

  private Answers answers(Losses losses, Finding finding) {
    Run ended = Samples.run().ended(RunStatus.COMPLETE, null, Samples.START);
    return RunSections.of(
            ended,
            observations,
            new LossEvidence(losses, ReplicaLosses.NONE, List.of(finding)),
            PooledTails.NONE)
        .answers();
  }

  private String text() {
    return answers(Losses.unknown()).document(false).render(TableStyle.plain());
  }
}

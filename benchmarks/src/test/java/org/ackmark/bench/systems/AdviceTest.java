package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.systems.MeasuredVariant.Load;
import org.ackmark.results.Latency;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.crash.CrashOutcome;
import org.ackmark.results.systems.DocumentedLoss;
import org.ackmark.results.systems.MeasuredSetting;
import org.ackmark.results.systems.RunLoss;
import org.ackmark.results.systems.SettingLoss;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.verdict.Gap;
import org.junit.jupiter.api.Test;

class AdviceTest {
  private static final Systems SYSTEMS = Systems.embedded();

  @Test
  void shouldTakeWhatLosesNoMoreThanIsAllowed() {
    assertEquals(Optional.of("synchronous_commit = on"), taken("postgres", "lose nothing"));
    assertEquals(
        Optional.of("appendonly = yes, appendfsync = always"), taken("redis", "lose nothing"));
    assertEquals(
        Optional.of("appendonly = yes, appendfsync = everysec"), taken("redis", "p99<1ms,lose 2s"));
  }

  /** That setting may damage a cluster beyond repair, which no loss bound allows. */
  @Test
  void shouldNeverAdviseASettingThatRisksCorruption() {
    Advice advice = advice("postgres", "lose 1h,survive process");
    assertTrue(
        advice.judged().stream().noneMatch(each -> each.setting().title().equals("fsync = off")));
    assertTrue(advice.judged().size() > 5, "too few settings for this test");
  }

  @Test
  void shouldNotCallASettingFastEnoughThatWasNotMeasured() {
    assertEquals(Outcome.INCONCLUSIVE, advice("kafka", "p99<1s,lose nothing").outcome());
    assertEquals(Outcome.NOT_MET, advice("etcd", "p99<1ms,lose nothing").outcome());
    assertEquals(Outcome.MET, advice("etcd", "p99<3ms,lose nothing").outcome());
  }

  @Test
  void shouldAskForANewRunIfTheStoredOneHasNoP95() {
    Advice older = advice("etcd", "p95<1s,lose nothing");
    assertEquals(Outcome.INCONCLUSIVE, older.outcome());
    String text = new ExplainText().advice(older).render(TableStyle.plain());
    assertTrue(text.contains("p95 not measured") && text.contains("variants=group"), text);

    Latency latency = new Latency(1_000L, 2_000L, 3_000L, 4_000L, 5_000L, 6_000L, null);
    MeasuredVariant group =
        new MeasuredVariant("group", "run", List.of(new Load(1, 500, latency)), null, null);
    Advice newer =
        Advice.of(
            older.system(),
            Requirement.parse("p95<4us,lose nothing"),
            Map.of("group", group),
            List.of());
    assertEquals(Outcome.MET, newer.outcome());
    text = new ExplainText().advice(newer).render(TableStyle.plain());
    assertTrue(text.contains("p95 3.00 µs") && !text.contains("variants=group"), text);
  }

  /** MySQL waits for two syncs, but the measured variant for one. */
  @Test
  void shouldCountEverySyncThatACommitWaitsFor() {
    assertEquals(
        Optional.of("skip-log-bin = on, innodb_flush_log_at_trx_commit = 1"),
        taken("mysql", "p99<3ms,lose nothing"));
  }

  /** Redis then waits for the next sync, which the nearest variant does not. */
  @Test
  void shouldNotTakeTheCostOfAWriteThatWaitsForLess() {
    Outcome waits =
        advice("redis", "p99<1ms,lose nothing").judged().stream()
            .filter(each -> each.setting().title().contains("WAITAOF"))
            .findFirst()
            .orElseThrow()
            .outcome();
    assertEquals(Outcome.INCONCLUSIVE, waits);
  }

  @Test
  void shouldEndWithTheLinesToWrite() {
    String text =
        new ExplainText().advice(advice("redis", "lose nothing")).render(TableStyle.plain());
    assertTrue(text.endsWith("redis.conf:\n    appendonly yes\n    appendfsync always\n"), text);
  }

  @Test
  void shouldNotTrustTimesWhoseSyncsReachedNoDevice() {
    MeasuredVariant fast =
        new MeasuredVariant(
            "group",
            "run",
            measured("group", 2_000).loads(),
            null,
            new Gap("syncs end early", "mount it"));
    Advice advice =
        Advice.of(
            SYSTEMS.named("etcd").orElseThrow(),
            Requirement.parse("100/s,lose nothing"),
            Map.of("group", fast),
            List.of());
    assertEquals(Outcome.INCONCLUSIVE, advice.outcome());
    assertTrue(
        new ExplainText()
            .advice(advice)
            .render(TableStyle.plain())
            .contains("syncs end early; mount it"));
    assertEquals(Outcome.MET, advice("etcd", "100/s,lose nothing").outcome());
  }

  @Test
  void shouldNotAdviseASettingThatLostCommitsInACrashTest() {
    assertEquals(
        Outcome.INCONCLUSIVE,
        after(
            new RunLoss(
                Instant.EPOCH, 30, 1, 0, 0L, 0L, 0L, 1, 0, false, CrashOutcome.METHOD_VERSION)));
    RunLoss onlyTorn =
        new RunLoss(Instant.EPOCH, 30, 0, 1, 0L, 0L, 1L, 0, 0, false, CrashOutcome.METHOD_VERSION);
    assertEquals(Outcome.MET, after(onlyTorn));
  }

  private static Outcome after(RunLoss run) {
    String title = taken("etcd", "lose nothing").orElseThrow();
    DocumentedLoss nothing =
        SettingList.embedded().stream()
            .filter(each -> each.title().equals("Ackmark variant = group"))
            .findFirst()
            .orElseThrow()
            .documented();
    SettingLoss loss =
        new SettingLoss(
            "etcd",
            title,
            "ext4",
            nothing,
            "3",
            "Linux",
            "1",
            "crash",
            List.of(),
            List.of(run),
            List.of(),
            null,
            null);
    return Advice.of(
            SYSTEMS.named("etcd").orElseThrow(),
            Requirement.parse("lose nothing"),
            Map.of(),
            List.of(new MeasuredSetting("etcd", title, List.of(), List.of(loss))))
        .outcome();
  }

  private static Optional<String> taken(String system, String requirement) {
    return advice(system, requirement).taken().map(DurabilitySetting::title);
  }

  private static Advice advice(String system, String requirement) {
    return Advice.of(
        SYSTEMS.named(system).orElseThrow(),
        Requirement.parse(requirement),
        Map.of("group", measured("group", 2_000_000), "async", measured("async", 20_000)),
        List.of());
  }

  private static MeasuredVariant measured(String variant, long p99Ns) {
    Latency latency = new Latency(p99Ns / 2, p99Ns, p99Ns, p99Ns, null);
    return new MeasuredVariant(
        variant, "run", List.of(new Load(1, 1e9 / p99Ns, latency)), null, null);
  }
}

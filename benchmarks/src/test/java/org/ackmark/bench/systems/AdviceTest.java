package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.systems.DocumentedLoss;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.systems.RunLoss;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviceTest {
  private static final Systems SYSTEMS = Systems.embedded();
  private static final String ALWAYS = "appendonly = yes, appendfsync = always";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgres | lose nothing | synchronous_commit = on
          redis | lose nothing | appendonly = yes, appendfsync = always
          redis | lose 2s | appendonly = yes, appendfsync = always
          mongodb | lose nothing | w = 1, j = true
          """)
  void shouldTakeWhatLosesNoMoreThanIsAllowed(String system, String loss, String title) {
    Advice advice = advice(system, loss);
    assertEquals(Optional.of(title), advice.taken().map(DurabilitySetting::title));
    assertEquals(Outcome.MET, advice.outcome());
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
  void shouldNeverSayThatASystemIsFastEnough() {
    for (StorageSystem system : SYSTEMS.all()) {
      assertNotEquals(Outcome.MET, advice(system.name(), "1/s,lose 1h").outcome());
      assertNotEquals(Outcome.MET, advice(system.name(), "p99<1h,lose 1h").outcome());
    }
    String text = text(advice("postgres", "1/s,lose nothing"));
    assertTrue(text.startsWith("Inconclusive") && text.contains("postgresql --cost"), text);
  }

  @Test
  void shouldWarnInsteadOfPrintingLinesThatEmptyAServer() {
    String text = text(advice("redis", "lose nothing")).replaceAll("\\s+", " ");
    assertTrue(text.contains("CONFIG SET appendonly yes") && text.contains("https://"), text);
    for (StorageSystem system : SYSTEMS.all()) {
      assertTrue(system.see().startsWith("https://"), system.name());
      system.settings().forEach(each -> assertEquals(List.of(), each.lines(), each.title()));
    }
  }

  @Test
  void shouldNotLetAnUntestedSettingWinOverOneThatFailedItsTest() {
    Advice refuted = after(run(1, 0, 0));
    assertEquals(Outcome.INCONCLUSIVE, refuted.outcome());
    assertEquals(Optional.empty(), refuted.taken());
    assertTrue(refuted.judged().size() > 1, "it has no rival");
  }

  @Test
  void shouldNotTakeATornWriteOrARepairForALoss() {
    for (RunLoss run : List.of(run(0, 1, 0), run(0, 0, 1))) {
      assertEquals(Optional.of(ALWAYS), after(run).taken().map(DurabilitySetting::title));
    }
  }

  private static RunLoss run(long lost, long refused, long torn) {
    return new RunLoss(
        Instant.EPOCH,
        30,
        lost,
        refused + torn,
        refused,
        0L,
        torn,
        lost,
        0,
        false,
        CrashOutcome.METHOD_VERSION);
  }

  private static Advice after(RunLoss run) {
    SettingLoss loss =
        new SettingLoss(
            "Redis",
            ALWAYS,
            "ext4",
            new DocumentedLoss("none", 0L, null, false, "manual"),
            "7",
            "Linux",
            "1",
            "crash",
            List.of(),
            List.of(run),
            List.of(),
            null,
            null,
            null);
    return Advice.of(
        SYSTEMS.named("redis").orElseThrow(),
        Requirement.parse("lose nothing"),
        List.of(new MeasuredSetting("Redis", ALWAYS, List.of(), List.of(loss), List.of())));
  }

  private static String text(Advice advice) {
    return new ExplainText(false).advice(advice, List.of()).render(TableStyle.plain());
  }

  private static Advice advice(String system, String requirement) {
    return Advice.of(
        SYSTEMS.named(system).orElseThrow(), Requirement.parse(requirement), List.of());
  }
}

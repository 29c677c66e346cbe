package org.ackmark.results.show.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.judge.systems.RunLoss;
import org.ackmark.results.judge.systems.SettingCost;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.results.judge.systems.Setup;
import org.ackmark.results.judge.systems.SystemsSamples;
import org.ackmark.results.model.Latency;
import org.ackmark.results.text.Markdown;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

class SystemsTableTest {
  private static final TableStyle NARROW = TableStyle.plain().withWidth(80);

  private static List<MeasuredSetting> measured(SettingLoss... losses) {
    return new MeasuredSystems(List.of(losses), List.of(), List.of(), Map.of()).settings(List.of());
  }

  private static String line(String text, String begin) {
    return text.lines().filter(line -> line.startsWith(begin)).findFirst().orElse(text);
  }

  @Test
  void shouldShowWhatIsMeasuredInEightyColumns() {
    String text =
        SystemsTable.document(
                measured(
                    SystemsSamples.without("journal_mode = DELETE, synchronous = FULL", 30),
                    SystemsSamples.without("journal_mode = WAL, synchronous = FULL", 3)))
            .render(NARROW);
    assertTrue(text.contains("Ledger 2.1 (journal_mode, synchronous)"), text);
    assertTrue(line(text, "  DELETE, FULL").matches(".* none +none"), text);
    assertTrue(line(text, "  WAL, FULL").matches(".* none +none\\*"), text);
    assertEquals(List.of(), text.lines().filter(line -> line.length() > 80).toList());
  }

  @Test
  void shouldMarkALossThatTheDocumentationRulesOut() {
    SettingLoss loss =
        SystemsSamples.loss(
            "flush = always", SystemsSamples.NOTHING, List.of(SystemsSamples.run(1, 0)));
    String text = SystemsTable.document(measured(loss)).render(NARROW);
    assertTrue(line(text, "x always").matches(".* none +1 commit\\*"), text);
    assertTrue(text.contains("ackmark crash --exec './ledger'"), text);
  }

  @Test
  void shouldNotMarkWhatWasNeverPromised() {
    RunLoss torn = new RunLoss(Instant.EPOCH, 11, 0, 1, 0L, 0L, 1L, 0, 0, false, 3);
    RunLoss refused = new RunLoss(Instant.EPOCH, 11, 0, 1, 1L, 0L, 0L, 0, 0, false, 3);
    SettingLoss losing =
        SystemsSamples.loss("a = c", SystemsSamples.NOTHING, List.of(SystemsSamples.run(1, 0)));
    String text =
        SystemsTable.brief(
                measured(
                    SystemsSamples.loss("a = a", SystemsSamples.NOTHING, List.of(torn)),
                    SystemsSamples.loss("a = b", SystemsSamples.NOTHING, List.of(refused)),
                    losing.withFault(CrashClass.EIO)))
            .render(NARROW);
    assertTrue(text.contains("torn*") && text.contains("no start*"), text);
    assertTrue(text.contains("1 commit*"), text);
    assertFalse(text.contains("should lose") || text.contains("\nx "), text);
  }

  @Test
  void shouldSayWhichResultsAreFromAnotherMachine() {
    SettingLoss own = SystemsSamples.without("a = b", 3);
    assertFalse(SystemsTable.brief(measured(own)).render(NARROW).contains("another machine"));
    List<MeasuredSetting> bundled = measured(own.withBundled(true));
    String sentence = "Measured on another machine: the losses of Ledger.";
    assertTrue(SystemsTable.brief(bundled).render(NARROW).contains(sentence));
    assertTrue(
        SystemsTable.losses(Map.of("ledger", bundled.getFirst()))
            .render(NARROW)
            .contains(sentence));
    assertTrue(bundled.getFirst().lossSentence().contains("another machine"));
  }

  @Test
  void shouldWriteMarkdownWithTheNumberOfRuns() {
    String text =
        Markdown.render(SystemsTable.page(measured(SystemsSamples.without("flush = always", 3))));
    assertTrue(text.contains("| none (3 runs) |"), text);
  }

  private static List<MeasuredSetting> withCost(Setup ofCost) {
    SettingCost cost =
        new SettingCost(
            "Ledger",
            "a = b",
            "ext4",
            "2.1",
            "ackmark run",
            Instant.EPOCH,
            1,
            5_000,
            new Latency(1L, 2L, 3L, 4L, null),
            ofCost,
            "1 KiB over a socket",
            null,
            null,
            null);
    return new MeasuredSystems(
            List.of(SystemsSamples.without("a = b", 30)), List.of(), List.of(cost), Map.of())
        .settings(List.of());
  }

  @Test
  void shouldSayHowARowWasRun() {
    List<MeasuredSetting> rows = withCost(SystemsSamples.SETUP);
    String how =
        "A commit: 1 KiB over a socket. Other settings: pages = 20. Added by Ackmark: groups.";
    String text = SystemsTable.document(rows).render(NARROW);
    assertTrue(text.replaceAll("\\s+", " ").contains("Ledger. " + how), text);
    assertTrue(Markdown.render(SystemsTable.page(rows)).contains("| " + how + " |"));
    assertFalse(text.contains("?"), text);
  }

  @Test
  void shouldNotMixOlderResultsIntoARowSilently() {
    String text = SystemsTable.document(withCost(null)).render(NARROW);
    assertTrue(line(text, "? b").contains("5,000"), text);
    String how =
        "For commits/s: version 2.1. Its setup was not recorded. For ext4: version 2.1. Other";
    assertTrue(text.replaceAll("\\s+", " ").contains(how), text);
  }

  @Test
  void shouldNotLetALongSettingPushOutTheValues() {
    String setting =
        "journal-datasync = true, journal-sync-transactional = true, journal-sync-others = true";
    String text =
        SystemsTable.document(
                measured(SystemsSamples.without(setting, 30), SystemsSamples.without("a = b", 3)))
            .render(NARROW);
    assertTrue(text.matches("(?s).*journal-sync-others=true\\n +- +- +none +none\\n.*"), text);
    assertEquals(List.of(), text.lines().filter(line -> line.length() > 80).toList());
  }
}

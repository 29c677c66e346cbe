package org.ackmark.results.show.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.ackmark.results.judge.crash.CrashSamples;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Costs;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

public class ResultTableTest {
  @Test
  void shouldNotShowThatNothingIsLostWhereSyncsAreDropped() {
    for (boolean dropped : List.of(true, false)) {
      Finding finding =
          dropped
              ? new Finding("D14", Finding.Severity.WARNING, "syncs end early", "0 of 1", "mount")
              : Samples.durableSyncs();
      LossEvidence evidence =
          new LossEvidence(
              new Losses(List.of(CrashSamples.simulated())), ReplicaLosses.NONE, List.of(finding));
      String shown =
          new ResultTable(Tradeoffs.of(quick(), evidence, PooledTails.NONE), true)
              .render(TableStyle.plain());
      assertEquals(dropped, shown.contains("drops syncs"), shown);
      assertEquals(!dropped, shown.lines().anyMatch(line -> line.endsWith(" none")), shown);
    }
  }

  @Test
  void shouldKeepEveryRowAndFailureButNoLegendWhenBrief() {
    List<Observation> some =
        quick().stream()
            .filter(o -> o.point().variant().matches("a?sync|group|memory|mmap-sync"))
            .toList();
    String text =
        """
        commit · records of 256 B · 2 blocks
                                                                    commits lost in
                                                             syncs/ process power
          log     commits/s  ratio      p50      p99   p99.9 commit crash   loss
          ── 1 writer ──────────────────────────────────────────────────────────────────
          sync        2,710     1×   360 µs   720 µs     n/a   1.00 none    none
          group       2,702   1.0×   361 µs   722 µs 1.08 ms   1.00 none    none
          async     398,000   150×  2.25 µs  4.50 µs 6.75 µs <0.001 none    20 ms/4 MiB*
          memory  9,100,000  3400×    95 ns   190 ns  285 ns      0 all     all
          ── 64 in flight ──────────────────────────────────────────────────────────────
          group     143,200     1×   431 µs   862 µs 1.29 ms  0.016 none    none
          async   1,020,000   7.1×  41.0 µs  82.0 µs  123 µs <0.001 none    20 ms/4 MiB*
        * the time limit was not tested: run sudo ackmark crash

        ! mmap-sync (power loss; writers 1) failed: no space left on the device after
            214 MiB of 256 MiB
        """;
    String shown =
        briefTable(some, new Losses(List.of(CrashSamples.simulated())))
            .render(TableStyle.plain().withWidth(80));
    assertEquals(text, shown);
  }

  @Test
  void shouldExplainARowThatWritesFarMoreThanItLogs() {
    String flagged = "mmap-group (writers 1) writes 570 KiB per commit to the device, 549 times";
    assertTrue(briefTable(570 << 10).contains(flagged), briefTable(570 << 10));
    assertFalse(briefTable(8 << 10).contains("device"), briefTable(8 << 10));
  }

  @Test
  void shouldNameTheLimitOfMostBlocksUnlessBrief() {
    Limit sync = new Limit(Limit.Cause.SYNC_TIME, "It took 5 ms.", "Share syncs.");
    Limit paused = new Limit(Limit.Cause.PAUSED_MACHINE, "It stood still.", null);
    List<Observation> blocks = new ArrayList<>();
    for (Limit limit : List.of(paused, sync, sync)) {
      blocks.add(
          Samples.observation(point("sync", Guarantee.POWER_LOSS, 1), blocks.size())
              .cost(Costs.of(200, 1_000_000_000, 200, 200, 200 * 1_064))
              .limit(limit)
              .ok());
    }
    String text = ResultTable.of(blocks).render(TableStyle.plain());
    assertTrue(
        text.contains(
            "bottleneck of sync (writers 1): the device's sync time. It took 5 ms. Share syncs."),
        text);
    assertFalse(
        briefTable(blocks, Losses.unknown()).render(TableStyle.plain()).contains("bottleneck"));
  }

  private static String briefTable(double deviceBytes) {
    Observation lone =
        Samples.observation(point("mmap-group", Guarantee.POWER_LOSS, 1), 0)
            .cost(
                Costs.withUsage(
                    Costs.of(600, 1_000_000_000, 600, 600, 600 * 1_064), deviceBytes, 9e4))
            .ok();
    return briefTable(List.of(lone), Losses.unknown()).render(TableStyle.plain());
  }

  @Test
  void shouldNotRankAWeakerGuaranteeAboveAStrongerOneHoweverFast() {
    String text = ResultTable.of(quick()).render(TableStyle.plain());
    assertTrue(text.indexOf("group") < text.indexOf("buffered"), text);
    assertTrue(text.indexOf("buffered") < text.indexOf("memory"), text);
  }

  @Test
  void shouldFitIntoAHundredColumnsWhateverStandsInIt() {
    for (TableStyle style : List.of(TableStyle.plain(), TableStyle.plain().ascii())) {
      for (List<Observation> observations : List.of(quick(), wide())) {
        ResultTable.of(observations)
            .render(style)
            .lines()
            .forEach(line -> assertTrue(line.length() <= 100, line));
      }
    }
  }

  @Test
  void shouldDropColumnsOnANarrowTerminalAndTruncateNoValue() {
    String text = ResultTable.of(quick()).render(TableStyle.plain().withWidth(70));
    assertTrue(text.contains("9,100,000") && text.contains("group-direct"), text);
    assertFalse(text.lines().limit(3).anyMatch(line -> line.contains("syncs/")), text);
    assertTrue(text.contains("0.016"), "a further table has what was dropped");
  }

  @Test
  @Tag("deep")
  void shouldFitEveryTerminal() {
    for (int width = 60; width <= 130; width++) {
      for (List<Observation> observations : List.of(quick(), wide())) {
        String text = ResultTable.of(observations).render(TableStyle.plain().withWidth(width));
        for (String line : text.lines().toList()) {
          assertTrue(line.length() <= width, width + ": " + line);
        }
      }
    }
  }

  @Test
  void shouldSayTheSameWithoutColour() {
    String colourful = ResultTable.of(quick()).render(new TableStyle(true, true, 100));
    assertTrue(colourful.contains("\u001b["), colourful);
    assertEquals(
        ResultTable.of(quick()).render(TableStyle.plain()),
        colourful.replaceAll("\u001b\\[\\d+m", "").replaceAll(" +\n", "\n"));
  }

  @Test
  void shouldReadTheSameInEveryLocale() {
    Locale before = Locale.getDefault();
    String here = ResultTable.of(quick()).render(TableStyle.plain());
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
      assertEquals(here, ResultTable.of(quick()).render(TableStyle.plain()));
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void shouldNeedNothingButAsciiIfSoAsked() {
    String text = ResultTable.of(quick()).render(TableStyle.plain().ascii());
    assertTrue(text.chars().allMatch(c -> c == '\n' || (c >= ' ' && c <= '~')), text);
  }

  @Test
  void shouldNotPassControlCharactersOfAFileToTheTerminal() {
    Observation hostile =
        Samples.observation(point("\u001b[31mred", Guarantee.POWER_LOSS, 1), 0)
            .failed("line\nbreak \u001b[2J");
    String text = ResultTable.of(List.of(hostile)).render(TableStyle.plain());
    assertFalse(text.contains("\u001b"), text);
    assertTrue(text.contains("line break"), text);
  }

  @Test
  void shouldMarkValuesWithoutAValidBlock() {
    Observation missed =
        Samples.observation(point("async", Guarantee.PROCESS_CRASH, 1), 0)
            .cost(Samples.cost(900, 0.01))
            .latency(Samples.latency(5_000))
            .missed("900 of 1,000 commits per second");
    String text = ResultTable.of(List.of(missed)).render(TableStyle.plain());
    assertTrue(text.contains("\n< async"), text);
    assertTrue(text.contains("missed in every block, shown anyway: 900 of 1,000"), text);
  }

  @Test
  void shouldKeepDifferentWorkInTablesOfItsOwn() {
    Point small = point("sync", Guarantee.POWER_LOSS, 1);
    Point big =
        new Point(
            "commit",
            "sync",
            Guarantee.POWER_LOSS,
            1,
            ThreadKind.PLATFORM,
            4096,
            Parameters.none());
    String text =
        ResultTable.of(List.of(Samples.ok(small, 0, 10, 5), Samples.ok(big, 0, 10, 5)))
            .render(TableStyle.plain());
    assertTrue(text.contains("records of 256 B"), text);
    assertTrue(text.contains("records of 4 KiB"), text);
  }

  @Test
  void shouldLeaveOutAColumnThatNothingWasMeasuredFor() {
    Observation plain = Samples.ok(point("sync", Guarantee.POWER_LOSS, 1), 0, 10, 5);
    assertFalse(ResultTable.of(List.of(plain)).render(TableStyle.plain()).contains("efficiency"));
  }

  @Test
  void shouldSayThatThereIsNothingInsteadOfAnEmptyTable() {
    assertEquals("No observations.\n", ResultTable.of(List.of()).render(TableStyle.plain()));
  }

  public static List<Observation> quick() {
    List<Observation> all = new ArrayList<>();
    for (int block = 0; block < 2; block++) {
      all.add(row("memory", Guarantee.NOTHING, 1, 9_100_000, 95, 0, null));
      all.add(row("buffered", Guarantee.PROCESS_CRASH, 1, 410_000, 2_100, 0, null));
      all.add(row("async", Guarantee.PROCESS_CRASH, 1, 398_000, 2_250, 0.0004, null));
      all.add(row("async", Guarantee.PROCESS_CRASH, 64, 1_020_000, 41_000, 0.0002, null));
      all.add(slow("sync", 1, 2_710, 360_000, 0.98));
      all.add(row("group", Guarantee.POWER_LOSS, 1, 2_702, 361_000, 1, 0.97));
      all.add(row("group-direct", Guarantee.POWER_LOSS, 64, 118_400, 512_000, 0.0171, 0.71));
      all.add(row("group", Guarantee.POWER_LOSS, 64, 143_200, 431_000, 0.0156, 0.86));
    }
    Point mapped = point("mmap-group", Guarantee.POWER_LOSS, 64);
    all.add(row("mmap-group", Guarantee.POWER_LOSS, 64, 88_000, 690_000, 0.02, 0.53));
    all.add(
        Samples.observation(mapped, 1)
            .cost(Samples.cost(12_000, 0.02))
            .latency(Samples.latency(5_000_000))
            .disturbed("the probe's p50 rose by 31 % between the blocks"));
    for (int writers : List.of(1, 64)) {
      all.add(
          Samples.observation(point("direct", Guarantee.POWER_LOSS, writers), 0)
              .skipped("O_DIRECT is refused by this file system (overlay)"));
    }
    all.add(
        Samples.observation(point("mmap-sync", Guarantee.POWER_LOSS, 1), 0)
            .failed("no space left on the device after 214 MiB of 256 MiB"));
    return all;
  }

  static List<Observation> wide() {
    Point point =
        new Point(
            "commit",
            "direct-unsynced",
            Guarantee.PROCESS_CRASH,
            256,
            ThreadKind.CALLBACKS,
            4096,
            Parameters.of(Map.of("replicas", 3, "writeQuorum", 2)));
    return List.of(
        Samples.observation(point, 0)
            .arm("candidate")
            .cost(new Cost(5L, 1_234_567.0, 1.0, 1.0, 1.0, 1.0, 1.0, 1.0, null, null))
            .latency(
                new Latency(123_400_000L, null, null, 999_000_000L, "500 values; p99 needs 1,000"))
            .ok());
  }

  private static Point point(String variant, Guarantee guarantee, int writers) {
    return Samples.point(variant, guarantee, writers);
  }

  private static Observation row(
      String variant,
      Guarantee guarantee,
      int writers,
      long rate,
      long p50Ns,
      double syncs,
      Double efficiency) {
    return Samples.observation(point(variant, guarantee, writers), 0)
        .cost(Costs.with(Samples.cost(rate, syncs), null, efficiency, null))
        .latency(Samples.latency(p50Ns))
        .ok();
  }

  private static Observation slow(
      String variant, int writers, long rate, long p50Ns, double efficiency) {
    return Samples.observation(point(variant, Guarantee.POWER_LOSS, writers), 0)
        .cost(Costs.with(Samples.cost(rate, 1), null, efficiency, null))
        .latency(new Latency(p50Ns, p50Ns * 2, null, p50Ns * 9, "5,420 values; p99.9 needs 10,000"))
        .ok();
  }

  private static ResultTable briefTable(List<Observation> observations, Losses losses) {
    LossEvidence evidence = new LossEvidence(losses, ReplicaLosses.NONE, List.of());
    return new ResultTable(Tradeoffs.of(observations, evidence, PooledTails.NONE), true);
  }
}

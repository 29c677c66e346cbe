package org.ackmark.results.show.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.CoverageText;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashSamples;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.crash.Spread;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Samples;
import org.ackmark.results.show.table.ResultTable;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

class LossTableTest {
  private static final CrashedLog SYNC = CrashSamples.log("sync", Guarantee.POWER_LOSS);
  private static final CrashedLog GROUP = CrashSamples.log("group", Guarantee.POWER_LOSS);
  private static final CrashedLog BUFFERED = CrashSamples.log("buffered", Guarantee.PROCESS_CRASH);

  @Test
  void shouldNotCallASlowRecoveryARefusedOne() {
    Spread none = Spread.ZERO;
    Spread recoveryNs = new Spread(1, 1, 30_000_000_000L);
    CrashOutcome slow =
        new CrashOutcome(
            4,
            40,
            40,
            none,
            0,
            none,
            none,
            none,
            none,
            0,
            0,
            0,
            3,
            3L,
            0L,
            recoveryNs,
            null,
            CrashOutcome.METHOD_VERSION,
            null);
    CrashRow row = CrashRow.of(GROUP, CrashClass.POWER, "ext4", slow);
    String text = LossTable.document(CrashSamples.result(row)).render(TableStyle.plain());
    assertTrue(text.matches("(?s).*not recovered\\n.* in 30.0 s\\n.*BROKEN +3 states\\n.*"), text);
    assertFalse(text.contains("failed recovery"), text);
  }

  @Test
  void shouldNotPassOverATornAppendThatNoCrashLeft() {
    String gap = "hide; " + LossTable.TORN_APPEND + ", since no crash left one";
    assertTrue(afterCovering("writing after a power loss").contains(gap));
    assertFalse(afterCovering(LossTable.TORN_APPEND).contains(gap));
  }

  private static String afterCovering(String phrase) {
    CrashRow row = CrashRow.of(GROUP, CrashClass.POWER, "ext4", CrashSamples.nothingLost(24));
    return LossTable.document(CrashSamples.result(row).withCovered(List.of(phrase)))
        .render(TableStyle.plain())
        .replaceAll("\\s+", " ");
  }

  @Test
  void shouldNotShowTheLengthOfARunAsItsLoss() {
    String text = afterRunsLostWhole(4);
    assertTrue(text.matches("(?s).*unbounded +all of run\\n.*  all of run  At least.*"), text);
    assertFalse(text.contains("150 ms"), text);
    assertTrue(afterRunsLostWhole(0).matches("(?s).*unbounded +150 ms\\n.*"));
  }

  private static String afterRunsLostWhole(int runs) {
    Spread some = new Spread(0, 1, 600);
    Spread ns = new Spread(0, 1, 150_000_000);
    CrashOutcome lost =
        new CrashOutcome(
            4,
            40,
            40,
            some,
            30,
            some,
            some,
            ns,
            ns,
            0,
            0,
            0,
            0,
            0L,
            0L,
            ns,
            runs,
            CrashOutcome.METHOD_VERSION,
            null);
    CrashRow row = CrashRow.of(BUFFERED, CrashClass.POWER, "ext4", lost);
    return LossTable.document(CrashSamples.result(row)).render(TableStyle.plain());
  }

  @Test
  void shouldMatchTheExpectedText() {
    String text =
        """
        x group, power lost on ext4: lost up to 3 acknowledged records, but guarantees no loss
          Found     record 4711 was acknowledged and is missing
          ackmark crash --replay crash/group-ext4-4711.replay

        acknowledged writes lost in a crash · 106,830 crash states
                                   kill      power   power
          variant   may lose       ext4       ext4     xfs
          ── must survive power loss ─────────────────────
          sync      none           none       none  n/a[1]
        x group     none           none     BROKEN       -
          ── must survive process crash ──────────────────
          async     20 ms/4 MiB    none    18.0 ms       -
          buffered  unbounded      none  unbounded       -
          ────────────────────────────────────────────────
          runs      each             60         24      24
          states    each         11,870     11,870  11,870

        [1] no control test shows that this device loses unflushed writes

        Control tests (cases with a known result):
        ✓ lying flush on ext4: lost 412 records

        Each cell is the worst of its crash states:
          none        Every acknowledged record survived, in at least 30 states from 2 runs.
          a time      The span from the oldest lost acknowledgement to the newest.
          unbounded   The loss has no limit: a longer run would have lost more.
          BROKEN      The log lost more than allowed, or did not recover correctly.
          runs        The recorded runs that the states come from. After n runs without loss, the chance of
                      loss per run is below 3/n, with 95 % confidence.
        """;
    assertEquals(text, LossTable.document(result()).render(TableStyle.plain()));
  }

  @Test
  void shouldBeginWithTheCauseAndKeepWhatIsUnprovedApart() {
    String text =
        """
        x app, kernel died on ext4: lost up to 1 acknowledged record, but guarantees no
          loss
          Found     record 4711 was acknowledged and is missing
          Cause     `ack 41` came before any sync of `wal/0.log`
          Dropped   512 bytes of `wal/0.log`
          Unproved  the folder `wal` was not synced after a rename
          ackmark crash --replay kernel.gz

        x app, power lost on ext4: lost up to 1 acknowledged record, but guarantees no
          loss; the cause is the same
          ackmark crash --replay power.gz

        """;
    String all =
        LossTable.document(CrashSamples.diagnosed("wal/0.log"))
            .render(TableStyle.plain().withWidth(80));
    assertEquals(text, all.substring(0, all.indexOf("acknowledged writes lost")));
  }

  @Test
  void shouldNotBuryABrokenPromiseUnderControlsUnlessOneFailed() {
    List<CrashRow> rows =
        List.of(CrashRow.of(SYNC, CrashClass.POWER, "ext4", CrashSamples.lost(3, 2)));
    for (boolean seen : List.of(true, false)) {
      CrashResult result =
          CrashSamples.result(
              Samples.START,
              rows,
              List.of(CrashSamples.lyingFlush("ext4", true), CrashSamples.lyingFlush("xfs", seen)));
      String text = LossTable.document(result).render(TableStyle.plain());
      assertEquals(seen, text.contains("All 2 control tests"), text);
      assertEquals(!seen, text.contains("lying flush on xfs"), text);
    }
  }

  @Test
  void shouldShowWhatCommitsCostBesideWhatWasLost() {
    CrashResult costing =
        CrashSamples.costing(
            CrashSamples.result(
                CrashRow.of(SYNC, CrashClass.POWER, "ext4", CrashSamples.nothingLost(24))),
            Samples.ok(Samples.point("sync", Guarantee.POWER_LOSS, 1), 0, 2_710, 360_000));
    String text =
        """
                                                 power
          variant  may lose  commits/s     p99    ext4
          ── must survive power loss ─────────────────
          sync     none          2,710  720 µs    none
          ────────────────────────────────────────────
          runs     each                             24
        """;
    String shown = LossTable.document(costing).render(TableStyle.plain());
    assertTrue(shown.contains(text), shown);
    assertTrue(shown.contains("  p99         The 99th percentile of commit latency"), shown);
  }

  @Test
  void shouldFitIntoAHundredColumnsHoweverManyFileSystemsWereTried() {
    List<CrashRow> rows = new ArrayList<>();
    for (CrashClass crashClass : CrashClass.values()) {
      for (String fileSystem : List.of("ext4", "xfs", "btrfs", "posix-worst")) {
        rows.add(CrashRow.of(BUFFERED, crashClass, fileSystem, CrashSamples.lost(900, 1_500)));
      }
    }
    CrashResult result = CrashSamples.result(rows.toArray(CrashRow[]::new));
    for (TableStyle style : List.of(TableStyle.plain(), TableStyle.plain().ascii())) {
      LossTable.document(result)
          .render(style)
          .lines()
          .forEach(line -> assertTrue(line.length() <= 100, line));
    }
  }

  @Test
  void shouldNeedNothingButAsciiIfSoAsked() {
    String text = LossTable.document(result()).render(TableStyle.plain().ascii());
    assertTrue(text.chars().allMatch(c -> c == '\n' || (c >= ' ' && c <= '~')), text);
  }

  @Test
  void shouldShowLossesBesideCostsAndStrikeOutWhatBreaksItsPromise() {
    String shown = costTable(result()).render(TableStyle.plain());
    for (String row :
        List.of(
            "  sync +2,710 .* none +none",
            "x group[ -]+none +BROKEN.",
            "  mmap .* untested. +untested.",
            "  buffered .* none +unbounded",
            "  memory .* all +all",
            ". power lost on ext4: lost up to 3 acknowledged records.*")) {
      assertTrue(shown.lines().anyMatch(line -> line.matches(row)), row + " in\n" + shown);
    }
  }

  /** The same log with the same values, except for one lost record. */
  @Test
  void shouldShowTheValuesOfALogThatKeepsItsPromise() {
    assertTrue(groupRow(CrashSamples.nothingLost(24)).contains("2,702"));
    assertFalse(groupRow(CrashSamples.lost(1, 0)).contains("2,702"));
  }

  private static String groupRow(CrashOutcome outcome) {
    CrashResult result = CrashSamples.result(CrashRow.of(GROUP, CrashClass.POWER, "ext4", outcome));
    return costTable(result)
        .render(TableStyle.plain())
        .lines()
        .filter(line -> line.substring(Math.min(2, line.length())).startsWith("group "))
        .findFirst()
        .orElseThrow();
  }

  private static List<Observation> costs() {
    return List.of(
        Samples.ok(Samples.point("sync", Guarantee.POWER_LOSS, 1), 0, 2_710, 360_000),
        Samples.ok(Samples.point("group", Guarantee.POWER_LOSS, 1), 0, 2_702, 361_000),
        Samples.ok(Samples.point("async", Guarantee.PROCESS_CRASH, 1), 0, 398_000, 2_250),
        Samples.ok(Samples.point("buffered", Guarantee.PROCESS_CRASH, 1), 0, 410_000, 2_100),
        Samples.ok(Samples.point("mmap", Guarantee.PROCESS_CRASH, 1), 0, 610_000, 900),
        Samples.ok(Samples.point("memory", Guarantee.NOTHING, 1), 0, 9_100_000, 95));
  }

  private static CrashResult result() {
    CrashedLog async = CrashSamples.async();
    return CrashSamples.result(
        CrashRow.of(SYNC, CrashClass.KILL, "ext4", CrashSamples.nothingLost(60)),
        CrashRow.of(SYNC, CrashClass.POWER, "ext4", CrashSamples.nothingLost(24)),
        CrashRow.of(SYNC, CrashClass.POWER, "xfs", CrashSamples.nothingLost(24)),
        CrashRow.of(GROUP, CrashClass.KILL, "ext4", CrashSamples.nothingLost(60)),
        CrashRow.of(GROUP, CrashClass.POWER, "ext4", CrashSamples.lost(3, 2)),
        CrashRow.of(async, CrashClass.KILL, "ext4", CrashSamples.nothingLost(60)),
        CrashRow.of(async, CrashClass.POWER, "ext4", CrashSamples.lost(900, 18)),
        CrashRow.of(BUFFERED, CrashClass.KILL, "ext4", CrashSamples.nothingLost(60)),
        CrashRow.of(BUFFERED, CrashClass.POWER, "ext4", CrashSamples.lost(9_000, 1_210)));
  }

  @Test
  void shouldNotLendCoverageToAnotherLogOrCountARunTwice() {
    CrashOutcome wide =
        CrashSamples.nothingLost(5).withCoverage(new Coverage(9, 9, 256, 1024, 3, 1));
    CrashOutcome narrow = wide.withCoverage(new Coverage(9, 0, 8, 1024, 0, 200 << 20));
    CrashRow power =
        CrashRow.of(CrashSamples.log("a", Guarantee.POWER_LOSS), CrashClass.POWER, "ext4", wide);

    assertEquals(
        Optional.of("blocking commits and callbacks, 256 in flight, records up to 1 KiB, 3 rolls"),
        CoverageText.of(List.of(power, power.withCrashClass(CrashClass.KERNEL))));
    assertEquals(
        Optional.of(
            "blocking commits, 8 in flight, records up to 1 KiB, but no roll to a new file was seen"
                + " in 200 MiB of b"),
        CoverageText.of(List.of(power, power.named("b").withOutcome(narrow))));
  }

  private static ResultTable costTable(CrashResult result) {
    LossEvidence evidence =
        new LossEvidence(new Losses(List.of(result)), ReplicaLosses.NONE, List.of());
    return new ResultTable(Tradeoffs.of(costs(), evidence, PooledTails.NONE), false);
  }
}

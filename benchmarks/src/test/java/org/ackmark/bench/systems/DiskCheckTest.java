package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntUnaryOperator;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.PacedCommits;
import org.ackmark.bench.machine.probe.ProbeSeries;
import org.ackmark.bench.machine.probe.Slice;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.PackedHistogram;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

class DiskCheckTest {
  private static final Finding FLUSHED =
      new Finding(
          "D14",
          Severity.OK,
          "syncs reach the device",
          "100 flushes",
          null,
          null,
          Finding.Fact.SYNCS_REACH_DEVICE);
  private static final Finding NOT_FLUSHED =
      new Finding("D14", Severity.WARNING, "syncs do not reach the device", "0 flushes", "look");

  @Test
  void shouldUseThePublishedRequirementOfASystem() {
    assertEquals(Outcome.MET, check("etcd", "", 0, carried(2, 0, false), FLUSHED).outcome());
    assertEquals(Outcome.NOT_MET, check("etcd", "", 0, carried(12, 0, false), FLUSHED).outcome());
    assertEquals(Outcome.MET, check("etcd", "p99<1s", 0, carried(12, 0, false), FLUSHED).outcome());
  }

  @Test
  void shouldJudgeAndNameTheP95WithTooFewWritesForAP99() {
    Latency latency =
        new Latency(1_000_000L, 2_000_000L, 3_000_000L, null, null, 50_000_000L, "500 values");
    ProbePoint point = ProbePoint.measured("fdatasync", 4096, 1, 500.0, latency, null);
    MeasuredWrites steady = new MeasuredWrites(point, point, 16, 0, false);
    String line = CheckText.line(check("etcd", "p95<4ms", 0, steady, FLUSHED), TableStyle.plain());
    assertTrue(
        line.startsWith("Passed") && line.contains("p95 3.00 ms for a write and its sync"), line);
    assertEquals(Outcome.NOT_MET, check("etcd", "p95<3ms", 0, steady, FLUSHED).outcome());
    MeasuredWrites drifting = new MeasuredWrites(point, point, 16, 50, false);
    String reason = check("etcd", "p95<3ms", 0, drifting, FLUSHED).reason();
    assertTrue(reason.startsWith("measurement rounds differ"), reason);
  }

  @Test
  void shouldGiveNoVerdictWhereNothingIsAsked() {
    CheckResult result = check("postgres", "", 0, carried(2, 0, false), FLUSHED);
    assertNull(result.outcome());
    assertEquals(8_000, result.commitsPerSecond());
  }

  @Test
  void shouldNotTrustADiskThatIsFastBecauseNothingReachesIt() {
    CheckResult silent = check("etcd", "", 0, carried(2, 0, false), NOT_FLUSHED);
    assertEquals(Outcome.NOT_MET, silent.outcome());
    assertTrue(
        CheckText.line(silent, TableStyle.plain()).startsWith("Failed: this directory is not"));
    Finding unknown = new Finding("D14", Severity.OK, FLUSHED.title() + ": unknown", "none", null);
    assertEquals(
        Outcome.INCONCLUSIVE, check("etcd", "", 0, carried(2, 0, false), unknown).outcome());
    assertTrue(check("etcd", "", 0, carried(2, 0, false), FLUSHED).tried().contains("100 flushes"));
    assertTrue(silent.reason().contains("0 flushes"), silent.reason());
    CheckResult tooFast = check("etcd", "", 0, carried(2, 0, true), FLUSHED);
    assertEquals(Outcome.INCONCLUSIVE, tooFast.outcome());
    CheckResult slow = check("etcd", "", 0, carried(12, 0, false), NOT_FLUSHED);
    assertEquals(Outcome.NOT_MET, slow.outcome());
  }

  @Test
  void shouldBeInconclusiveWithinTheDriftOfTheDisk() {
    assertEquals(
        Outcome.INCONCLUSIVE, check("etcd", "", 0, carried(9, 50, false), FLUSHED).outcome());
    assertEquals(
        Outcome.INCONCLUSIVE, check("etcd", "", 0, carried(11, 50, false), FLUSHED).outcome());
  }

  /** An interval still syncs and states its loss; fsync=off must not be suggested. */
  @Test
  void shouldNeverAdviseToLeaveOutTheSync() {
    CheckResult result = check("postgres", "p99<1ms", 0, carried(2, 0, false), FLUSHED);
    assertEquals(
        List.of("synchronous_commit = off"),
        result.instead().stream().map(DurabilitySetting::title).toList());
    assertEquals(List.of(), check("etcd", "", 0, carried(12, 0, false), FLUSHED).instead());
    String text = CheckText.render(result, TableStyle.plain().withWidth(80));
    assertTrue(text.contains("any crash may lose 600 ms"), text);
    assertTrue(text.lines().allMatch(line -> line.length() <= 80), text);
  }

  @Test
  void shouldNotSayYesToABoundThatItDidNotJudge() {
    String wal = "journal_mode=WAL,synchronous=NORMAL";
    CheckResult slow = check("sqlite", wal, "p99<1us", 0, carried(5, 0, false));
    assertEquals(Outcome.INCONCLUSIVE, slow.outcome());
    String line = CheckText.line(slow, TableStyle.plain());
    assertTrue(line.contains("no commit waits for a sync, so slow syncs decide nothing"), line);
    assertEquals(Outcome.MET, check("sqlite", wal, "p99<6ms", 0, carried(5, 0, false)).outcome());
    assertEquals(
        Outcome.INCONCLUSIVE, check("sqlite", wal, "", 9_000, carried(5, 0, false)).outcome());
  }

  /** A lone commit takes 10 ms, and groups of 16 reach 1,600/s. */
  @Test
  void shouldJudgeARateAndALimitInOneTest() {
    assertEquals(Outcome.NOT_MET, paced("p50<14ms", 1_000, 1_000, true).outcome());
    assertEquals(
        List.of("synchronous_commit = off"), offered(paced("p50<14ms", 1_000, 1_000, true)));
    assertTrue(paced("p50<14ms", 1_000, 1_000, true).judged().contains("p50 15.0 ms"));
    assertEquals(Outcome.MET, paced("p50<16ms", 1_000, 1_000, true).outcome());
    assertEquals(Outcome.MET, paced("", 3_000, 3_000, true).outcome());
    assertEquals(Outcome.NOT_MET, paced("", 3_000, 3_000, false).outcome());
    assertEquals(Outcome.INCONCLUSIVE, paced("", 1_000, 1_000, false).outcome());
  }

  @Test
  void shouldNotFailALimitAtAHigherRateThanWasAskedFor() {
    assertEquals(Outcome.INCONCLUSIVE, paced("p50<14ms", 5, 90, true).outcome());
    assertEquals(Outcome.NOT_MET, paced("p50<9ms", 5, 90, true).outcome());
    assertEquals(Outcome.MET, paced("p50<16ms", 5, 90, true).outcome());
    assertEquals(Outcome.MET, paced("p50<16ms", 2_000, 3_000, true).outcome());
    assertEquals(Outcome.INCONCLUSIVE, paced("p50<16ms", 5, 90, false).outcome());
  }

  private static CheckResult paced(String slo, long asked, double offered, boolean keptUp) {
    long ns = 15_000_000;
    Latency times = new Latency(ns, ns, ns, ns, null);
    PacedCommits.Result test = new PacedCommits.Result(offered, offered, keptUp, 10, times);
    StorageSystem system = Systems.embedded().named("postgres").orElseThrow();
    DiskRequirement need =
        DiskRequirement.of(
            Optional.of(slo).filter(text -> !text.isEmpty()).map(SloParser::parse),
            OptionalLong.of(asked),
            Optional.of(system));
    return new DiskCheck(system, system.usual(), need, Optional.of(test), Optional.empty())
        .judged(carried(10, 0, false), MeasuredDirectory.of(Path.of(".")), List.of(FLUSHED));
  }

  @Test
  void shouldPrintTheValuesThatItJudged() {
    assertEquals(
        "25.0 syncs a second, below the 50 that are required; p99 40.0 ms for a"
            + " write and its sync",
        check("etcd", "", 0, carried(40, 0, false), FLUSHED).judged());
    assertEquals(
        "p50 160 ms for the 4 writes and syncs of a commit",
        check("sqlite", "p50<100ms", 0, carried(40, 0, false), FLUSHED).judged());
  }

  @Test
  void shouldSayYesToAnImpossibleBoundForNoSetting() {
    for (StorageSystem system : Systems.embedded().all()) {
      for (DurabilitySetting setting : system.settings()) {
        CheckResult result = check(system, setting, "p99<1us", 0, carried(5, 0, false), FLUSHED);
        assertNotEquals(Outcome.MET, result.outcome(), system.name() + " " + setting.title());
      }
    }
  }

  /** A write waits up to a second for the next sync, however fast that is. */
  @Test
  void shouldNotTakeASyncForACommitThatWaitsForATimer() {
    String group = "commitlog_sync=group";
    assertEquals(
        Outcome.INCONCLUSIVE,
        check("cassandra", group, "p99<5ms", 0, carried(1, 0, false)).outcome());
    assertEquals(
        Outcome.NOT_MET, check("cassandra", group, "p99<5ms", 0, carried(9, 0, false)).outcome());
  }

  @Test
  void shouldNotTakeASyncForACommitThatWaitsForItsGroup() {
    for (String system : List.of("artemis", "bookkeeper", "pulsar")) {
      CheckResult fast = check(system, "p50<2ms", 0, carried(1, 0, false), FLUSHED);
      assertEquals(Outcome.INCONCLUSIVE, fast.outcome(), system);
      assertTrue(fast.reason().contains("timer"), fast.reason());
    }
    assertEquals(Outcome.MET, check("etcd", "p50<2ms", 0, carried(1, 0, false), FLUSHED).outcome());
  }

  @Test
  void shouldNameTheMedianWhenItsBoundFails() {
    CheckResult slow = check("postgres", "p50<10us", 0, carried(2, 0, false), FLUSHED);
    String line = CheckText.line(slow, TableStyle.plain());
    assertTrue(line.startsWith("Failed") && line.contains("measured p50 2.00 ms"), line);
  }

  @Test
  void shouldNotOfferASettingWhoseBinaryLogStillWaitsForASync() {
    assertEquals(
        List.of(
            "innodb_flush_log_at_trx_commit = 2, sync_binlog = 0",
            "innodb_flush_log_at_trx_commit = 0, sync_binlog = 0"),
        offered(check("mysql", "p99<1ms", 0, carried(2, 0, false), FLUSHED)));
    assertEquals(
        List.of(
            "innodb_flush_log_at_trx_commit = 2, sync_binlog = 0",
            "innodb_flush_log_at_trx_commit = 0, sync_binlog = 0",
            "skip-log-bin = on, innodb_flush_log_at_trx_commit = 1"),
        offered(check("mysql", "p99<3ms", 0, carried(2, 0, false), FLUSHED)));
  }

  @Test
  void shouldNotOfferASettingThatMayDamageTheFiles() {
    assertEquals(
        List.of("journal_mode = WAL, synchronous = FULL"),
        offered(check("sqlite", "p99<7ms", 0, carried(2, 0, false), FLUSHED)));
  }

  @Test
  void shouldJudgeOrNameAllThatTheMakersRequire() {
    String line =
        CheckText.line(check("etcd", "", 100, carried(2, 0, false), FLUSHED), TableStyle.plain());
    assertTrue(line.startsWith("Passed: on the criteria checked,"), line);
    assertTrue(line.contains("(p99<10ms, 50 syncs a second, as the vendor advises, 100/s)"), line);
    assertTrue(line.contains("Not checked: backend commits with p99<25ms"), line);
    assertTrue(line.contains("8,000 commits/s in groups of 16; p99 2.00 ms for a write"), line);
    Latency stalling = new Latency(1L, 1L, 1L, 9_000_000_000L, null);
    ProbePoint rare = ProbePoint.measured("fdatasync", 4096, 1, 49, stalling, null);
    assertEquals(
        Outcome.NOT_MET,
        check("etcd", "", 0, new MeasuredWrites(rare, rare, 16, 0, false), FLUSHED).outcome());
  }

  private static List<String> offered(CheckResult result) {
    return result.instead().stream().map(DurabilitySetting::title).toList();
  }

  /** SQLite has one writer, and MySQL two syncs for each group. */
  @Test
  void shouldShareSyncsAsTheSystemDoes() {
    assertEquals(250, check("sqlite", "", 0, carried(1, 0, false), FLUSHED).commitsPerSecond());
    assertEquals(Outcome.MET, check("mysql", "", 8_000, carried(1, 0, false), FLUSHED).outcome());
    assertEquals(
        Outcome.NOT_MET, check("mysql", "", 8_001, carried(1, 0, false), FLUSHED).outcome());
  }

  @Test
  void shouldWriteAsTheSystemDoes() {
    StorageSystem etcd = Systems.embedded().named("etcd").orElseThrow();
    assertEquals(
        "2.25 KiB per commit, unwritten blocks + fdatasync",
        WritePattern.of(etcd.writes(), etcd.usual()).words(etcd.writes()));
  }

  @Test
  void shouldNotPassADiskOnItsBurst() {
    CheckResult result = longCheck(i -> i < 30 ? 1 : 20);
    assertEquals(Outcome.NOT_MET, result.outcome());
    assertEquals(60_000_000_000L, result.droppedAtNs());
    assertEquals(
        List.of(16_000.0, 800.0),
        result.plateaus().stream().map(Plateau::commitsPerSecond).toList());
    assertEquals(800, result.commitsPerSecond());
    String line = CheckText.line(result, TableStyle.plain());
    assertTrue(line.contains("dropped after 1 min, from 16,000 to 800 commits/s"), line);
    String text = CheckText.render(result, TableStyle.plain().withWidth(80));
    assertTrue(text.contains("from 1 min to 2 min"), text);
    assertTrue(text.lines().allMatch(each -> each.length() <= 80), text);
    assertTrue(JsonText.pretty(result).contains("\"droppedAtNs\": 60000000000"));
  }

  @Test
  void shouldNotMixTheIntervalOfTheDropIntoAPlateau() {
    CheckResult result = longCheck(i -> i < 30 ? 1 : i == 30 ? 10 : 20);
    assertEquals(800, result.commitsPerSecond());
    assertEquals(0, result.driftPercent());
  }

  @Test
  void shouldNotInventADropOnASteadyDisk() {
    CheckResult result = longCheck(_ -> 1);
    assertEquals(Outcome.MET, result.outcome());
    assertNull(result.droppedAtNs());
    assertEquals(1, result.plateaus().size());
  }

  @Test
  void shouldNotPassADiskThatWasTooSlowForAWhile() {
    CheckResult result = longCheck(i -> i >= 20 && i < 30 ? 200 : 1);
    assertNull(result.droppedAtNs());
    assertEquals(Outcome.INCONCLUSIVE, result.outcome());
  }

  /** Checks etcd for 60 intervals of 2 s, in each of which all writes take the given time. */
  private static CheckResult longCheck(IntUnaryOperator msOfInterval) {
    List<ProbeSeries.Interval> intervals = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      int ms = msOfInterval.applyAsInt(i);
      LatencyHistogram times = new LatencyHistogram();
      times.record(ms * 1_000_000L, 1_000 / ms);
      ProbeSeries.Sample sample =
          new ProbeSeries.Sample(
              carried(ms, 0, false).alone(),
              new Slice(1_000 / ms, 1_000_000_000L),
              new PackedHistogram(times));
      intervals.add(
          new ProbeSeries.Interval(
              i * 2_000_000_000L, (i + 1) * 2_000_000_000L, List.of(sample, sample)));
    }
    StorageSystem etcd = Systems.embedded().named("etcd").orElseThrow();
    DiskRequirement need =
        DiskRequirement.of(Optional.empty(), OptionalLong.empty(), Optional.of(etcd));
    return new DiskCheck(etcd, etcd.usual(), need)
        .judged(new ProbeSeries(intervals), MeasuredDirectory.of(Path.of(".")), List.of(FLUSHED));
  }

  /** 16 commits take as long with one sync as one does. */
  private static MeasuredWrites carried(int ms, double driftPercent, boolean tooFast) {
    long ns = ms * 1_000_000L;
    ProbePoint point =
        ProbePoint.measured(
            "fdatasync", 4096, 1, 1000.0 / ms, new Latency(ns, ns, ns, ns, null), null);
    return new MeasuredWrites(point, point, 16, driftPercent, tooFast);
  }

  private static CheckResult check(
      String name, String slo, long perSecond, MeasuredWrites carried, Finding finding) {
    StorageSystem system = Systems.embedded().named(name).orElseThrow();
    return check(system, system.usual(), slo, perSecond, carried, finding);
  }

  private static CheckResult check(
      String name, String setting, String slo, long perSecond, MeasuredWrites carried) {
    StorageSystem system = Systems.embedded().named(name).orElseThrow();
    return check(
        system, SettingChoice.parse(setting, system).one(), slo, perSecond, carried, FLUSHED);
  }

  private static CheckResult check(
      StorageSystem system,
      DurabilitySetting setting,
      String slo,
      long perSecond,
      MeasuredWrites carried,
      Finding finding) {
    DiskRequirement need =
        DiskRequirement.of(
            Optional.of(slo).filter(text -> !text.isEmpty()).map(SloParser::parse),
            perSecond == 0 ? OptionalLong.empty() : OptionalLong.of(perSecond),
            Optional.of(system));
    MeasuredDirectory here = MeasuredDirectory.of(Path.of("."));
    return new DiskCheck(system, setting, need).judged(carried, here, List.of(finding));
  }
}

package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.probe.MixedProbe.Paced;
import org.ackmark.bench.machine.probe.WriteStream;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.bench.profile.FileShape;
import org.ackmark.bench.profile.WatchedFiles;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.bench.systems.WorkloadCheck.Measured;
import org.ackmark.bench.systems.WorkloadResult.Grouped;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.judge.watch.SyncMethod;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.text.TableStyle;
import org.ackmark.wal.io.FileMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadCheckTest {
  private static final Latency SYNC = new Latency(200_000L, 900_000L, 950_000L, 990_000L, null);
  private static final List<Finding> FLUSHED =
      List.of(
          new Finding(
              "D14",
              Finding.Severity.OK,
              "syncs reach the device",
              "all",
              null,
              null,
              Finding.Fact.SYNCS_REACH_DEVICE));
  private static final long PACED_NS = 3_000_000_000L;
  private static final List<Paced> PACED =
      List.of(new Paced(1_000, SYNC, SYNC.times(1.5), SYNC.times(1.5)));

  private static WatchedFiles log(double syncsPerSecond, Long p50Ns) {
    return new WatchedFiles(
        "wal",
        SyncMethod.FSYNC,
        false,
        Blocks.GROWING,
        2_000,
        600,
        syncsPerSecond,
        1_800,
        1_000,
        1,
        p50Ns,
        null,
        FileShape.EVEN);
  }

  private static WorkloadCheck check(WatchedFiles log, String slo) {
    return new WorkloadCheck(
        new WatchedWorkload(
            "db", false, List.of(log), List.of("syncs of folders"), 0, List.of(), 0, null, 0),
        Optional.ofNullable(slo).map(SloParser::parse));
  }

  private static Measured measured(double slowest, double fastest, Grouped grouped) {
    return new Measured(
        PACED,
        PACED_NS,
        Headroom.of(new double[] {slowest, fastest}, 1),
        grouped,
        false,
        false,
        Optional.empty());
  }

  private static WorkloadText text(WorkloadResult result) {
    return new WorkloadText(result, TableStyle.plain().withWidth(80));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "200000 | 3    | 5   |          | Passed: this disk is fast enough for db. At full speed"
            + " the disk sustains 4.0 times",
        "200000 | 1.05 | 1.2 |          | Passed: this disk is fast enough for db, with little"
            + " headroom.",
        "200000 | 1.05 | 1.2 |          | too slow for the program's busiest second, with 1,800"
            + " syncs.",
        "200000 | 0.9  | 1.1 |          | Inconclusive whether this disk is fast enough for db: the"
            + " disk has almost no",
        "200000 | 0.8  | 0.9 |          | Inconclusive",
        "       | 0.8  | 0.9 |          | Failed: this disk is too slow for db.",
        "200000 | 0.5  | 0.6 |          | Failed: this disk is too slow for db.",
        "200000 | 0.5  | 9   |          | Inconclusive whether this disk is fast enough for db:"
            + " some measurement rounds",
        "200000 | 3    | 3.1 | p99<2ms  | Passed",
        "200000 | 3    | 3.1 | p99<1ms  | Failed: this disk is too slow for db: write+sync latency"
            + " does not meet",
        "200000 | 3    | 9   | p99<2ms  | measurement rounds differ by 200 %, and the result is too"
            + " close to p99<2ms to decide",
      })
  void shouldSayNoOnlyIfTheDiskIsClearlyTooSlow(
      Long watchedP50Ns, double slowest, double fastest, String slo, String sentence) {
    WorkloadResult result =
        check(log(1_000, watchedP50Ns), slo)
            .judged(measured(slowest, fastest, null), "vda", FLUSHED);
    assertTrue(text(result).line().contains(sentence), text(result).line());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3   | 0  |     | MET          | across rounds). Left out: folders.",
        "3   | 0  | AIO | INCONCLUSIVE | delete 'unseen' in the workload file",
        "3   | 0  | AIO | INCONCLUSIVE | Not seen: AIO.",
        "0.5 | 50 | AIO | NOT_MET      | too slow for db.",
        "2.1 | 50 |     | MET          | with little headroom",
        "1.9 | 50 |     | INCONCLUSIVE | lack headroom for the I/O that the workload file omits",
      })
  void shouldNotSayYesForMoreThanTheWorkloadHolds(
      double headroom, int percent, String unseen, Outcome outcome, String sentence) {
    WatchedWorkload workload =
        new WatchedWorkload(
            "db",
            false,
            List.of(log(1_000, 1L)),
            List.of("folders"),
            percent,
            Stream.ofNullable(unseen).toList(),
            0,
            null,
            0);
    WorkloadResult result =
        new WorkloadCheck(workload, Optional.empty())
            .judged(measured(headroom, headroom, null), "vda", FLUSHED);
    assertEquals(outcome, result.outcome());
    assertTrue(text(result).line().contains(sentence), text(result).line());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2900 | 1800 | 2   | Inconclusive whether this disk is fast enough for db: in the"
            + " fixed-rate test, wal reached only 62",
        "2900 | 2700 | 2   | Passed",
        "2900 | 1500 | 0.5 | Failed",
        "0.9  | 0.66 | 2   | Passed",
        "0.9  | 0.33 | 2   | Inconclusive",
      })
  void shouldNotSayYesIfThePacedPhaseFellBehind(
      double rate, double reached, double headroom, String start) {
    Headroom rounds = Headroom.of(new double[] {headroom}, 1);
    Measured measured =
        new Measured(
            List.of(new Paced(reached, SYNC, SYNC, SYNC)),
            PACED_NS,
            rounds,
            null,
            false,
            false,
            Optional.empty());
    String line = text(check(log(rate, 1L), null).judged(measured, "vda", FLUSHED)).line();
    assertTrue(line.startsWith(start), line);
  }

  @Test
  void shouldNotSayYesIfRareSyncsAreUntimedOrTooSlow() {
    for (Latency commits : List.of(Latency.none(), SYNC.times(5_000))) {
      List<Paced> paced = List.of(new Paced(1_000, Latency.none(), commits, SYNC));
      Measured measured =
          new Measured(
              paced,
              PACED_NS,
              measured(5, 6, null).headroom(),
              null,
              false,
              false,
              Optional.empty());
      assertEquals(
          Outcome.INCONCLUSIVE,
          check(log(0.4, null), null).judged(measured, "vda", FLUSHED).outcome());
    }
  }

  @Test
  void shouldNotHideTheBusiestSecondOfAWatchThatWasMostlyIdle() {
    WorkloadCheck check = check(log(600, 1L), null);
    String tight = text(check.judged(measured(2, 2, null), "vda", FLUSHED)).line();
    assertTrue(
        tight.startsWith("Passed: this disk is fast enough for db, but only at its mean rate."),
        tight);
    assertTrue(tight.contains("too slow for the program's busiest second"), tight);
    String ample = text(check.judged(measured(3, 3, null), "vda", FLUSHED)).line();
    assertFalse(ample.contains("mean rate") || ample.contains("busiest"), ample);
    Measured slow = measured(0.8, 0.9, null);
    String even = text(check(log(1_800, 1L), null).judged(slow, "vda", FLUSHED)).line();
    assertFalse(even.contains("busiest"), even);
    WorkloadResult rare = check(log(0.4, 1L), null).judged(measured(9, 9, null), "vda", FLUSHED);
    assertTrue(text(rare).line().contains("with 1,800 syncs, was not imitated"));
  }

  @Test
  void shouldNotSayYesIfSyncsMayNotReachTheDevice() {
    WorkloadCheck check = check(log(1_000, null), null);
    List<Finding> doubt =
        List.of(new Finding("D40", Finding.Severity.WARNING, "hidden", "nfs", "mend it"));
    Measured fast = measured(5, 6, null);
    assertEquals(Outcome.MET, check.judged(fast, "vda", FLUSHED).outcome());
    assertEquals(Outcome.INCONCLUSIVE, check.judged(fast, "vda", doubt).outcome());
    Measured tooFast =
        new Measured(PACED, PACED_NS, fast.headroom(), null, true, false, Optional.empty());
    assertEquals(Outcome.INCONCLUSIVE, check.judged(tooFast, "vda", FLUSHED).outcome());
    assertEquals(Outcome.NOT_MET, check.judged(measured(0.1, 0.2, null), "vda", doubt).outcome());
  }

  @Test
  void shouldSayNoAndClaimNoHeadroomIfALayerDropsSyncs() {
    Finding dropped =
        new Finding("D14", Finding.Severity.WARNING, "dropped", "volatile", "mend it");
    WorkloadResult result =
        check(log(1_000, null), null).judged(measured(5, 6, null), "vda", List.of(dropped));
    assertEquals(Outcome.NOT_MET, result.outcome());
    assertEquals(
        "Failed: this directory is not safe for db: dropped (volatile); mend it.",
        text(result).line().strip());
  }

  @ParameterizedTest
  @CsvSource({"0, INCONCLUSIVE, syncs no file", "0.1, MET, were timed", "1000, MET, for db. At"})
  void shouldNotPlainlyPassAWorkloadWithoutTimedSyncs(double rate, Outcome outcome, String words) {
    WorkloadResult result =
        check(log(rate, null), null).judged(measured(5, 6, null), "vda", FLUSHED);
    assertEquals(outcome, result.outcome());
    assertTrue(text(result).line().contains(words), text(result).line());
  }

  @Test
  void shouldSpeakOfGroupCommitOnlyIfLargerSyncsCarriedTheBytes() {
    WorkloadCheck check = check(log(1_000, 150_000L), null);
    Measured helps = measured(0.1, 0.2, new Grouped(16, 19_200, 1.5, SYNC));
    String all = text(check.judged(helps, "vda", FLUSHED)).all();
    assertTrue(all.contains("group commit") && all.contains("Left out:"), all);
    assertTrue(all.contains("p50 150 µs\n    here    1,000 syncs/s; sync p50 200 µs"), all);
    Measured fails = measured(0.1, 0.2, new Grouped(16, 19_200, 0.5, SYNC));
    assertFalse(text(check.judged(fails, "vda", FLUSHED)).all().contains("group commit"));
  }

  @Test
  void shouldJudgeALongCheckByWhatIsLeftAfterADrop() {
    double[] spent = IntStream.range(0, 40).mapToDouble(i -> i < 30 ? 4 : 0.5).toArray();
    assertEquals(new Headroom(0.5, 0.5, 0.5, 60L, 4.0), Headroom.of(spent, 2));
    double[] stalled = IntStream.range(0, 40).mapToDouble(i -> i == 30 ? 0.5 : 4).toArray();
    assertNull(Headroom.of(stalled, 2).droppedAtNs());
    assertEquals(Outcome.MET, Headroom.of(stalled, 2).outcome(0));
  }

  @Test
  void shouldMeetBothTheMedianAndTheMeanOfTheBytes() {
    assertEquals(
        new WriteStream(
            FileMethod.FSYNC,
            Blocks.GROWING,
            true,
            1_000,
            1_000,
            1_800,
            2,
            1,
            WriteStream.Variation.NONE),
        new Imitation(log(1_000, null), true).stream());
  }

  @Test
  void shouldNotShowAMedianAloneThatIsFarBelowTheMean() {
    assertEquals("1,000 B per sync, fsync, growing", new Imitation(log(1_000, null), true).words());
    assertTrue(new Imitation(log(100, null), true).words().contains("per sync (mean 11.7 KiB)"));
  }

  @Test
  void shouldImitateOnlyTheBytesOfFilesThatAreRarelySynced() {
    assertEquals(
        new WriteStream(
            FileMethod.FSYNC,
            Blocks.GROWING,
            false,
            1_000,
            1_200,
            1_200,
            2,
            1,
            WriteStream.Variation.NONE),
        new Imitation(log(0.1, null), true).stream());
    assertThrows(UsageException.class, () -> check(log(0.1, null), "p99<1ms"));
  }
}

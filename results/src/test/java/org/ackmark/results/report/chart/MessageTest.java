package org.ackmark.results.report.chart;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Parameters;
import org.ackmark.results.Point;
import org.ackmark.results.Replication;
import org.ackmark.results.RunStatus;
import org.ackmark.results.Samples;
import org.ackmark.results.compare.ChangeKind;
import org.ackmark.results.report.ParsedPage;
import org.ackmark.results.report.SampleRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageTest {
  @TempDir Path folder;

  @Test
  void shouldSayHowManyTimesAsFast() {
    says(
        run()
            .add(ok("group", 0, 41_000))
            .add(ok("group", 1, 41_000))
            .add(ok("sync", 0, 1_000))
            .add(ok("sync", 1, 1_000)),
        "With 64 writes in flight, group commits 41 times as fast"
            + " as sync,"
            + " at the"
            + " same"
            + " guaranteecommit"); // the next words: no caveat follows
  }

  @Test
  void shouldSayASmallLeadInPercentAndThatOneBlockProvesLittle() {
    says(
        run().add(ok("group", 0, 1_300)).add(ok("sync", 0, 1_000)),
        "With 64 writes in flight, group commits 30 % faster than sync, at the same guarantee,"
            + " based on a single measurement");
  }

  @Test
  void shouldClaimNoLeadWhereBlocksOverlap() {
    says(
        run()
            .add(ok("group", 0, 900))
            .add(ok("group", 1, 3_000))
            .add(ok("sync", 0, 1_000))
            .add(ok("sync", 1, 1_100)),
        "With 64 writes in flight, group and sync differ only within measurement noise");
  }

  @Test
  void shouldCompareNothingWithAnotherGuarantee() {
    says(
        run()
            .add(ok("group", 0, 900))
            .add(Samples.ok(SampleRun.point("async", Guarantee.PROCESS_CRASH, 64), 0, 90_000, 10)),
        "group commits 900 times a second with 64 writes in flight and survives a power loss");
  }

  @Test
  void shouldSayWhatEachGuaranteeCosts() {
    says(
        run()
            .add(ok("group", 0, 900))
            .add(Samples.ok(SampleRun.point("async", Guarantee.PROCESS_CRASH, 64), 0, 90, 5_000)),
        "With 64 writes in flight, surviving a power loss costs 800 µs at the 99th percentile"
            + " (group), and surviving a process crash costs 10.0 µs (async)");
  }

  @Test
  void shouldSayWhatAMajorityOfReplicasCosts() {
    says(
        run()
            .add(Samples.ok(quorum(1, 1), 0, 40_000, 300))
            .add(Samples.ok(quorum(3, 2), 0, 23_400, 500))
            .add(Samples.ok(quorum(5, 5), 0, 9_000, 900)),
        "At level SYNCED, 2 of 3 replicas acknowledge 23,400 writes a second, 59 % of a single"
            + " log's throughput");
  }

  private static Point quorum(int n, int w) {
    Replication replication =
        new Replication("log", n, n - w + 1, w, "SYNCED", Replication.ONE_PROCESS);
    return SampleRun.point("group", Guarantee.POWER_LOSS, 64)
        .with(Parameters.of(replication.parameters()));
  }

  @Test
  void shouldSayWhetherTheDeviceWasStable() {
    says(
        run().add(ok("group", 0, 900)).probe(0, 400_000).probe(1, 404_000),
        "The device was stable: one fdatasync of 4 KiB took 402 µs, give or take 1 %");
  }

  @Test
  void shouldSayThatTheDeviceDrifted() {
    says(
        run().add(ok("group", 0, 900)).probe(0, 200_000).probe(1, 600_000),
        "The device was not stable: one fdatasync of 4 KiB took between 200 µs and 600 µs");
  }

  @Test
  void shouldSayHowManyCommitsShareASync() {
    says(
        run()
            .add(
                Samples.observation(SampleRun.point("group", Guarantee.POWER_LOSS, 64), 0)
                    .cost(Samples.cost(900, 0.02))
                    .ok()),
        "One sync of group covers 50 commits with 64 writes in flight");
  }

  @Test
  void shouldNameWhatRegressedBeforeWhatImproved() {
    says(
        run()
            .add(ok("group", 0, 900))
            .compared(
                SampleRun.effect("sync", 20.0, 10.0, 30.0, ChangeKind.IMPROVED),
                SampleRun.effect("group", -20.0, -30.0, -10.0, ChangeKind.REGRESSED)),
        "1 of 2 comparisons regressed: group, 64 callbacks, commitsPerSecond -20.0 % (-30.0 % to"
            + " -10.0 %)");
  }

  @Test
  void shouldReportAnInconclusiveComparison() {
    says(
        run()
            .add(ok("group", 0, 900))
            .compared(SampleRun.effect("sync", 20.0, -10.0, 50.0, ChangeKind.INCONCLUSIVE)),
        "Inconclusive: 1 of 1 differences may be noise");
  }

  @Test
  void shouldNameAStallThatStandsOut() {
    says(
        run().offered("group", Guarantee.POWER_LOSS, 40_000, 90_000),
        "A stall of 400 ms occurred 7 s after the start");
  }

  private SampleRun run() {
    return SampleRun.at(folder.resolve("run"));
  }

  private static org.ackmark.results.Observation ok(String variant, int block, long perSecond) {
    return Samples.ok(
        SampleRun.point(variant, Guarantee.POWER_LOSS, 64), block, perSecond, 400_000);
  }

  private static void says(SampleRun run, String message) {
    String words = ParsedPage.of(run.written(RunStatus.COMPLETE, null)).words();
    assertTrue(words.contains(message), message + " is not in: " + words);
  }
}

package org.ackmark.results.show.report.chart;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.show.report.ParsedPage;
import org.ackmark.results.show.report.SampleRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageTest {
  @TempDir Path folder;

  @Test
  void shouldNotCallASmallSpreadUnstable() {
    says(
        run().add(ok("group", 0, 900)).probe(0, 124_000).probe(1, 142_000),
        "The device was stable: one fdatasync of 4 KiB took 133 µs, give or take 7 %");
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
        "1 of 2 comparisons regressed: group 64 callbacks, commitsPerSecond -20.0 % (-30.0 % to"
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

  private static org.ackmark.results.model.Observation ok(
      String variant, int block, long perSecond) {
    return Samples.ok(
        SampleRun.point(variant, Guarantee.POWER_LOSS, 64), block, perSecond, 400_000);
  }

  private static void says(SampleRun run, String message) {
    String words = ParsedPage.of(run.written(RunStatus.COMPLETE, null)).words();
    assertTrue(words.contains(message), message + " is not in: " + words);
  }
}

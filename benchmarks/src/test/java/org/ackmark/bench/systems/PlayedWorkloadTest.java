package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.probe.MixedProbe.Paced;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.bench.profile.WatchedFiles;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.bench.profile.WorkloadScenario;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlayedWorkloadTest {
  private static final long MS = 1_000_000;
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
  private static final String FILE =
      """
      version: 2
      program: db
      watchedFor: 20s
      watchedDisk: abc
      cpuBusyPercent: 50
      files:
        - name: wal
          sync: fdatasync
          syncRate: 1000/s
          bytesPerSync: 8KiB
          syncSizes: 0B:1, 8KiB:73, 20000B:22, 1GiB:0.0001
          watchedP50: 200us
          watchedP99: 2ms
          watchedMax: 100ms
        - name: base
          sync: fsync
          writeRate: 1024/s
          bytesPerWrite: 8KiB
          bursts: percent=100 within=300ms period=8s at=1s
          bytesPerWriteBack: 256KiB
          syncRate: 1/s
          bytesPerSync: 1MiB
          syncPeriod: 8s
      """;

  @TempDir private Path folder;

  private WatchedWorkload read(String text) throws IOException {
    return WatchedWorkload.read(Files.writeString(folder.resolve("workload.yaml"), text));
  }

  private static Latency times(long p99Us, long maxMs) {
    return new Latency(200_000L, 1_000 * p99Us, maxMs * MS, maxMs * MS, null);
  }

  private WorkloadResult judged(
      Latency syncs,
      Latency responses,
      boolean onWatchedDisk,
      String slo,
      BackgroundCheck.Result beside)
      throws IOException {
    List<Paced> paced =
        List.of(new Paced(1_000, syncs, syncs, responses), new Paced(512, syncs, syncs, syncs));
    return new WorkloadCheck(read(FILE), Optional.ofNullable(slo).map(SloParser::parse))
        .judged(
            new WorkloadCheck.Measured(
                paced,
                24_000 * MS,
                Headroom.of(new double[] {3, 3}, 1),
                null,
                false,
                onWatchedDisk,
                Optional.ofNullable(beside)),
            "vda",
            FLUSHED);
  }

  @ParameterizedTest
  @CsvSource({
    "2000, 100, true, MET",
    "1400, 51, true, MET",
    "1300, 100, true, INCONCLUSIVE",
    "3100, 100, true, INCONCLUSIVE",
    "2000, 25, true, INCONCLUSIVE",
    "500, 25, false, MET"
  })
  void shouldNotSayYesForAnImitationThatIsFarFromTheWatch(
      long p99Us, long maxMs, boolean onWatchedDisk, Outcome expected) throws IOException {
    WorkloadResult result =
        judged(times(p99Us, maxMs), times(p99Us, maxMs), onWatchedDisk, null, null);
    assertEquals(expected, result.outcome(), result::reason);
    assertEquals(expected != Outcome.MET, String.valueOf(result.reason()).contains("when watched"));
  }

  @Test
  void shouldCountAStallForAllWritesThatWereDue() throws IOException {
    assertEquals(
        Outcome.MET, judged(times(2_000, 100), times(2_000, 100), true, "p99<5ms", null).outcome());
    assertEquals(
        Outcome.NOT_MET,
        judged(times(2_000, 100), times(60_000, 100), true, "p99<5ms", null).outcome());
  }

  @ParameterizedTest
  @CsvSource({"2000, 2000, MET", "2000, 9000, INCONCLUSIVE", "9000, 9000, NOT_MET"})
  void shouldNotSayYesIfTheBoundsFailBesideBackgroundIo(
      long firstUs, long secondUs, Outcome expected) throws IOException {
    List<Paced> blocks =
        LongStream.of(firstUs, secondUs)
            .mapToObj(us -> times(us, 100))
            .map(each -> new Paced(1_000, each, each, each))
            .toList();
    BackgroundCheck.Result beside = new BackgroundCheck.Result(null, blocks, Optional.empty());
    assertEquals(
        expected, judged(times(2_000, 100), times(2_000, 100), true, "p99<5ms", beside).outcome());
  }

  @Test
  void shouldPlayWholePeriodsForAboutAsLongAsTheWatch() throws IOException {
    WorkloadCheck check = new WorkloadCheck(read(FILE), Optional.empty());
    assertEquals(24_000 * MS, check.player.pacedNs(12_500 * MS, false));
    assertEquals(5_000 * MS, check.player.pacedNs(5_000 * MS, true));
  }

  @Test
  void shouldNotLoseSizesOrBurstsInTheFile() throws IOException {
    WatchedWorkload workload = read(FILE);
    assertEquals(workload, read(workload.text()));
  }

  @Test
  void shouldNotLetStaleSizesOverruleAnEdit() {
    String edited = FILE.replace("bytesPerSync: 8KiB", "bytesPerSync: 64KiB");
    assertTrue(
        assertThrows(UsageException.class, () -> read(edited))
            .getMessage()
            .contains("delete 'syncSizes'"));
  }

  @Test
  void shouldNotDropWrittenBytesThatTheSizesLack() throws IOException {
    WatchedFiles log =
        read(FILE.replace("syncRate: 1000/s", "syncRate: 1000/s\n    bytesPerWrite: 1MiB")).log();
    assertEquals(null, new Imitation(log, true).stream().variation().sizes());
    assertEquals(
        4, new Imitation(read(FILE).log(), true).stream().variation().sizes().sizes().size());
  }

  @Test
  void shouldGiveATunerTheSizesAndTheWholeBurst() throws IOException {
    WorkloadScenario played = new WorkloadScenario(read(FILE));
    assertEquals("1B:1,8KiB:73,20000B:22,16MiB:0.0001", played.sizes().orElseThrow().toString());
    assertEquals(
        "checkpoint bytes=64MiB within=300ms", played.background().orElseThrow().toString());
  }
}

package org.ackmark.results.judge.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.tradeoff.StoreRun;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChoicesTest {
  @Test
  void shouldGiveFourChoicesWithIntervalsWhateverTheNoise() {
    for (int seed = 0; seed < 10; seed++) {
      StoreRun run = StoreRun.ofTwelveRows(seed);
      assertEquals(List.of("group alone", "group 2 of 3", "async alone", "mmap alone"), picks(run));
      run.answers()
          .all()
          .forEach(it ->
              assertTrue(
                  it.headline().length() < 80
                      && it.line().matches(".*, use .*: [0-9.]+× .*95% CI [0-9.]+-[0-9.]+.."),
                  it.line()));
    }
  }

  @Test
  void shouldTellApartALogThatIsSlowerInEveryBlockOfADriftingDisk() {
    long[] fast = LongStream.range(0, 48).map(i -> 100_000 + 2_000 * i).toArray();
    StoreRun slower =
        new StoreRun()
            .add("group", 1, 1, fast)
            .add("sync", 1, 1, LongStream.of(fast).map(it -> it * 74 / 100).toArray());
    assertEquals(List.of(), slower.answers().all().getFirst().picks().getFirst().notToldApart());
    StoreRun alike =
        new StoreRun()
            .add("group", 1, 1, fast)
            .add(
                "sync",
                1,
                1,
                LongStream.of(fast).map(it -> it + (it % 4_000 == 0 ? 900 : -900)).toArray());
    assertTrue(alike.text().contains("About as fast"), alike.text());
  }

  @Test
  void shouldNotChooseAQuorumThatLosesOrStopsWithOneMachine() {
    StoreRun run =
        new StoreRun()
            .add("group", 3, 1, 90_000, 90_000)
            .add("group", 3, 3, 40_000, 40_000)
            .add("group", 3, 2, 10_000, 10_000);
    assertEquals(List.of("group 1 of 3 synced", "group 2 of 3 synced"), picks(run));
  }

  @Test
  void shouldLeaveOutOnlyTheRowThatLostWhatItPromises() {
    StoreRun run = StoreRun.ofTwelveRows(1);
    run.losses.add(StoreRun.loss("group", 3, 2, ReplicaLoss.Failure.POWER, "lost a put"));
    assertEquals(List.of("group alone", "group 3 of 5"), picks(run).subList(0, 2));
    assertTrue(
        run.text().contains("the guarantee of group on 2 of 3 replicas does not hold"), run.text());
  }

  @Test
  void shouldNameTheSlowFollowerThatWHidesAndALostHost() {
    StoreRun run = new StoreRun();
    Point point = StoreRun.point("group", 3, 2, 64);
    run.observations.add(StoreRun.window(point, 0, 10_000).hosts(Samples.hosts(50e6)).ok());
    assertTrue(run.answers().all().getFirst().remark().contains("The slowest follower is cyrene"));
    assertTrue(
        run.text().lines().anyMatch(line -> line.matches(" *cyrene +50.0 ms .*")), run.text());
    assertFalse(run.text().contains("A host was lost"));
    List<HostUse> left = new ArrayList<>(Samples.hosts(1e6));
    left.set(2, HostUse.lost("cyrene", "stopped answering"));
    run.observations.add(
        StoreRun.window(point, 1, 10_000).hosts(left).disturbed("cyrene stopped answering"));
    assertTrue(run.text().contains("A host was lost: cyrene stopped answering."), run.text());
  }

  private static List<String> picks(StoreRun run) {
    return run.answers().all().stream().map(it -> it.picks().getFirst().variant()).toList();
  }

  @Test
  void shouldNotChooseAQuorumThatLosesPutsInOneReboot() {
    StoreRun run = new StoreRun().add("mmap", 3, 2, 90_000, 90_000);
    assertFalse(run.text().contains("one machine matters"), run.text());
    run.add("mmap", 4, 3, 10_000, 10_000);
    assertTrue(run.text().contains("one machine matters, use mmap on 3 of 4"), run.text());
  }

  @Test
  void shouldNotLetOneOutlierTurnAFactorOfTwoIntoATie() { // the windows of a real run
    StoreRun run =
        new StoreRun()
            .add("group", 1, 1, 87_772, 87_990, 78_192, 111_281, 99_303, 115_039)
            .add("async", 1, 1, 270_824, 260_675, 235_592, 64_868, 287_796, 237_176);

    assertTrue(run.text().contains("of writes, use async:"), run.text());
    assertEquals(List.of(), run.answers().undecided());
  }

  @Test
  void shouldNeverPlainlyRecommendTheSlowerRowForLackOfEvidence() {
    int noisy = 0;
    for (int seed = 0; seed < 60; seed++) {
      Random random = new Random(seed);
      StoreRun run =
          new StoreRun()
              .add("group", 1, 1, random.longs(6, 50_000, 150_000).toArray())
              .add("async", 1, 1, random.longs(6, 30_000, 250_000).toArray());
      Answers answers = run.answers();
      List<Tradeoff> rows = run.tradeoffs().getFirst().rows();
      if (!answers.undecided().isEmpty()
          && rows.getLast().perSecond() > rows.getFirst().perSecond()) {
        noisy++;
        assertEquals("consider", answers.all().getLast().verb(), "seed=" + seed);
        assertTrue(answers.notes().stream().anyMatch(it -> it.startsWith("Not confirmed")));
      }
    }
    assertTrue(noisy > 20, "noisy=" + noisy);
  }

  @ParameterizedTest
  @CsvSource({"105, async, 1", "120, mmap, 2"})
  void shouldRiskMoreOnlyForAGainThatMattersAndSayTheSameOnlyOnce(
      long percent, String last, int lines) {
    long[] rates = {200_000, 230_000, 190_000, 210_000, 220_000, 205_000};
    StoreRun run =
        new StoreRun()
            .add("async", 1, 1, rates)
            .add("mmap", 1, 1, LongStream.of(rates).map(it -> it * percent / 100).toArray());

    assertEquals(List.of("async", last), picks(run));
    assertEquals(
        lines, run.text().lines().filter(line -> line.contains(" use ")).count(), run.text());
    assertEquals(lines == 1, run.text().contains("About as fast as async: mmap"), run.text());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "run | 1KiB",
        "--dir,my disk | 1KiB --dir 'my disk'",
        "--dir=<target> | 1KiB --dir \"$DIR\""
      })
  void shouldSuggestAnObjectiveThatThisDiskCanMeet(String command, String end) {
    Tradeoff row =
        new StoreRun().add("group", 1, 1, 9_000).tradeoffs().getFirst().rows().getFirst();

    assertEquals(
        Optional.of(
            "ackmark tune --slo 'p99<20ms' --rate 2k/s --lose nothing --store --record-bytes "
                + end),
        TuneHint.command(
            Samples.run().withCommand(List.of(command.split(","))), row, List.of(row)));
  }

  @ParameterizedTest
  @CsvSource({"0, a longer observation.warmUp or", "1, a higher observation.warmUpBytes may"})
  void shouldNotAskForMoreTimeForAWarmUpThatRanOutOfBytes(int cutShort, String advice) {
    StoreRun run = new StoreRun().add("sync", 1, 1, 5_000, 5_100);
    for (int block = 0; block < 2; block++) {
      run.observations.add(
          StoreRun.window(StoreRun.point("group", 1, 1, 64), block, 90_000)
              .metric(Metric.WARM_UP_CUT_SHORT, cutShort)
              .cold("the JIT compiler worked"));
    }

    assertTrue(run.answers().notes().stream().anyMatch(it -> it.contains(advice)), run.text());
  }

  @Test
  void shouldSuggestTheQuorumsAndHostsWithAnObjectiveThatTheSlowestCanMeet() {
    List<Tradeoff> rows =
        new StoreRun()
            .add("group", 1, 1, 90_000)
            .add("group", 3, 3, 9_000)
            .tradeoffs()
            .getFirst()
            .rows();
    assertTrue(
        TuneHint.command(Samples.run(), rows.getFirst(), rows)
            .orElseThrow()
            .endsWith("--quorum 1,3/1/3"));
    assertEquals(
        Optional.of(
            "ackmark tune --slo 'p99<20ms' --rate 2k/s --lose nothing --store --record-bytes 1KiB"
                + " --quorum 1,3/1/3 --ssh \"$HOSTS\""),
        TuneHint.command(
            Samples.run().withCommand(List.of("--ssh", "<host>")), rows.getFirst(), rows));
  }
}

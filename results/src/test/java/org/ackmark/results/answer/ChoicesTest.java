package org.ackmark.results.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.ackmark.results.HostUse;
import org.ackmark.results.Point;
import org.ackmark.results.Samples;
import org.ackmark.results.crash.StoreLoss;
import org.ackmark.results.tradeoff.StoreRun;
import org.junit.jupiter.api.Test;

class ChoicesTest {
  @Test
  void shouldGiveFourChoicesOfOneLineWhateverTheNoise() {
    for (int seed = 0; seed < 10; seed++) {
      StoreRun run = StoreRun.ofTwelveRows(seed);
      assertEquals(List.of("group alone", "group 2 of 3", "async alone", "mmap alone"), picks(run));
      run.answers()
          .all()
          .forEach(it ->
              assertTrue(
                  it.line().length() <= 80 && it.line().matches(".*, take .*: [0-9.]+× .* rate."),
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
    assertFalse(slower.text().contains("not told apart"), slower.text());
    StoreRun alike =
        new StoreRun()
            .add("group", 1, 1, fast)
            .add(
                "sync",
                1,
                1,
                LongStream.of(fast).map(it -> it + (it % 4_000 == 0 ? 900 : -900)).toArray());
    assertTrue(alike.text().contains("not told apart"), alike.text());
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
    run.losses.add(StoreRun.loss("group", 3, 2, StoreLoss.Failure.POWER, "lost a put"));
    assertEquals(List.of("group alone", "group 3 of 5"), picks(run).subList(0, 2));
    assertTrue(run.text().contains("the guarantee of group 2 of 3 does not hold"), run.text());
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
    assertFalse(run.text().contains("machine loss"), run.text());
    run.add("mmap", 4, 3, 10_000, 10_000);
    assertTrue(run.text().contains("only a machine loss, take mmap 3 of 4"), run.text());
  }
}

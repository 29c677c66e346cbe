package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Readings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TradeoffsPlanTest {
  @TempDir Path folder;

  @Test
  void shouldLetEachReplicaAcknowledgeAtItsVariantsOwnLevel() {
    var points = ProfileReader.read("tradeoffs").points();
    assertEquals(24, points.size());
    points.forEach(it ->
        assertEquals(
            it.log().options().orElseThrow().variant().level(), it.log().level(), it.id()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--variant group | log-3-2-2-synced-loopback log-5-3-3-synced-loopback",
        "--variant async --ssh a.invalid,b.invalid | log-3-2-2-written-hosts",
        "--variant sync --ssh a.invalid,b.invalid,c.invalid,d.invalid | log-3-2-2-synced-hosts"
            + " log-5-3-3-synced-hosts",
        "--variant mmap-group --quorum 3/1/3 | log-3-1-3-synced-loopback",
        "--variant mmap --level synced --processes 3 | log-3-2-2-synced-processes"
      })
  void shouldKeepTheRowAloneWhenOptionsChooseOtherRows(String options, String quorums) {
    Invocation dry =
        Invocation.of(
            Stream.concat(
                    Stream.of(("run tradeoffs --dry-run --list " + options).split(" ")),
                    Stream.of("--dir", folder.toString()))
                .toArray(String[]::new));
    String planned =
        Pattern.compile("keys-1000_?(\\S*)")
            .matcher(dry.out())
            .results()
            .map(it -> it.group(1).isEmpty() ? "alone" : it.group(1))
            .distinct()
            .sorted()
            .collect(Collectors.joining(" "));
    assertEquals("alone " + quorums, planned, dry.err());
  }

  private RunPlan plan(String... changes) {
    return RunPlan.of(
        SessionOptions.in(folder),
        "tradeoffs",
        List.of(),
        Change.parse(List.of(changes)),
        List.of(),
        new ArmChoice(Optional.empty(), List.of(), Optional.empty()),
        OptionalLong.empty());
  }

  @Test
  void shouldFillTheGivenTimeWithLongerWindowsInTheSameSpace() {
    long timeNs = Duration.ofMinutes(30).toNanos();
    RunPlan longer = new TimeLimit(timeNs).fitWindows(plan("workloads.snapshots=auto"));
    assertEquals((double) timeNs, (double) longer.estimate().timeNs(), 0.02 * timeNs);
    assertTrue(longer.profile().limits().timeNs() > 10 * plan().profile().limits().timeNs());
    assertEquals(plan().neededBytes(), longer.neededBytes());
    assertEquals(plan().neededBytes(), plan("observation.bytes=2GiB").neededBytes());
    assertTrue(plan().neededBytes() < 4L << 30);
    assertTrue(plan("observation.bytes=2GiB", "observation.sustain=0s").neededBytes() > 5L << 30);
    assertThrows(UsageException.class, () -> new TimeLimit(1_000_000_000).fitWindows(plan()));
  }

  @Test
  void shouldNotTurnTheLoneWriterIntoASecondHeavyLoad() {
    assertEquals(
        List.of(1, 256),
        plan("workloads.writers=256").profile().points().stream()
            .map(it -> it.writers())
            .distinct()
            .toList());
  }

  @Test
  void shouldNotRefuseAShortTimeNorShortenItsWindows() {
    for (int seconds : List.of(60, 80, 100)) {
      long timeNs = Duration.ofSeconds(seconds).toNanos();
      RunPlan shorter = new TimeLimit(timeNs).fit(plan(), false);

      assertEquals(timeNs, shorter.deadlineNs());
      assertEquals(plan().profile().limits(), shorter.profile().limits());
      assertTrue(shorter.profile().blocks() >= 5);
      assertEquals(12, shorter.schedule().blocks().getFirst().size());
    }
    assertThrows(UsageException.class, () -> new TimeLimit(10_000_000_000L).fit(plan(), false));
  }

  @Test
  void shouldGiveUpTheLoneWritersOnlyAfterSomeBlocks() {
    long timeNs = plan().estimate().timeNs() - plan().profile().limits().timeNs();
    Profile nearlyWhole = new TimeLimit(timeNs).fit(plan(), false).profile();
    Profile brief = new TimeLimit(60_000_000_000L).fit(plan(), false).profile();

    assertEquals(24, nearlyWhole.points().size());
    assertTrue(nearlyWhole.blocks() < plan().profile().blocks());
    assertEquals(12, brief.points().size());
    assertTrue(brief.rehearsalNs() < plan().profile().rehearsalNs());
  }

  @Test
  void shouldNotLeaveOutAQuorumThatTheUserHasChosen() {
    long timeNs = 60_000_000_000L;

    assertEquals(12, new TimeLimit(timeNs, true).fit(plan(), false).profile().points().size());
    assertEquals(
        Set.of(1, 3),
        new TimeLimit(timeNs, false)
            .fit(plan(), false).profile().points().stream()
                .map(it -> it.log().replicas())
                .collect(Collectors.toSet()));
  }

  @ParameterizedTest
  @CsvSource({"1, 24", "2, 12 24", "3, 12 24 12", "9, 12 24 12 12 24 12 12 24 12"})
  void shouldMeasureTheLoneWritersInSomeBlocksOfEveryRun(int blocks, String windows) {
    assertEquals(
        windows,
        plan("blocks=" + blocks).schedule().blocks().stream()
            .map(it -> Integer.toString(it.size()))
            .collect(Collectors.joining(" ")));
  }

  @Test
  void shouldNotLeaveAnyLogOrLoadOutOfTheShortestRehearsal() {
    List<Point> essential = Rehearsal.essential(plan().profile().points());

    assertEquals(
        plan().profile().points().stream()
            .filter(it -> it.log().replicas() < 5)
            .collect(Collectors.toSet()),
        Set.copyOf(essential));
    assertEquals(16, Rehearsal.essential(plan("workloads.quorum=5/3/3").profile().points()).size());
  }

  @Test
  void shouldNotLeaveTheProcessesOfFurtherReplicasCold() {
    List<Point> points = plan("workloads.placement=processes").profile().points();

    assertTrue(points.stream().anyMatch(it -> it.log().replicas() == 5));
    assertEquals(Set.copyOf(points), Set.copyOf(Rehearsal.essential(points)));
  }

  @Test
  void shouldLeaveTheLastWindowsOfASlowRowTheOperationsThatItsP99Lacks() {
    RunPlan plan = plan();
    Point slow =
        plan.profile().points().stream().filter(it -> it.writers() == 64).findFirst().orElseThrow();
    WindowCost cost = new WindowCost(slow, plan.reuse(), DiskSpeed.TYPICAL);
    int last = plan.profile().blocks() - 1;
    ObservationBuilder earlier =
        Observation.of(slow.stored(), 0, 0)
            .time(Instant.EPOCH, 1)
            .readings(
                new Readings().put(Metric.COMMITS, 1_000).put(Metric.ACTIVE_NS, 1).withRatios());

    assertTrue(cost.minOperations(0, List.of()) * plan.profile().blocks() >= 1_000);
    assertEquals(250, cost.minOperations(last, List.of(earlier.ok())));
    assertEquals(1_250, cost.minOperations(last, List.of(earlier.disturbed("a pause"))));
  }

  @Test
  void shouldSkipTheWarmUpOnlyOfARowWhoseWritesInFlightOutlastIt() {
    RunPlan plan = plan();
    DiskSpeed slow = new DiskSpeed(5e6, 0.5);
    for (Point point : plan.profile().points()) {
      boolean waits = point.writers() == 64 && point.log().name().equals("sync");
      WarmUp warmUp =
          new WindowCost(point, plan.reuse(), slow).warmUp(plan.profile().limitsOf(point), false);

      assertEquals(waits, warmUp.equals(WarmUp.NONE), point.id());
    }
  }

  @Test
  void shouldLengthenOnlyTheWindowsOfALargeStoreToASnapshot() {
    for (String size : List.of("1KiB", "16KiB")) {
      Profile profile = plan("workloads.recordBytes=" + size).profile();
      long records = new LogSpace(profile.points().getLast(), profile.limits()).minRecords();
      assertEquals(size.equals("16KiB"), records > 4096, size);
    }
  }

  @Test
  void shouldAnnounceMoreTimeAndFewerBytesForASlowDisk() {
    DiskSpeed disk = new DiskSpeed(5_000_000, 0.05);
    Estimate slow = plan().estimate(disk, Floors.NONE);

    assertTrue(plan().estimate().timeNs() < Duration.ofMinutes(3).toNanos());
    assertTrue(slow.timeNs() > 1.3 * plan().estimate().timeNs());

    RunPlan whole = plan("observation.time=500ms"); // as long on either disk
    assertTrue(
        whole.estimate(disk, Floors.NONE).likelyBytes() < 0.8 * whole.estimate().likelyBytes());
  }

  @Test
  void shouldCorrectTheAnnouncedBytesOnlyIfTheFirstBlockIsFarFromThePlan() {
    RunPlan plan = plan();
    RunClock clock =
        new RunClock(plan, RunClock.deadline(plan, () -> 0), DiskSpeed.TYPICAL, Floors.NONE);
    long announced = plan.estimate().likelyBytes();
    assertTrue(clock.announcement(9).endsWith(Quantities.size(announced)));
    List<Point> block = plan.schedule().blocks().getFirst();
    long planned = plan.likelyBytes(block, DiskSpeed.TYPICAL);
    assertTrue(planned > announced / 8 && planned < announced / 2, "a block and the warm-up");

    assertEquals(
        "to judge by the first block, the run writes roughly " + Quantities.size(2 * announced),
        clock.correction(block, 2 * planned).orElseThrow());
    assertTrue(clock.correction(block, planned / 2).isPresent());
    assertEquals(Optional.empty(), clock.correction(block, planned + planned / 10));
    assertEquals(Optional.empty(), clock.correction(block, 0), "the device counts nothing");
  }

  @Test
  void shouldNotCountTheProbesOfLaterBlocksForTheFirst() {
    RunPlan plan = plan();
    long probeBytes = plan.likelyBytes(List.of(), DiskSpeed.TYPICAL); // half of two probes
    assertTrue(probeBytes > 0 && probeBytes <= 256 << 20, "bytes=" + probeBytes);
  }

  @Test
  void shouldBeginNoBlockThatWouldEndAfterTheDeadline() {
    RunPlan limited = new TimeLimit(Duration.ofMinutes(5).toNanos()).fitWindows(plan());

    assertEquals(9, blocksOf(Duration.ofSeconds(20), limited));
    assertEquals(3, blocksOf(Duration.ofSeconds(70), limited));
    assertEquals(9, blocksOf(Duration.ofSeconds(70), plan()));
  }

  private static int blocksOf(Duration each, RunPlan plan) {
    AtomicLong nowNs = new AtomicLong();
    RunClock clock =
        new RunClock(plan, RunClock.deadline(plan, nowNs::get), DiskSpeed.TYPICAL, Floors.NONE);
    int done = 0;
    while (done < plan.profile().blocks() && clock.allowsBlock(done)) {
      nowNs.addAndGet(each.toNanos());
      done++;
    }
    return done;
  }

  @Test
  void shouldRefuseADeadlineThatThisDiskCannotMeet() {
    RunPlan limited = new TimeLimit(Duration.ofMinutes(4).toNanos()).fitWindows(plan());
    Deadline deadline = RunClock.deadline(limited, () -> 0);
    Floors floors = Floors.NONE;

    assertTrue(
        new RunClock(limited, deadline, new DiskSpeed(1e6, 0.1), floors)
            .announcement(9)
            .contains("about 4 min,"));
    RunClock crawling = new RunClock(limited, deadline, new DiskSpeed(1e8, 0.005), floors);
    assertThrows(UsageException.class, () -> crawling.announcement(9));
  }
}

package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.model.Quantities;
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
  void shouldNotShortenTheSustainedRunWithTheWindows() {
    long timeNs = Duration.ofMinutes(3).toNanos();
    Profile shorter =
        new TimeLimit(timeNs).fitWindows(new TimeLimit(timeNs).fitBlocks(plan())).profile();

    assertEquals(5, shorter.blocks());
    assertTrue(shorter.limits().timeNs() < plan().profile().limits().timeNs());
    assertEquals(plan().profile().limits().sustainNs(), shorter.limits().sustainNs());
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
    Estimate slow = plan().estimate(new DiskSpeed(5_000_000, 0.05), Floors.NONE);

    assertTrue(plan().estimate().timeNs() < Duration.ofMinutes(5).toNanos());
    assertTrue(slow.timeNs() > 1.3 * plan().estimate().timeNs());
    assertTrue(slow.likelyBytes() < 0.8 * plan().estimate().likelyBytes());
  }

  @Test
  void shouldCorrectTheAnnouncedBytesOnlyIfTheFirstBlockIsFarFromThePlan() {
    RunPlan plan = plan();
    RunClock clock =
        new RunClock(plan, RunClock.deadline(plan, () -> 0), DiskSpeed.TYPICAL, Floors.NONE);
    long announced = plan.estimate().likelyBytes();
    assertTrue(clock.announcement(8).endsWith(Quantities.size(announced)));
    List<Point> block = plan.profile().points();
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

    assertEquals(8, blocksOf(Duration.ofSeconds(20), limited));
    assertEquals(3, blocksOf(Duration.ofSeconds(70), limited));
    assertEquals(8, blocksOf(Duration.ofSeconds(70), plan()));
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
            .announcement(8)
            .contains("about 4 min,"));
    RunClock crawling = new RunClock(limited, deadline, new DiskSpeed(1e8, 0.005), floors);
    assertThrows(UsageException.class, () -> crawling.announcement(8));
  }
}

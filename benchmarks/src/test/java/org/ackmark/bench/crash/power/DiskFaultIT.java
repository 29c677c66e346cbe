package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.driver.Commands;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverGuarantee;
import org.ackmark.bench.crash.driver.RehearsedDriver;
import org.ackmark.bench.crash.lab.CrashLoop;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.machine.device.PagedImage;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashVerdict;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Takes a careless program, its careful twin and a log through faults of a disk with ext4. */
@Timeout(300) // takes some seconds on an idle machine
class DiskFaultIT {
  private static final long SEED = Long.getLong("seed", 20_261_227);
  private static final long STALL_NS = 1_000_000_000;
  private static final Driver CARELESS = FaultControl.driver("put");
  private static final Driver CAREFUL = FaultControl.driver("put || exit 1");

  @TempDir private static Path folder;
  private static PowerHarness harness; // null if this machine has no such devices

  private final CrashNotes notes = new CrashNotes(_ -> {}, _ -> {});

  @BeforeAll
  static void open() throws IOException {
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
    FileSystemLike ext4 = new FileSystemLike(FileSystemType.EXT4, List.of(), "", List.of());
    harness = PowerHarness.open(ext4.withoutReservedBlocks(), folder.resolve("harness"));
  }

  @AfterAll
  static void close() throws IOException {
    if (harness != null) {
      harness.close();
    }
  }

  /** Returns the row of at most this many states. It ends at the first failure. */
  private CrashRow row(FaultedRuns runs, CrashClass fault, int states) throws Exception {
    DiskFaultTrial trial =
        new DiskFaultTrial(
            harness, runs, fault, runs.moments(STALL_NS), new SplittableRandom(SEED));
    CrashTally tally = new CrashTally();
    trial.run(
        tally,
        () -> tally.tried() >= states || !notes.failures().isEmpty(),
        new FaultFailures(folder.resolve("failed"), fault, notes));
    return trial.row(tally);
  }

  @ParameterizedTest
  @EnumSource(names = {"FULL", "EIO"})
  void shouldNotPassAProgramThatIgnoresTheError(CrashClass fault) throws Exception {
    assertTrue(row(DriverRuns.of(CARELESS, harness), fault, 40).broken(), () -> "seed=" + SEED);

    FailingState failure = notes.failures().getFirst();
    assertEquals(fault, failure.crashClass());
    assertTrue(
        failure
            .found()
            .matches(
                "(the disk|device write|device flush) .*; the program printed .*after"
                    + " remounting.*"),
        failure.found());
    Path kept = Path.of(failure.replay().replace("ackmark crash --replay ", ""));
    assertFalse(Reproducer.read(kept).again(folder.resolve("again")).valid());
  }

  @ParameterizedTest
  @EnumSource(names = {"FULL", "EIO"})
  void shouldNotBlameAProgramThatEndsAtTheError(CrashClass fault) throws Exception {
    CrashRow row = row(DriverRuns.of(CAREFUL, harness), fault, 3);

    assertEquals(CrashVerdict.KEPT, row.verdict(), () -> notes.failures() + " seed=" + SEED);
  }

  /** Returns the verdict once a command has met the faults that are planned for its steps. */
  private CrashVerdict fullAtSteps(String run, String check) throws Exception {
    FaultTiming littleSpace = new FaultTiming(1, 1, 1, 1, STALL_NS); // so that chance finds nothing
    Driver driver =
        Driver.of(run, "", DriverGuarantee.POWER, Driver.UNLESS_HUNG)
            .withCommands(new Commands("echo old >f", check, 60_000_000_000L, true));
    DriverRuns runs = DriverRuns.of(driver, harness);
    DiskFaultTrial trial =
        new DiskFaultTrial(harness, runs, CrashClass.FULL, littleSpace, new SplittableRandom(SEED));
    CrashTally tally = new CrashTally();
    trial.planSteps();
    trial.run(tally, () -> !trial.hasPlanned(), (_, _) -> {});
    return trial.row(tally).verdict();
  }

  @Test
  void shouldTakeTheSpaceThatASaveInPlaceHasFreed() throws Exception {
    assertEquals(CrashVerdict.BROKEN, fullAtSteps("echo new >f", "test -s f"));
    assertEquals(CrashVerdict.KEPT, fullAtSteps("echo new >t && mv t f", "test -s f"));
  }

  @Test
  void shouldFindAProgramThatIgnoresOnlyAShortWrite() throws Exception {
    String run = "dd if=/dev/zero of=t bs=3000000 count=1 || test -s t && mv t f";
    assertEquals(
        CrashVerdict.BROKEN, fullAtSteps(run, "grep -q old f || test $(wc -c <f) = 3000000"));
  }

  @Test
  void shouldNotBlameALogThatFailsAtTheError() throws Exception {
    TestedLog group = SmallLog.of(TestedLog.of(WalOptions.of(Variant.GROUP)));
    CrashRow row = row(new LogRuns(group, harness, new SplittableRandom(SEED)), CrashClass.EIO, 1);

    assertEquals(CrashVerdict.KEPT, row.verdict(), () -> notes.failures() + " seed=" + SEED);
  }

  @Test
  void shouldNotPassAProgramThatStopsWaitingForAStalledDevice() throws Exception {
    assertTrue(
        FaultControl.run(harness, CrashClass.STALL, STALL_NS, new SplittableRandom(SEED))
            .asIntended());
  }

  @Test
  void shouldNotCountAFaultThatNeverStruck() throws Exception {
    FaultInjection course =
        new FaultInjection(new FailedRequest(Recording.Request.WRITE, 1_000_000), 1);

    DriverRuns.of(CAREFUL, harness).through(course);

    assertTrue(course.story(CAREFUL.log()).isEmpty(), course.story(CAREFUL.log())::toString);
  }

  @Test
  void shouldNotWaitForOneHungRecoveryAfterAnother() throws Exception {
    DriverRuns runs = DriverRuns.of(CAREFUL, harness);
    Driver late =
        Driver.of(CAREFUL.command(), "", DriverGuarantee.POWER, 1)
            .withOperations(CAREFUL.operations());
    DriverRuns hanging =
        new DriverRuns(
            new RehearsedDriver(late, false),
            runs.harness(),
            runs.prepared(),
            runs.preparedFiles(),
            runs.held(),
            runs.recorded(),
            runs.continues());
    DiskFaultTrial trial =
        new DiskFaultTrial(
            harness, hanging, CrashClass.EIO, runs.moments(STALL_NS), new SplittableRandom(SEED));
    CrashTally tally = new CrashTally();

    trial.run(tally, () -> tally.tried() >= 20, (_, _) -> {});

    assertEquals(CrashLoop.MAX_HANGS, trial.row(tally).outcome().lateStarts());
  }

  @Test
  void shouldNotHideHowADriverBrokeTheProtocol() throws Exception {
    FaultedRuns talkative =
        new FaultedRuns() {
          @Override
          public CrashedLog log() {
            return CAREFUL.log();
          }

          @Override
          public CrashableRun next() {
            throw new AssertionError("each run has a fault");
          }

          @Override
          public PowerTrial.Runs mountedWith(String options) {
            throw new AssertionError("a fault needs no other mount options");
          }

          @Override
          public FaultTiming moments(long stallNs) {
            return new FaultTiming(1, 1, 1, 1, stallNs);
          }

          @Override
          public CrashableRun through(FaultInjection course) {
            throw new UsageException("it printed 'I/O error'");
          }
        };

    assertEquals(
        "the driver violated the protocol in 20 runs; it printed 'I/O error'",
        row(talkative, CrashClass.EIO, 1).reason());
    DiskFaultTrial trial =
        new DiskFaultTrial(
            harness,
            talkative,
            CrashClass.EIO,
            talkative.moments(STALL_NS),
            new SplittableRandom(SEED));
    assertFalse(trial.mayHaveMissedALoss());
    trial.run(new CrashTally(), () -> false, (_, _) -> {});
    assertTrue(trial.mayHaveMissedALoss());
  }

  @Test
  void shouldTellADamagedFileSystemFromASoundOne() throws Exception {
    PagedImage sound = harness.testedFs().empty();
    PagedImage damaged = sound.copy();
    damaged.write(PagedImage.PAGE_BYTES, ByteBuffer.allocate(64)); // the first group's descriptor

    assertFalse(harness.lanes().first().isDamaged(sound));
    assertTrue(harness.lanes().first().isDamaged(damaged));
  }
}

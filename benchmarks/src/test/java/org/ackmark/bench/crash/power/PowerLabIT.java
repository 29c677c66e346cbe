package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.killed.VictimRunner.Load;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.FailureGroups;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.power.Recording.Defect;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.results.judge.crash.CrashControl;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashVerdict;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the whole path from a log on a real file system to a row of the loss table. */
@Timeout(300) // takes some seconds on an idle machine
class PowerLabIT {
  private static final FileSystemLike EXT4 =
      new FileSystemLike(FileSystemType.EXT4, List.of(), "", List.of());
  private static final TestedLog GROUP = TestedLog.of(WalOptions.of(Variant.GROUP));
  private static final Load SHORT = new Load(200, 1, 8, 150, 100_000);

  @TempDir private Path folder;
  private final long seed = Long.getLong("seed", 20_261_123);

  @BeforeEach
  void needMeans() {
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
  }

  @Test
  void shouldFindLossesOnlyInTheControlsOfGroupCommit() throws Exception {
    CrashNotes notes = new CrashNotes(stage -> {}, detail -> {});
    Path failed = folder.resolve("failed");
    Path work = folder.resolve("work");

    new PowerLab(seed, StateBudget.ofStates(40), EXT4, work, failed).run(List.of(GROUP), notes);

    assertEquals(List.of(), notes.failures(), () -> "seed=" + seed);
    assertEquals(7, notes.controls().size());
    for (CrashControl control : notes.controls()) {
      assertTrue(control.asIntended(), () -> control + " seed=" + seed);
    }
    assertEquals(2, notes.rows().size());
    for (CrashRow row : notes.rows()) {
      assertEquals(CrashVerdict.KEPT, row.verdict(), () -> row + " seed=" + seed);
    }
    assertFalse(Files.exists(work), "it left something");
  }

  @Test
  void shouldGoOnAfterARecoveryThatLeavesAFileMapped() throws Exception {
    TestedFileSystem testedFs = TestedFileSystem.make(EXT4, folder.resolve("empty"));
    try (RecoveryLane lane = new RecoveryLane(testedFs, folder.resolve("lane"))) {
      for (int i = 0; i < 10; i++) { // more than a lane may abandon
        assertEquals(1, lane.<Integer>visit(testedFs.empty(), at -> mapped(at).capacity()));
      }
    }
  }

  private static MappedByteBuffer mapped(Path directory) throws IOException {
    try (RandomAccessFile file =
        new RandomAccessFile(directory.resolveSibling("mapped").toFile(), "rw")) {
      return file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 1);
    }
  }

  /** A kept state fails again, and drops no more writes than the failure needs. */
  @Test
  void shouldReproduceALossThatItShrank() throws Exception {
    TestedFileSystem testedFs = TestedFileSystem.make(EXT4, folder.resolve("empty"));
    TestedLog unsynced = SmallLog.of(TestedLog.of(WalOptions.of(Variant.DIRECT_UNSYNCED)));
    Path failed = folder.resolve("failed");
    try (Recorder recorder = new Recorder(folder);
        RecoveryLane lane = new RecoveryLane(testedFs, folder.resolve("lane"))) {
      RecordedRun run = recorder.record(unsynced, testedFs, new RecordScript(seed, 100), 0, SHORT);
      RecordedRun claimed = new RecordedRun(GROUP, testedFs, run.acks(), run.trace());
      CrashState state = losing(claimed, lane);
      StateVerdict verdict = verdict(claimed, state, lane);
      assertTrue(
          verdict.breaks(GROUP.log(), state.crashClass()), () -> "nothing was lost, seed=" + seed);

      SmallestFailures failures = new SmallestFailures(failed);
      failures.add(claimed, state, verdict, lane, null);

      assertEquals(1, failures.kept().size());
    }
    Reproducer saved = Reproducer.read(failed.resolve("power-group-ext4-1.gz"));
    assertEquals(1, saved.note().state().dropped().size(), "one lost write is enough");
    assertFalse(saved.again(folder.resolve("again")).valid());
    assertTrue(Files.readString(failed.resolve("power-group-ext4-1.txt")).contains("segment"));
  }

  /** A broken control is no loss of the tested program. */
  @Test
  void shouldReportALogThatFailsDuringAControl() throws Exception {
    CrashNotes notes = new CrashNotes(stage -> {}, detail -> {});
    try (PowerHarness harness = PowerHarness.open(EXT4, folder)) {
      TestedFileSystem damaged =
          harness
              .testedFs()
              .changed(
                  folder.resolve("changed"),
                  volume ->
                      Files.writeString(
                          volume.resolve("log/segment-000000000001"), "x".repeat(5_000)));
      PowerHarness broken =
          new PowerHarness(harness.recorder(), harness.tracer(), damaged, harness.lanes(), folder);
      new ControlCrashes(broken, new SplittableRandom(seed)).run(notes);
    }
    assertEquals(List.of(), notes.failures());
    assertEquals(
        List.of(false, false), notes.controls().stream().map(CrashControl::asIntended).toList());
  }

  private static StateVerdict verdict(RecordedRun run, CrashState state, RecoveryLane lane)
      throws IOException {
    RecoveryFinding found =
        lane.inspect(new TracePlayer(run.trace()).image(state), run.subject(), run.acks().script());
    return run.verdict(state, found);
  }

  /** Returns a state that drops all unflushed writes and loses a record. */
  private CrashState losing(RecordedRun run, RecoveryLane lane) throws IOException {
    CrashState last = null;
    for (FlushEpoch epoch : FlushEpoch.of(run.trace()).reversed()) {
      for (CrashState state : epoch.states(seed)) {
        if (state.shape() == CrashState.Shape.DROPPED) {
          last = state;
        }
      }
      if (verdict(run, last, lane).breaks(run.log(), last.crashClass())) {
        break;
      }
    }
    return last;
  }

  @Test
  void shouldKeepWhatWasAcknowledgedBeforeADeviceFailed() throws Exception {
    try (PowerHarness harness = PowerHarness.open(EXT4, folder)) {
      SmallestFailures failures = new SmallestFailures(folder.resolve("failed"));
      DeviceErrorTrials defects =
          new DeviceErrorTrials(
              harness, failures, new SplittableRandom(seed), new FailureGroups(Set.of()));
      for (Defect defect : Defect.values()) {
        assertEquals(
            0,
            defects.broken(GROUP, defect),
            () -> defect.text() + ": " + failures.kept() + " seed=" + seed);
      }
      TestedLog direct = TestedLog.of(WalOptions.of(Variant.DIRECT)); // a block for each record
      assertEquals(0, defects.broken(direct, Defect.DISK_FULL), () -> "seed=" + seed);
    }
  }
}

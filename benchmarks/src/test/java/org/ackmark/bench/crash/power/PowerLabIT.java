package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.killed.KillLab;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.power.Recording.Defect;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.results.crash.CrashControl;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.CrashVerdict;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** From a log on a real file system to a row of the loss table. */
@Timeout(300) // some seconds, on a machine that does nothing else
class PowerLabIT {
  private static final FileSystemLike EXT4 =
      new FileSystemLike(FileSystemType.EXT4, List.of(), "", List.of());
  private static final TestedLog GROUP = TestedLog.of(WalOptions.of(Variant.GROUP));
  private static final Recorder.Drive SHORT = new Recorder.Drive(200, 1, 8, 150, 100_000, null);

  @TempDir private Path folder;
  private final long seed = Long.getLong("seed", 20_261_123);

  @BeforeEach
  void needMeans() {
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
  }

  @Test
  void shouldFindThatGroupCommitLosesNothingAndThatItsControlsDo() throws Exception {
    CrashNotes notebook = new CrashNotes(stage -> {}, detail -> {});
    Path failed = folder.resolve("failed");
    Path work = folder.resolve("work");

    new PowerLab(seed, StateBudget.ofStates(40), EXT4, work, failed).run(List.of(GROUP), notebook);

    assertEquals(List.of(), notebook.failures(), () -> "seed=" + seed);
    assertEquals(7, notebook.controls().size());
    for (CrashControl control : notebook.controls()) {
      assertTrue(control.asIntended(), () -> control + " seed=" + seed);
    }
    assertEquals(2, notebook.rows().size());
    for (CrashRow row : notebook.rows()) {
      assertEquals(CrashVerdict.KEPT, row.verdict(), () -> row + " seed=" + seed);
    }
    assertFalse(Files.exists(work), "it left something");
  }

  /** What is kept of a failure fails again, and lost no more than it takes. */
  @Test
  void shouldReproduceALossThatItShrank() throws Exception {
    TestedFileSystem ground = TestedFileSystem.make(EXT4, folder.resolve("empty"));
    TestedLog unsynced = KillLab.small(TestedLog.of(WalOptions.of(Variant.DIRECT_UNSYNCED)));
    Path failed = folder.resolve("failed");
    try (Recorder recorder = new Recorder(folder);
        RecoveryLane lane = new RecoveryLane(ground, folder.resolve("lane"))) {
      RecordedRun run = recorder.record(unsynced, ground, new RecordScript(seed, 100), 0, SHORT);
      RecordedRun claimed = new RecordedRun(GROUP, ground, run.lives(), run.tape());
      CrashState state = losing(claimed, lane);
      StateVerdict verdict = verdict(claimed, state, lane);
      assertTrue(verdict.breaks(GROUP.log()), () -> "nothing was lost, seed=" + seed);

      SmallestFailures culprits = new SmallestFailures(failed);
      culprits.add(claimed, state, verdict, lane);

      assertEquals(1, culprits.kept().size());
    }
    Reproducer saved = Reproducer.read(failed.resolve("power-group-ext4-1.gz"));
    assertEquals(1, saved.note().state().dropped().size(), "one lost write is enough");
    assertFalse(saved.again(folder.resolve("again")).sound());
    assertTrue(Files.readString(failed.resolve("power-group-ext4-1.txt")).contains("segment"));
  }

  /** A control that meets a log it did not expect to be broken must not hide it. */
  @Test
  void shouldReportALogThatFailsDuringAControl() throws Exception {
    CrashNotes notebook = new CrashNotes(stage -> {}, detail -> {});
    try (PowerRig rig = PowerRig.open(EXT4, folder)) {
      TestedFileSystem damaged =
          rig.ground()
              .changed(
                  folder.resolve("changed"),
                  volume ->
                      Files.writeString(
                          volume.resolve("log/segment-000000000001"), "x".repeat(5_000)));
      PowerRig broken = new PowerRig(rig.recorder(), damaged, rig.lanes(), folder);
      SmallestFailures culprits = new SmallestFailures(folder.resolve("failed"));
      new ControlCrashes(broken, culprits, new SplittableRandom(seed)).run(notebook);
    }
    assertEquals(1, notebook.failures().size());
  }

  private static StateVerdict verdict(RecordedRun run, CrashState state, RecoveryLane lane)
      throws IOException {
    RecoveryFinding found =
        lane.inspect(new TapePlayer(run.tape()).image(state), run.subject(), run.lives().script());
    return StateVerdict.of(run, state, found);
  }

  /** Of the states in which the device lost all that it could, one that lost a record. */
  private CrashState losing(RecordedRun run, RecoveryLane lane) throws IOException {
    CrashState last = null;
    for (FlushEpoch epoch : FlushEpoch.of(run.tape()).reversed()) {
      for (CrashState state : epoch.states(seed)) {
        if (state.shape() == CrashState.Shape.DROPPED) {
          last = state;
        }
      }
      if (verdict(run, last, lane).breaks(run.log())) {
        break;
      }
    }
    return last;
  }

  @Test
  void shouldKeepWhatWasAcknowledgedBeforeADeviceFailed() throws Exception {
    try (PowerRig rig = PowerRig.open(EXT4, folder)) {
      SmallestFailures culprits = new SmallestFailures(folder.resolve("failed"));
      Defects defects = new Defects(rig, culprits, new SplittableRandom(seed));
      for (Defect defect : Defect.values()) {
        assertEquals(
            0,
            defects.broken(GROUP, defect),
            () -> defect.text() + ": " + culprits.kept() + " seed=" + seed);
      }
      TestedLog direct = TestedLog.of(WalOptions.of(Variant.DIRECT)); // a block for each record
      assertEquals(0, defects.broken(direct, Defect.DISK_FULL), () -> "seed=" + seed);
    }
  }
}

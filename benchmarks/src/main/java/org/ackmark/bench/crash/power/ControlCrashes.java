package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.bench.crash.killed.AcknowledgementTimes;
import org.ackmark.bench.crash.killed.VictimRunner;
import org.ackmark.bench.crash.killed.VictimRunner.Load;
import org.ackmark.bench.crash.killed.VictimRunner.LogFailedException;
import org.ackmark.bench.crash.killed.VictimRunner.Supervision;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.MemoryDevice;
import org.ackmark.bench.machine.device.MountedFileSystem;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashControl;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * Runs control experiments on one file system: crashes with a known outcome, which verify that the
 * power loss test can detect data loss. Not thread-safe.
 */
record ControlCrashes(PowerHarness harness, SplittableRandom random) {
  private static final int STATES = 30;

  /**
   * A load without snapshots: even a log that never syncs does so for a snapshot, and would then
   * lose nothing.
   */
  private static final Load LOAD = new Load(300, 1, 8, 0, 100_000);

  /** A load for a control that one state decides. It still fills more than one segment. */
  private static final Load SHORT_LOAD = new Load(100, 1, 8, 0, 100_000);

  private static final int VALUE_BYTES = 200;

  /**
   * Runs the controls. One that fails says nothing about the tested program, so it only prevents a
   * verdict.
   */
  void run(CrashNotes notes) throws IOException, InterruptedException {
    try {
      runControls(notes);
    } catch (LogFailedException e) {
      for (CrashClass crashClass : List.of(CrashClass.KERNEL, CrashClass.POWER)) {
        notes.add(
            new CrashControl(
                e.label() + ", before a " + crashClass.label() + " test",
                crashClass,
                harness.testedFs().type().text(),
                e.label() + " writes its records",
                e.getMessage(),
                false));
      }
    }
  }

  private void runControls(CrashNotes notes) throws IOException, InterruptedException {
    TestedFileSystem testedFs = harness.testedFs();
    notes.progress("controls on " + testedFs.type().text());
    RecordedRun group = record(Variant.GROUP, testedFs, LOAD);
    notes.add(control("group, lying flush", CrashClass.POWER, true, lying(group)));
    notes.add(control("group, cache kept", CrashClass.KERNEL, false, group));
    if (testedFs.type() == FileSystemType.EXT4) {
      RecordedRun unordered = record(Variant.GROUP, testedFs.mounted("barrier=0"), SHORT_LOAD);
      notes.add(control("group, barrier=0", CrashClass.POWER, true, unordered));
    }
    if (testedFs.type()
        != FileSystemType.BTRFS) { // btrfs is copy-on-write: data needs a metadata update
      RecordedRun direct = record(Variant.DIRECT_UNSYNCED, testedFs, LOAD);
      notes.add(control("direct writes, cache kept", CrashClass.KERNEL, false, direct));
      notes.add(control("direct writes, cache lost", CrashClass.POWER, true, direct));
      RecordedRun synced = stopped(Variant.GROUP);
      notes.add(control("group, kernel stopped", CrashClass.KERNEL, false, synced));
      RecordedRun buffered = stopped(Variant.BUFFERED);
      notes.add(control("buffered, kernel stopped", CrashClass.KERNEL, true, buffered));
    }
  }

  private RecordedRun record(Variant variant, TestedFileSystem on, Load load)
      throws IOException, InterruptedException {
    TestedLog subject = SmallLog.of(TestedLog.of(WalOptions.of(variant)));
    RecordScript script = new RecordScript(random.nextLong(), VALUE_BYTES);
    return harness.recorder().record(subject, on, script, 0, load);
  }

  /** Returns the same run on a device that ignores flushes from the middle on. */
  private static RecordedRun lying(RecordedRun run) {
    return run.withTrace(run.trace().lyingFrom(run.trace().events().size() / 2));
  }

  /**
   * Simulates a kernel crash with the kernel's own means: shuts down the file system under a log,
   * so that data in the page cache is never written. The trace has no events but the cut. This
   * confirms that {@link CrashState.Shape#KEPT} corresponds to such a crash. Not possible on btrfs.
   */
  private RecordedRun stopped(Variant variant) throws IOException, InterruptedException {
    TestedLog subject = SmallLog.of(TestedLog.of(WalOptions.of(variant)));
    TestedFileSystem testedFs = harness.testedFs();
    AcknowledgementTimes acks =
        new AcknowledgementTimes(
            new RecordScript(random.nextLong(), VALUE_BYTES), 0, /* keepsShown= */ true);
    try (MemoryDevice device = MemoryDevice.open("stopped", testedFs.empty().sizeBytes())) {
      device.load(testedFs.empty());
      long stoppedNs;
      try (MountedFileSystem volume =
          testedFs.mount(device.path(), harness.folder().resolve("stopped"))) {
        Path directory = volume.folder().resolve(TestedFileSystem.DIRECTORY);
        VictimRunner victims = harness.recorder().victims;
        stoppedNs =
            victims.run(subject, directory, acks, SHORT_LOAD, Supervision.NONE, volume::shutDown);
      }
      BlockTrace trace = new BlockTrace(device.contents(), List.of(new DeviceEvent.Cut(stoppedNs)));
      return new RecordedRun(subject, testedFs, acks, trace);
    }
  }

  private List<StateSelection.Chosen> states(RecordedRun run, CrashClass crashClass) {
    if (run.trace().events().size() == 1) { // the kernel was stopped
      return StateSelection.these(
          run.trace(), List.of(new CrashState(CrashState.Shape.KEPT, 0, 0, List.of())));
    }
    List<StateSelection.Chosen> states =
        StateSelection.of(run.trace(), 8 * STATES, random.nextLong()).stream()
            .filter(chosen -> chosen.state().crashClass() == crashClass)
            .toList();
    return states.subList(Math.max(0, states.size() - STATES), states.size());
  }

  /**
   * Crashes a run, and compares the result with the expected one.
   *
   * @param loses whether the log must lose a record or refuse to start, instead of keeping all
   */
  private CrashControl control(String name, CrashClass crashClass, boolean loses, RecordedRun run)
      throws IOException, InterruptedException {
    List<StateSelection.Chosen> states = states(run, crashClass);
    AtomicInteger tried = new AtomicInteger();
    AtomicInteger losing = new AtomicInteger();
    harness
        .lanes()
        .judge(
            run,
            states,
            () -> losing.get() > 0, // the first loss decides either kind of control
            (chosen, verdict, lane) -> {
              if (!verdict.isIntact()) {
                losing.incrementAndGet();
              }
              tried.incrementAndGet();
            });
    return new CrashControl(
        name,
        crashClass,
        harness.testedFs().type().text(),
        run.subject().label() + (loses ? " loses records or fails to recover" : " loses nothing"),
        "data loss or failed recovery in %s of %s crash states".formatted(losing, tried),
        loses ? losing.get() > 0 : losing.get() == 0 && tried.get() > 0);
  }
}

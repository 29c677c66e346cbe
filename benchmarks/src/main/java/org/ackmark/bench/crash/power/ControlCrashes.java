package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.bench.crash.killed.KillLab;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.LogFailedException;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.MemoryDevice;
import org.ackmark.bench.machine.device.MountedFileSystem;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashControl;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * Crashes with a known result on one file system. They prove that a lack of losses in the other
 * results means something. For one thread.
 */
record ControlCrashes(PowerRig rig, SmallestFailures culprits, SplittableRandom random) {
  private static final int STATES = 30;

  /**
   * Without snapshots, because even a log that never syncs does so for a snapshot, and would lose
   * nothing.
   */
  private static final Recorder.Drive DRIVE = new Recorder.Drive(300, 1, 8, 0, 100_000, null);

  private static final int VALUE_BYTES = 200;

  /**
   * Runs the controls. A log that breaks its guarantee on a working device is reported like any
   * other.
   */
  void run(CrashNotes notebook) throws IOException, InterruptedException {
    try {
      hold(notebook);
    } catch (LogFailedException e) {
      culprits.add(rig.ground(), e);
    } finally {
      culprits.kept().forEach(notebook::add);
    }
  }

  private void hold(CrashNotes notebook) throws IOException, InterruptedException {
    TestedFileSystem ground = rig.ground();
    notebook.progress("controls on " + ground.type().text());
    RecordedRun group = record(Variant.GROUP, ground);
    notebook.add(control("group, lying flush", CrashClass.POWER, true, lying(group), false));
    notebook.add(control("group, cache kept", CrashClass.KERNEL, false, group, true));
    if (ground.type() == FileSystemType.EXT4) {
      RecordedRun unordered = record(Variant.GROUP, ground.mounted("barrier=0"));
      notebook.add(control("group, barrier=0", CrashClass.POWER, true, unordered, false));
    }
    if (ground.type()
        != FileSystemType.BTRFS) { // btrfs writes to new places, and then updates metadata
      RecordedRun direct = record(Variant.DIRECT_UNSYNCED, ground);
      notebook.add(control("direct writes, cache kept", CrashClass.KERNEL, false, direct, true));
      notebook.add(control("direct writes, cache lost", CrashClass.POWER, true, direct, true));
      RecordedRun synced = stopped(Variant.GROUP);
      notebook.add(control("group, kernel stopped", CrashClass.KERNEL, false, synced, true));
      RecordedRun buffered = stopped(Variant.BUFFERED);
      notebook.add(control("buffered, kernel stopped", CrashClass.KERNEL, true, buffered, true));
    }
  }

  private RecordedRun record(Variant variant, TestedFileSystem on)
      throws IOException, InterruptedException {
    TestedLog subject = KillLab.small(TestedLog.of(WalOptions.of(variant)));
    RecordScript script = new RecordScript(random.nextLong(), VALUE_BYTES);
    return rig.recorder().record(subject, on, script, 0, DRIVE);
  }

  /** Returns the same run on a device that ignores flushes from the middle on. */
  private static RecordedRun lying(RecordedRun run) {
    DeviceTape tape = run.tape().lyingFrom(run.tape().events().size() / 2);
    return new RecordedRun(run.subject(), run.ground(), run.lives(), tape);
  }

  /**
   * Simulates a crash of the kernel with the kernel's own means: shuts down the file system under a
   * log, so that data in the page cache is never written. The tape has no events but the cut. This
   * confirms that {@link CrashState.Shape#KEPT} corresponds to such a crash. Not possible on btrfs.
   */
  private RecordedRun stopped(Variant variant) throws IOException, InterruptedException {
    TestedLog subject = KillLab.small(TestedLog.of(WalOptions.of(variant)));
    TestedFileSystem ground = rig.ground();
    AcknowledgementTimes lives =
        new AcknowledgementTimes(
            new RecordScript(random.nextLong(), VALUE_BYTES), 0, /* keepsShown= */ true);
    try (MemoryDevice device = MemoryDevice.open("stopped", ground.empty().sizeBytes())) {
      device.load(ground.empty());
      long stoppedNs;
      try (MountedFileSystem volume =
          ground.mount(device.path(), rig.folder().resolve("stopped"))) {
        stoppedNs =
            rig.recorder()
                .drive(
                    subject,
                    volume.folder().resolve(TestedFileSystem.DIRECTORY),
                    lives,
                    DRIVE,
                    volume::shutDown);
      }
      DeviceTape tape = new DeviceTape(device.contents(), List.of(new DeviceEvent.Cut(stoppedNs)));
      return new RecordedRun(subject, ground, lives, tape);
    }
  }

  private List<StateSelection.Chosen> states(RecordedRun run, CrashClass crashClass) {
    if (run.tape().events().size() == 1) { // the kernel was stopped
      return StateSelection.these(
          run.tape(), List.of(new CrashState(CrashState.Shape.KEPT, 0, 0, List.of())));
    }
    List<StateSelection.Chosen> states =
        StateSelection.of(run.tape(), 8 * STATES, random.nextLong()).stream()
            .filter(chosen -> chosen.state().crashClass() == crashClass)
            .toList();
    return states.subList(Math.max(0, states.size() - STATES), states.size());
  }

  /**
   * Crashes a run, and compares the result with what is known.
   *
   * @param loses whether the log must lose a record or refuse to start, instead of keeping all
   * @param honest whether the device worked, so that the log is at fault if it breaks its guarantee
   */
  private CrashControl control(
      String name, CrashClass crashClass, boolean loses, RecordedRun run, boolean honest)
      throws IOException, InterruptedException {
    List<StateSelection.Chosen> states = states(run, crashClass);
    AtomicInteger losing = new AtomicInteger();
    rig.lanes()
        .judge(
            run,
            states,
            () -> false,
            (chosen, verdict, lane) -> {
              if (!verdict.found().sound() || verdict.loss().records() > 0) {
                losing.incrementAndGet();
              }
              if (honest && verdict.breaks(run.log())) {
                culprits.add(run, chosen.state(), verdict, lane);
              }
            });
    return new CrashControl(
        name,
        crashClass,
        rig.ground().type().text(),
        run.subject().label() + (loses ? " loses records, or does not start" : " loses nothing"),
        "lost records or a refused start in %s of %s states".formatted(losing, states.size()),
        loses ? losing.get() > 0 : losing.get() == 0 && !states.isEmpty());
  }
}

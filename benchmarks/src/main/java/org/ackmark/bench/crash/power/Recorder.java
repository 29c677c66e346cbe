package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.bench.crash.killed.VictimProcess;
import org.ackmark.bench.crash.killed.VictimTask;
import org.ackmark.bench.crash.lab.LogFailedException;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.device.FuseBlockDevices;
import org.ackmark.bench.machine.device.MountedFileSystem;

/**
 * Lets a log write on a recorded device in a separate process, and then cuts the power. For one
 * thread.
 */
final class Recorder implements AutoCloseable {
  private static final long PATIENCE_NS = 60_000_000_000L;
  private static final int LOOK_MS = 2;

  /** Without an acknowledgement for this long, the log has stopped. */
  private static final long STALLED_NS = 500_000_000;

  /**
   * How to use a log.
   *
   * @param records number of records that each process acknowledges
   * @param lives number of successive processes; each except the last is killed, and the next one
   *     recovers
   * @param outstanding largest number of records that wait for their acknowledgement
   * @param snapshotEvery number of records between snapshots; 0 for none
   * @param paceNs shortest time between two writes
   * @param defect fault of the device at the end; null for none. The power is cut when the log has
   *     stopped
   */
  record Drive(
      long records,
      int lives,
      int outstanding,
      long snapshotEvery,
      long paceNs,
      Recording.Defect defect) {}

  private final FuseBlockDevices rig;
  private final Path folder;
  private int started;
  private VictimProcess next; // starts while the states of the last run are examined

  /** Creates a recorder that uses {@code folder} for its mounts and the output of its processes. */
  Recorder(Path folder) throws IOException {
    this.folder = folder;
    this.rig = FuseBlockDevices.open(folder);
    try {
      this.next = start();
    } catch (IOException e) {
      rig.close();
      throw e;
    }
  }

  private VictimProcess start() throws IOException {
    return VictimProcess.startPreferred(folder.resolve("victim-" + ++started + ".txt"));
  }

  private VictimProcess victim() throws IOException {
    VictimProcess ready = next;
    next = start();
    return ready;
  }

  /**
   * Records a log on {@code ground}.
   *
   * @param script records that exist already, if any
   * @param heldLsn last of these records
   */
  RecordedRun record(
      TestedLog subject, TestedFileSystem ground, RecordScript script, long heldLsn, Drive drive)
      throws IOException, InterruptedException {
    AcknowledgementTimes lives = new AcknowledgementTimes(script, heldLsn, subject.isOurs());
    DeviceTape tape =
        record(
            ground,
            (directory, recording) -> {
              try (WakeUpDelay late = new WakeUpDelay()) {
                drive(subject, directory, lives, drive, () -> end(recording, lives, drive));
                lives.learntLate(late.mostNs());
              }
            });
    return new RecordedRun(subject, ground, lives, tape);
  }

  /** Something that other processes do in a directory until the power is cut. */
  @FunctionalInterface
  interface Work {
    /** Cuts the recording while the processes run, and ends them. */
    void in(Path directory, Recording recording) throws IOException, InterruptedException;
  }

  /** Records what happens to a device with the content of {@code ground}. */
  DeviceTape record(TestedFileSystem ground, Work work) throws IOException, InterruptedException {
    Recording recording = new Recording(ground.empty(), Recording.FLUSH_NS);
    try (FuseBlockDevices.Device device = rig.attach("recorded", recording);
        MountedFileSystem volume = ground.mount(device.path(), folder.resolve("recorded"))) {
      work.in(volume.folder().resolve(TestedFileSystem.DIRECTORY), recording);
    }
    return recording.cut();
  }

  /** Ends a run while the last process still writes. */
  @FunctionalInterface
  interface End {
    void come() throws IOException, InterruptedException;
  }

  /**
   * Lets processes write to a log until the end of the run.
   *
   * @return time at which the end began
   */
  long drive(TestedLog subject, Path directory, AcknowledgementTimes lives, Drive drive, End end)
      throws IOException, InterruptedException {
    long endedNs = 0;
    for (int life = 1; life <= drive.lives(); life++) {
      try (VictimProcess victim = victim()) {
        victim.serve(orders(directory, subject, lives, drive), lives);
        await(subject, lives, life, drive);
        if (life == drive.lives()) {
          endedNs = System.nanoTime();
          end.come();
        }
        victim.kill();
      }
    }
    return endedNs;
  }

  private static VictimTask orders(
      Path directory, TestedLog subject, AcknowledgementTimes lives, Drive drive) {
    return new VictimTask(
        directory.toString(),
        subject,
        lives.script(),
        drive.outstanding(),
        drive.snapshotEvery(),
        null,
        drive.paceNs(),
        false);
  }

  private static void end(Recording recording, AcknowledgementTimes lives, Drive drive)
      throws InterruptedException {
    if (drive.defect() != null) {
      recording.begin(drive.defect());
      awaitStalled(lives);
    }
    recording.cut();
    recording.mend(); // allows unmounting the file system
  }

  private static void await(TestedLog subject, AcknowledgementTimes lives, int life, Drive drive)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + PATIENCE_NS;
    while (lives.count() < life || lives.acknowledgedInLast() < drive.records()) {
      if (lives.failure().isPresent()) {
        if (drive.defect() == Recording.Defect.DISK_FULL) {
          return; // this log needs more space than others, so the disk is full earlier
        }
        throw new LogFailedException(
            subject, "it failed on a working device: " + lives.failure().get());
      }
      if (System.nanoTime() > deadline) {
        throw new LogFailedException(
            subject,
            "it acknowledged only %s records in %s s"
                .formatted(lives.acknowledgedInLast(), PATIENCE_NS / 1_000_000_000));
      }
      Thread.sleep(LOOK_MS);
    }
  }

  private static void awaitStalled(AcknowledgementTimes lives) throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE_NS;
    long last = -1;
    for (long sinceNs = System.nanoTime(); System.nanoTime() - sinceNs < STALLED_NS; ) {
      if (lives.acknowledgedInLast() != last) {
        last = lives.acknowledgedInLast();
        sinceNs = System.nanoTime();
      }
      if (System.nanoTime() > deadline) {
        return; // the log never noticed the fault; the states will show its losses
      }
      Thread.sleep(LOOK_MS);
    }
  }

  @Override
  public void close() throws IOException {
    next.close();
    rig.close();
  }
}

package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.bench.crash.killed.AcknowledgementTimes;
import org.ackmark.bench.crash.killed.VictimRunner;
import org.ackmark.bench.crash.killed.VictimRunner.Load;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.lab.WakeUpDelay;
import org.ackmark.bench.machine.device.FuseBlockDevices;
import org.ackmark.bench.machine.device.MountedFileSystem;

/**
 * Records the writes and flushes that other processes send to an emulated block device, and then
 * simulates a power loss. Not thread-safe.
 */
final class Recorder implements AutoCloseable {
  private static final long TIMEOUT_NS = 60_000_000_000L;
  private static final int POLL_INTERVAL_MS = 2;

  /** A log that acknowledges nothing for this long has stopped. */
  private static final long STALLED_NS = 500_000_000;

  private final FuseBlockDevices devices;
  private final Path folder;
  final VictimRunner victims;

  /** Creates a recorder that uses {@code folder} for its mounts and the output of its processes. */
  Recorder(Path folder) throws IOException {
    this.folder = folder;
    this.devices = FuseBlockDevices.open(folder);
    try {
      this.victims = new VictimRunner(folder);
    } catch (IOException e) {
      devices.close();
      throw e;
    }
  }

  /**
   * Records a log on a working device.
   *
   * @param script records that exist already, if any
   * @param heldLsn last of these records
   */
  RecordedRun record(
      TestedLog subject, TestedFileSystem testedFs, RecordScript script, long heldLsn, Load load)
      throws IOException, InterruptedException {
    return record(subject, testedFs, script, heldLsn, load, null);
  }

  /**
   * Records a log on a device that may fail after the load. The power is then cut when the log has
   * stopped.
   *
   * @param defect null for none
   */
  RecordedRun record(
      TestedLog subject,
      TestedFileSystem testedFs,
      RecordScript script,
      long heldLsn,
      Load load,
      Recording.Defect defect)
      throws IOException, InterruptedException {
    AcknowledgementTimes acks = new AcknowledgementTimes(script, heldLsn, subject.isOurs());
    // A log that needs more space than others fills the disk before its load is written.
    boolean mayFail = defect == Recording.Defect.DISK_FULL;
    BlockTrace trace =
        record(
            testedFs,
            (directory, recording) -> {
              try (WakeUpDelay late = new WakeUpDelay()) {
                victims.run(
                    subject, directory, acks, load, mayFail, () -> end(recording, acks, defect));
                acks.setDelays(late.delays());
              }
            });
    return new RecordedRun(subject, testedFs, acks, trace);
  }

  /** Records a new log that is taken through a fault, until its file system is unmounted. */
  RecordedRun record(
      TestedLog subject,
      TestedFileSystem testedFs,
      RecordScript script,
      Load load,
      FaultInjection course)
      throws IOException, InterruptedException {
    AcknowledgementTimes acks = new AcknowledgementTimes(script, 0, subject.isOurs());
    BlockTrace trace =
        record(
            testedFs,
            (directory, recording) -> {
              course.arm(directory, recording);
              VictimRunner.RunningLog log = victims.begin(subject, directory, acks, load);
              try (log;
                  WakeUpDelay late = new WakeUpDelay()) {
                course.accompany(log);
                acks.setDelays(late.delays());
              }
              course.ended(log);
            });
    return new RecordedRun(subject, testedFs, acks, trace);
  }

  /** The work of other processes in a directory until the power is cut. */
  @FunctionalInterface
  interface Work {
    /** Ends the processes. The recording includes the unmount unless this method stops it first. */
    void in(Path directory, Recording recording) throws IOException, InterruptedException;
  }

  /** Records the events of a device that starts with the given file system. */
  BlockTrace record(TestedFileSystem testedFs, Work work) throws IOException, InterruptedException {
    Recording recording = new Recording(testedFs.empty(), Recording.FLUSH_NS);
    try (FuseBlockDevices.Device device = devices.attach("recorded", recording);
        MountedFileSystem volume = testedFs.mount(device.path(), folder.resolve("recorded"))) {
      work.in(volume.folder().resolve(TestedFileSystem.DIRECTORY), recording);
    }
    return recording.cut();
  }

  private static void end(Recording recording, AcknowledgementTimes acks, Recording.Defect defect)
      throws InterruptedException {
    if (defect != null) {
      recording.begin(defect);
      awaitStalled(acks);
    }
    recording.cut();
    recording.mend(); // allows unmounting the file system
  }

  private static void awaitStalled(AcknowledgementTimes acks) throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT_NS;
    long last = -1;
    for (long sinceNs = System.nanoTime(); System.nanoTime() - sinceNs < STALLED_NS; ) {
      if (acks.acknowledgedInLast() != last) {
        last = acks.acknowledgedInLast();
        sinceNs = System.nanoTime();
      }
      if (System.nanoTime() > deadline) {
        return; // the log never noticed the fault; the states will show its losses
      }
      Thread.sleep(POLL_INTERVAL_MS);
    }
  }

  @Override
  public void close() throws IOException {
    victims.close();
    devices.close();
  }
}

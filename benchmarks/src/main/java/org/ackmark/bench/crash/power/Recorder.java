package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.bench.crash.killed.AcknowledgementTimes;
import org.ackmark.bench.crash.killed.VictimRunner;
import org.ackmark.bench.crash.killed.VictimRunner.Load;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.lab.WakeUpDelay;
import org.ackmark.bench.machine.device.FuseBlockDevices;
import org.ackmark.bench.machine.device.MountedFileSystem;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.trace.RecordedCalls;
import org.ackmark.bench.trace.pause.CallGate;

/**
 * Records the writes and flushes that other processes send to an emulated block device, and then
 * simulates a power loss. Not thread-safe.
 */
final class Recorder implements AutoCloseable {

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
    return record(subject, testedFs, script, heldLsn, load, Surroundings.QUIET, null);
  }

  /** Runs the processes of a log, and returns their calls on the files in a directory. */
  @FunctionalInterface
  interface Tracer {
    RecordedCalls record(Path directory, Tasks.Action<CallGate> work)
        throws IOException, InterruptedException;
  }

  /** Records a log while something else happens to its disk. The tracer may be null. */
  RecordedRun record(
      TestedLog subject,
      TestedFileSystem testedFs,
      RecordScript script,
      long heldLsn,
      Load load,
      Surroundings surroundings,
      Tracer tracer)
      throws IOException, InterruptedException {
    AcknowledgementTimes acks = new AcknowledgementTimes(script, heldLsn, subject.isOurs());
    AtomicReference<RecordedCalls> calls = new AtomicReference<>(RecordedRun.UNTRACED);

    BlockTrace trace =
        record(
            testedFs,
            (directory, recording) -> {
              try (WakeUpDelay late = new WakeUpDelay()) {
                surroundings.surround(
                    directory,
                    recording,
                    acks,
                    (supervision, beforeCut) -> {
                      Tasks.Task cut =
                          () -> {
                            beforeCut.run();
                            recording.cut();
                            recording.mend(); // allows unmounting the file system
                          };
                      Tasks.Action<VictimRunner.Supervision> run =
                          under -> victims.run(subject, directory, acks, load, under, cut);
                      if (tracer == null) {
                        run.on(supervision);
                      } else {
                        calls.set(
                            tracer.record(directory, gate -> run.on(supervision.behind(gate))));
                      }
                    });
                acks.setDelays(late.delays());
              }
            });
    return new RecordedRun(subject, testedFs, acks, trace).withCalls(calls.get());
  }

  /** Records a new log that is taken through a fault, until its file system is unmounted. */
  RecordedRun record(
      TestedLog subject,
      TestedFileSystem testedFs,
      RecordScript script,
      Load load,
      FaultInjection course,
      Tracer tracer)
      throws IOException, InterruptedException {
    AcknowledgementTimes acks = new AcknowledgementTimes(script, 0, subject.isOurs());
    AtomicReference<RecordedCalls> calls = new AtomicReference<>();
    BlockTrace trace =
        record(
            testedFs,
            (directory, recording) -> {
              course.arm(directory, recording);
              calls.set(
                  tracer.record(
                      directory,
                      gate -> {
                        VictimRunner.RunningLog log =
                            victims.begin(subject, directory, acks, load, gate);
                        try (log;
                            WakeUpDelay late = new WakeUpDelay()) {
                          course.accompany(log);
                          acks.setDelays(late.delays());
                        }
                        course.ended(log);
                      }));
            });
    return new RecordedRun(subject, testedFs, acks, trace).withCalls(calls.get());
  }

  /** The work of other processes in a directory until the power is cut. */
  @FunctionalInterface
  interface Work {
    /** Ends the processes. The recording includes the unmount unless this method stops it first. */
    void in(Path directory, Recording recording) throws IOException, InterruptedException;
  }

  /** Returns where a recorder that uses {@code folder} mounts its file systems. */
  static Path mountPoint(Path folder) {
    return folder.resolve("recorded");
  }

  /** Records the events of a device that starts with the given file system. */
  BlockTrace record(TestedFileSystem testedFs, Work work) throws IOException, InterruptedException {
    Recording recording = new Recording(testedFs.empty(), Recording.FLUSH_NS);
    try (FuseBlockDevices.Device device = devices.attach("recorded", recording);
        MountedFileSystem volume = testedFs.mount(device.path(), mountPoint(folder))) {
      try {
        work.in(volume.folder().resolve(TestedFileSystem.DIRECTORY), recording);
      } catch (VictimRunner.LogFailedException e) {
        throw e.on(volume.folder(), recording.sizeBytes());
      }
    }
    return recording.cut();
  }

  @Override
  public void close() throws IOException {
    victims.close();
    devices.close();
  }
}

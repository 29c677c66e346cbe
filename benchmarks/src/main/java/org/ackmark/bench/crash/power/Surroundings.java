package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.ackmark.bench.crash.killed.AcknowledgementTimes;
import org.ackmark.bench.crash.killed.VictimRunner.Supervision;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.bench.trace.pause.CallGate;

/** What happens to the disk of a log while one run is recorded. */
interface Surroundings {
  /** A log that syncs by a slow timer would take minutes for the records of a lone writer. */
  long MAX_QUIET_NS = 20_000_000_000L;

  Surroundings QUIET =
      (_, _, acks, writing) ->
          writing.run(
              new Supervision(CallGate.OPEN, /* mayFail= */ false, tooLong(acks)), () -> {});

  /** Returns a test of whether a run that begins now should end before its load is written. */
  static BooleanSupplier tooLong(AcknowledgementTimes acks) {
    long startNs = System.nanoTime();
    return () -> System.nanoTime() - startNs > MAX_QUIET_NS && acks.isLively();
  }

  /** Lets the log write its load, and then cuts the power. */
  interface Writing {
    void run(Supervision supervision, Task beforeCut) throws IOException, InterruptedException;
  }

  void surround(Path directory, Recording device, AcknowledgementTimes acks, Writing writing)
      throws IOException, InterruptedException;

  /** Returns the times of the run at which a crash is worth testing. */
  default List<Long> momentsNs() {
    return List.of();
  }

  /**
   * One flush takes longer than a log's usual timeouts. The log may fail then, but not acknowledge.
   */
  record SlowFlush(long afterRecords) implements Surroundings {
    private static final long SLOW_NS = 1_200_000_000;

    @Override
    public void surround(
        Path directory, Recording device, AcknowledgementTimes acks, Writing writing)
        throws IOException, InterruptedException {
      AtomicBoolean done = new AtomicBoolean();
      device.pass(request -> {
        if (request == Recording.Request.FLUSH
            && acks.acknowledgedInLast() >= afterRecords
            && !done.getAndSet(true)) {
          LockSupport.parkNanos(SLOW_NS);
        }
      });
      writing.run(new Supervision(CallGate.OPEN, /* mayFail= */ true, () -> false), () -> {});
    }
  }

  /** The device fails after the load. The power is cut when the log has stopped. */
  record Failing(Recording.Defect defect) implements Surroundings {
    private static final long TIMEOUT_NS = 60_000_000_000L;
    private static final int POLL_INTERVAL_MS = 2;

    /** A log that acknowledges nothing for this long has stopped. */
    private static final long STALLED_NS = 500_000_000;

    @Override
    public void surround(
        Path directory, Recording device, AcknowledgementTimes acks, Writing writing)
        throws IOException, InterruptedException {
      // A log that needs more space than others fills the disk before its load is written.
      boolean mayFail = defect == Recording.Defect.DISK_FULL;
      writing.run(
          new Supervision(CallGate.OPEN, mayFail, () -> false),
          () -> {
            device.begin(defect);
            awaitStalled(acks);
          });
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
  }
}

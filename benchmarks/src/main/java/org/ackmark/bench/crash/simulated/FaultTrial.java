package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.ScriptedLog;
import org.ackmark.bench.crash.lab.StallTimer;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.io.Disk;

/**
 * Injects one fault while a log is writing. Then checks how the log reacted, and whether its
 * acknowledged records survive a crash.
 */
final class FaultTrial {
  private static final int MAX_BEFORE = 200; // records
  private static final int MAX_AFTER = 2_000; // enough to fill all prepared segments
  private static final int INTERRUPTED = 300;
  private static final int MAX_OPERATIONS = 12;
  private static final int VALUE_BYTES = 64;
  private static final int OUTSTANDING = 8;
  private static final int ATTEMPTS = 20; // after the log has failed
  private static final long BRIEFLY_MS = 5;
  private static final Duration BETWEEN_INTERRUPTS = Duration.ofNanos(50_000);

  private final TestedLog subject;
  private final FaultScenario fault;
  private final FailingDisk disk;
  private final SplittableRandom random;
  private final RecordScript script;
  private final AcknowledgedRecords acks;
  private final Semaphore room = new Semaphore(OUTSTANDING);
  private volatile boolean failed;
  private long acknowledgedAfter;

  interface FailingDisk {
    Disk disk();

    /**
     * Starts a fault.
     *
     * @param nth which operation from now on is the first to fail, if operations fail
     */
    void begin(FaultScenario fault, int nth);

    /**
     * Simulates a crash while the log is open, and returns the disk after it, without faults. The
     * log is closed before that is used.
     */
    Disk crash() throws IOException;
  }

  /**
   * The reaction of a log to a fault, and its content afterwards.
   *
   * @param failed whether it refused further writes
   * @param acknowledgedAfter number of records acknowledged after it had failed
   * @param verdict its content after the crash
   */
  record Result(
      String log,
      FaultScenario fault,
      boolean failed,
      long acknowledgedAfter,
      StateVerdict verdict) {
    boolean asIntended() {
      boolean kept = verdict.isIntact();
      return fault == FaultScenario.SYNCS_LIE
          ? !kept
          : kept && failed == fault.ends() && acknowledgedAfter == 0;
    }

    String seen() {
      RecoveryFinding found = verdict.found();
      if (!found.valid()) {
        return "%s: %s".formatted(found.fault(), found.detail());
      }
      if (!verdict.isIntact()) {
        return "%s of %s acknowledged records lost"
            .formatted(verdict.loss().records(), verdict.ackedLsn());
      }
      if (acknowledgedAfter > 0) {
        return "the log acknowledged %s more records after failing".formatted(acknowledgedAfter);
      }
      return failed
          ? "the log failed without losing records"
          : "the log continued without losing records";
    }
  }

  FaultTrial(TestedLog subject, FaultScenario fault, FailingDisk disk, long seed) {
    this.subject = subject;
    this.fault = fault;
    this.disk = disk;
    this.random = new SplittableRandom(seed);
    this.script = new RecordScript(seed, VALUE_BYTES);
    this.acks = new AcknowledgedRecords(script, 0);
  }

  /** Writes to the log, starts the fault, and examines the log afterwards. Blocks meanwhile. */
  Result run() throws IOException, InterruptedException {
    long acked;
    Disk found;
    ScriptedLog log = subject.open(disk.disk());
    try {
      write(log, 1 + random.nextInt(MAX_BEFORE));
      disk.begin(fault, 1 + random.nextInt(MAX_OPERATIONS));
      if (fault == FaultScenario.CALLER_IS_INTERRUPTED) {
        writeInterrupted(log);
      } else {
        write(log, fault.ends() ? MAX_AFTER : MAX_BEFORE);
      }
      if (failed) {
        insist(log);
      } else {
        awaitAcknowledged(log.lastLsn());
      }
      acked = acks.ackedLsn(); // before the crash
      found = disk.crash();
    } finally {
      close(log);
    }
    RecoveryFinding left = ScriptedLog.inspect(() -> subject.open(found), script);
    StateVerdict verdict = acks.verdict(left, acked, System.nanoTime());
    return new Result(subject.label(), fault, failed, acknowledgedAfter, verdict);
  }

  private void write(ScriptedLog log, int records) throws InterruptedException {
    for (int left = records; left > 0 && !failed; left--) {
      room.tryAcquire(BRIEFLY_MS, TimeUnit.MILLISECONDS); // failed records release no permit
      attempt(log);
    }
  }

  private void attempt(ScriptedLog log) {
    try {
      log.write(
          script,
          lsn -> {
            acks.acknowledged(lsn, System.nanoTime());
            room.release();
          });
    } catch (IOException e) {
      failed = true;
    }
  }

  /** Writes to a log that has failed, which must not acknowledge anything any more. */
  private void insist(ScriptedLog log) throws InterruptedException {
    // On a slow machine, records that were safe before the failure are acknowledged late.
    long writtenLsn = log.lastLsn();
    for (int i = 0; i < ATTEMPTS; i++) {
      attempt(log);
    }
    Thread.sleep(BRIEFLY_MS);
    acknowledgedAfter = Math.max(0, acks.ackedLsn() - writtenLsn);
  }

  private void writeInterrupted(ScriptedLog log) throws InterruptedException {
    Thread caller =
        Thread.ofPlatform()
            .name("caller")
            .start(() -> {
              for (int left = INTERRUPTED; left > 0; left--) {
                attempt(log);
              }
            });
    while (!caller.join(BETWEEN_INTERRUPTS)) {
      caller.interrupt();
    }
  }

  /** Waits until all records are acknowledged, as they must be if the log has not failed. */
  private void awaitAcknowledged(long lsn) throws InterruptedException {
    StallTimer timer = new StallTimer();
    while (!failed && acks.ackedLsn() < lsn) {
      Thread.sleep(1);
      failed = timer.isOver(acks.ackedLsn());
    }
  }

  private void close(ScriptedLog log) {
    try {
      log.close();
    } catch (IOException e) {
      failed = true; // a failed log may report its failure again
    }
  }
}

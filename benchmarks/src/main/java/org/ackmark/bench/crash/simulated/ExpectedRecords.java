package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.CrashWorkload;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.ScriptedLog;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * Tracks which records a log has written and acknowledged, so that recovery can be verified after
 * each simulated crash. Just after each acknowledgement, this class also simulates a crash that
 * loses all unsynced data. Such a crash is the quickest way to detect that a record was
 * acknowledged too early. Thread-safe.
 */
final class ExpectedRecords implements CrashWorkload.Ledger {
  private static final int CLAIMS_CHECKED_IN = 4; // one in this many crashes
  private static final int LESS_LOST_IN = 8; // one in this many acknowledgements
  private static final int RECOVERED_IN =
      8; // the others are only scanned, unless records are missing

  private final StateChecker checker;
  private final Guarantee guarantee;
  private final JudgingTime judging = new JudgingTime();
  private final SplittableRandom random; // guarded by this, as is all below
  private RecordScript script;
  private AcknowledgedRecords acks;
  private SimDisk disk;
  private ScriptedLog log; // null while it is being opened
  private long safeLsn; // was reported as durable, or returned by a recovery
  private long writtenLsn; // was reported as written to the operating system
  private long checkedLsn; // the last acknowledgement that was tested
  private long maxLsn = Long.MAX_VALUE; // later records are being truncated
  private boolean failing;

  ExpectedRecords(
      StateChecker checker, Guarantee guarantee, RecordScript script, SplittableRandom random) {
    this.checker = checker;
    this.guarantee = guarantee;
    this.script = script;
    this.acks = new AcknowledgedRecords(script, 0);
    this.random = random;
  }

  /** Called before a log is opened on {@code found}, the disk after its last crash, if any. */
  synchronized void opening(SimDisk found) {
    disk = found;
    log = null;
    failing = false;
    writtenLsn = 0;
  }

  /** Called when the log is open. Its records were shown to callers, so they must never be lost. */
  synchronized void opened(ScriptedLog open) throws IOException {
    long lsn = open.lastLsn();
    if (lsn < safeLsn) {
      throw new IOException(
          "the reopened log ends at lsn=" + lsn + ", but was durable up to lsn=" + safeLsn);
    }
    open.compare(script);
    log = open;
    resumeAfter(lsn);
  }

  private void resumeAfter(long lsn) {
    script = script.resumedAfter(lsn);
    acks = new AcknowledgedRecords(script, lsn);
    safeLsn = lsn;
    writtenLsn = lsn;
    checkedLsn = lsn;
    maxLsn = Long.MAX_VALUE;
  }

  /**
   * Called after a crash that left this state. If the log does not guarantee to survive it, only
   * durable records must remain.
   */
  synchronized void died(CrashedDisk state) {
    safeLsn = state.safeLsn();
    if (!StateChecker.survives(guarantee, state.died())) {
      acks = new AcknowledgedRecords(script, safeLsn);
    }
  }

  /** Called after a normal close, which makes all records durable. */
  synchronized void closed() {
    safeLsn = log.lastLsn();
    acks.acknowledged(safeLsn, System.nanoTime());
  }

  synchronized void expectFailure() {
    failing = true;
  }

  @Override
  public synchronized boolean expectsFailure() {
    return failing;
  }

  @Override
  public synchronized RecordScript script() {
    return script;
  }

  @Override
  public synchronized void cutting(long lsn) {
    maxLsn = lsn;
  }

  /**
   * Crashes the log after a truncation, which makes the remaining records durable even if they were
   * never acknowledged.
   */
  @Override
  public void cut(long lsn) {
    CrashedDisk state;
    synchronized (this) {
      resumeAfter(lsn);
      state = crash(CrashClass.POWER, null);
    }
    check(state);
  }

  @Override
  public void acknowledged(RecordScript written, long lsn, Level level) {
    CrashedDisk worst = null;
    CrashedDisk other = null;
    long knownLsn = 0;
    synchronized (this) {
      if (written.generation(lsn) != script.generation(lsn)) {
        return; // the record has been truncated since
      }
      writtenLsn = Math.max(writtenLsn, lsn);
      if (level == Level.SYNCED) {
        safeLsn = Math.max(safeLsn, lsn);
      } else if (level == null) {
        acks.acknowledged(lsn, System.nanoTime());
      }
      if (lsn > checkedLsn && level != Level.WRITTEN) {
        knownLsn = checkedLsn;
        checkedLsn = lsn;
        worst = crash(worstSurvived(level), null);
        other = random.nextInt(LESS_LOST_IN) == 0 ? crash() : null;
      }
    }
    if (worst != null
        && (lsn % RECOVERED_IN == 0 || !new SegmentEntries(worst.disk()).hold(knownLsn, lsn))) {
      check(worst);
    }
    check(other);
  }

  private CrashClass worstSurvived(Level level) {
    return guarantee == Guarantee.POWER_LOSS || level == Level.SYNCED
        ? CrashClass.POWER
        : CrashClass.PROCESS;
  }

  void check(CrashedDisk state) {
    if (state != null) {
      judging.time(() -> checker.check(state, state.disk().toString().hashCode()));
    }
  }

  /** Returns the time spent on checks. Most of it is in the disk's hook, which blocks the log. */
  @Override
  public long judgedNs() {
    return judging.ns();
  }

  /**
   * Simulates a random crash. Most are power losses, which can lose whatever the other kinds can.
   */
  synchronized CrashedDisk crash() {
    int any = random.nextInt(6);
    return crash(
        any < 4 ? CrashClass.POWER : any == 4 ? CrashClass.OS : CrashClass.PROCESS,
        random.nextLong());
  }

  /**
   * Simulates a crash now.
   *
   * @param seed determines what is lost; null to lose everything that may be lost
   */
  synchronized CrashedDisk crash(CrashClass died, Long seed) {
    // in this order: the crash, which is taken last, includes all that is acknowledged or durable
    // now
    long ackedLsn = Math.min(acks.ackedLsn(), maxLsn);
    long reportedLsn = Math.min(writtenLsn, maxLsn);
    long neededLsn = Math.max(safeLsn, log == null ? 0 : log.durableLsn());
    // While a log opens, a copied file reports records as durable that only are after its rename.
    if (log != null && random.nextInt(CLAIMS_CHECKED_IN) == 0) {
      neededLsn =
          Math.max(neededLsn, new SegmentEntries(disk.crash(CrashClass.PROCESS, 0)).durableLsn());
    }
    SimDisk found = seed == null ? disk.crashLosingAll(died) : disk.crash(died, seed);
    found.syncDelay(Duration.ZERO); // delays matter only for concurrent writers
    neededLsn = Math.min(neededLsn, maxLsn);
    return new CrashedDisk(found, died, script, acks, ackedLsn, neededLsn, reportedLsn, 0);
  }

  /** Measures the total time that all threads spend on checking crashes of a log. Thread-safe. */
  private static final class JudgingTime {
    /**
     * The share of the time that counts for a check in flight. It is below 1, so that a recovery
     * that never ends does not block the lab for ever.
     */
    private static final double COUNTED = 0.9;

    private long doneNs; // guarded by this, as is all below
    private long startsNs; // sum of the start times of the checks in flight
    private int inFlight;

    void time(Runnable judgement) {
      long startNs = System.nanoTime();
      add(startNs, 1);
      try {
        judgement.run();
      } finally {
        add(-startNs, -1);
        done(System.nanoTime() - startNs);
      }
    }

    private synchronized void add(long startNs, int count) {
      startsNs += startNs;
      inFlight += count;
    }

    private synchronized void done(long tookNs) {
      doneNs += tookNs;
    }

    synchronized long ns() {
      return doneNs + (long) (COUNTED * (inFlight * System.nanoTime() - startsNs));
    }
  }
}

package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.CrashWorkload;
import org.ackmark.bench.crash.lab.OpenedLog;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * Knows what was written to a log and what the log has acknowledged, by which every crash is
 * judged. It crashes the log itself where violations show first: just after each acknowledgement,
 * with the loss of all unsynced data. Thread-safe.
 */
final class ExpectedRecords implements CrashWorkload.Ledger {
  private static final int CLAIMS_HELD_IN = 4; // crashes
  private static final int LESS_LOST_IN = 8; // acknowledgements
  private static final int RECOVERED_IN = 8; // the others are only read, unless records are missing

  private final StateJudge inquest;
  private final Guarantee guarantee;
  private final JudgingTime judging = new JudgingTime();
  private final SplittableRandom random; // guarded by this, as is all below
  private RecordScript script;
  private AcknowledgedRecords witness;
  private SimDisk disk;
  private OpenedLog specimen; // null while it is being opened
  private long safeLsn; // was reported as durable, or returned by a recovery
  private long writtenLsn; // was reported as written to the operating system
  private long heldLsn; // the last acknowledgement that was tested
  private long mostLsn = Long.MAX_VALUE; // later records are being cut off
  private boolean failing;

  ExpectedRecords(
      StateJudge inquest, Guarantee guarantee, RecordScript script, SplittableRandom random) {
    this.inquest = inquest;
    this.guarantee = guarantee;
    this.script = script;
    this.witness = new AcknowledgedRecords(script, 0);
    this.random = random;
  }

  /** Called before a log is opened on {@code found}, the disk after its last crash, if any. */
  synchronized void opening(SimDisk found) {
    disk = found;
    specimen = null;
    failing = false;
    writtenLsn = 0;
  }

  /** Called when the log is open. Its records were shown to callers, so they must never be lost. */
  synchronized void opened(OpenedLog open) throws IOException {
    long lsn = open.lastLsn();
    if (lsn < safeLsn) {
      throw new IOException("it opens at lsn=" + lsn + ", but had lsn=" + safeLsn);
    }
    open.compare(script);
    specimen = open;
    goOnAfter(lsn);
  }

  private void goOnAfter(long lsn) {
    script = script.resumedAfter(lsn);
    witness = new AcknowledgedRecords(script, lsn);
    safeLsn = lsn;
    writtenLsn = lsn;
    heldLsn = lsn;
    mostLsn = Long.MAX_VALUE;
  }

  /**
   * Called after a crash that left this state. If the log does not guarantee to survive it, only
   * durable records must remain.
   */
  synchronized void died(CrashedDisk state) {
    safeLsn = state.safeLsn();
    if (!StateJudge.survives(guarantee, state.died())) {
      witness = new AcknowledgedRecords(script, safeLsn);
    }
  }

  /** Called after a normal close, which makes all records durable. */
  synchronized void closed() {
    safeLsn = specimen.lastLsn();
    witness.acknowledged(safeLsn, System.nanoTime());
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
    mostLsn = lsn;
  }

  /** The records that a cut has kept are durable, even if they were never acknowledged. */
  @Override
  public void cut(long lsn) {
    CrashedDisk state;
    synchronized (this) {
      goOnAfter(lsn);
      state = crash(CrashClass.POWER, null);
    }
    hold(state);
  }

  @Override
  public void acknowledged(RecordScript written, long lsn, Level level) {
    CrashedDisk worst = null;
    CrashedDisk other = null;
    long knownLsn = 0;
    synchronized (this) {
      if (written.generation(lsn) != script.generation(lsn)) {
        return; // the record has been cut off since
      }
      writtenLsn = Math.max(writtenLsn, lsn);
      if (level == Level.SYNCED) {
        safeLsn = Math.max(safeLsn, lsn);
      } else if (level == null) {
        witness.acknowledged(lsn, System.nanoTime());
      }
      if (lsn > heldLsn && level != Level.WRITTEN) {
        knownLsn = heldLsn;
        heldLsn = lsn;
        worst = crash(worstSurvived(level), null);
        other = random.nextInt(LESS_LOST_IN) == 0 ? crash() : null;
      }
    }
    if (worst != null
        && (lsn % RECOVERED_IN == 0 || !new SegmentEntries(worst.disk()).hold(knownLsn, lsn))) {
      hold(worst);
    }
    hold(other);
  }

  private CrashClass worstSurvived(Level level) {
    return guarantee == Guarantee.POWER_LOSS || level == Level.SYNCED
        ? CrashClass.POWER
        : CrashClass.PROCESS;
  }

  void hold(CrashedDisk state) {
    if (state != null) {
      judging.time(() -> inquest.hold(state, state.disk().toString().hashCode()));
    }
  }

  /** Mostly time in the disk's hook, during which the log can't work. */
  @Override
  public long judgedNs() {
    return judging.ns();
  }

  /** Simulates a random crash, mostly a power loss, which loses everything that others lose. */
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
    long ackedLsn = Math.min(witness.ackedLsn(), mostLsn);
    long toldLsn = Math.min(writtenLsn, mostLsn);
    long neededLsn = Math.max(safeLsn, specimen == null ? 0 : specimen.durableLsn());
    // a file that an opening copies reports earlier records as durable, which is true once it has
    // its name
    if (specimen != null && random.nextInt(CLAIMS_HELD_IN) == 0) {
      neededLsn =
          Math.max(neededLsn, new SegmentEntries(disk.crash(CrashClass.PROCESS, 0)).durableLsn());
    }
    SimDisk found = seed == null ? disk.crashLosingAll(died) : disk.crash(died, seed);
    found.syncDelay(Duration.ZERO); // delays matter only for concurrent writers
    neededLsn = Math.min(neededLsn, mostLsn);
    return new CrashedDisk(found, died, script, witness, ackedLsn, neededLsn, toldLsn, 0);
  }

  /** Measures the total time that all threads spend on judging crashes of a log. Thread-safe. */
  private static final class JudgingTime {
    /**
     * Share of the time that counts for a judgement in progress. Below 1, so that a recovery that
     * never ends does not block the lab for ever.
     */
    private static final double COUNTED = 0.9;

    private long doneNs; // guarded by this, as is all below
    private long startsNs; // sum of the start times of judgements in progress
    private int underWay;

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
      underWay += count;
    }

    private synchronized void done(long tookNs) {
      doneNs += tookNs;
    }

    synchronized long ns() {
      return doneNs + (long) (COUNTED * (underWay * System.nanoTime() - startsNs));
    }
  }
}

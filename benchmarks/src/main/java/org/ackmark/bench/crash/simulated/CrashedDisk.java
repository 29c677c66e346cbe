package org.ackmark.bench.crash.simulated;

import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * A simulated disk after a crash, and the log records that recovery must find on it.
 *
 * @param ackedLsn last record acknowledged before the crash
 * @param safeLsn last record that must exist whatever the log guarantees, because the log had
 *     reported it as durable, or returned it after an earlier crash
 * @param writtenLsn last record that must exist if only the process crashed
 * @param depth number of earlier crashes
 */
record CrashedDisk(
    SimDisk disk,
    CrashClass died,
    RecordScript script,
    AcknowledgedRecords acks,
    long ackedLsn,
    long safeLsn,
    long writtenLsn,
    int depth) {

  /** Returns the state after a second crash during the recovery from this one. */
  CrashedDisk crashedWhileRecovering(long seed) {
    SimDisk again = disk.crash(CrashClass.POWER, seed);
    return new CrashedDisk(
        again, CrashClass.POWER, script, acks, ackedLsn, safeLsn, writtenLsn, depth + 1);
  }
}

package org.ackmark.bench.crash.simulated;

import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * A simulated disk after a crash, and the log records that recovery must find on it.
 *
 * @param ackedLsn last record acknowledged before the crash
 * @param safeLsn the LSN up to which records must survive regardless of the log's durability
 *     guarantee, because the log had reported them as durable or had recovered them after an
 *     earlier crash
 * @param writtenLsn the LSN up to which records must survive a process crash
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

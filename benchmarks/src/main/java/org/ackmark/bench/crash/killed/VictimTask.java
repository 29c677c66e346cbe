package org.ackmark.bench.crash.killed;

import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;

/**
 * Instructs a crash test's child JVM to recover one log, verify its records, and append the {@link
 * RecordScript#resumedAfter next records} until the JVM is killed. Immutable.
 *
 * @param directory existing directory of the log
 * @param script the records written so far
 * @param outstanding largest number of records that wait for their acknowledgement
 * @param snapshotEvery number of records between snapshots; 0 for none
 * @param trap where to stop; null for no trap, which is required for a third-party log
 * @param paceNs shortest average time between two writes; 0 for none. Without it, a log that does
 *     not wait for its device could finish before its first sync
 * @param waits whether to start writing only when all logs of the victim are {@link
 *     VictimProcess#release released}
 */
record VictimTask(
    String directory,
    TestedLog subject,
    RecordScript script,
    int outstanding,
    long snapshotEvery,
    KillPoint.Trap trap,
    long paceNs,
    boolean waits) {
  VictimTask {
    if (outstanding < 1 || snapshotEvery < 0 || paceNs < 0) {
      throw new IllegalArgumentException(
          "outstanding=%s snapshotEvery=%s paceNs=%s"
              .formatted(outstanding, snapshotEvery, paceNs));
    }
  }
}

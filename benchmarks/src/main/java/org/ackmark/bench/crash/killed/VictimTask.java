package org.ackmark.bench.crash.killed;

import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;

/**
 * Instructs a crash test's child JVM to recover one log, verify its records, and append the {@link
 * RecordScript#resumedAfter next records} until the JVM is killed. Immutable.
 *
 * @param directory existing directory of the log
 * @param script the records written so far
 * @param outstanding the maximum number of unacknowledged records in flight
 * @param snapshotEvery number of records between snapshots; 0 for none
 * @param trap the file operation at which the log stops and waits to be killed, or null if the log
 *     does not stop. Must be null for a third-party log
 * @param paceNs the minimum average interval between writes; 0 for no rate limit. Without a limit,
 *     a log that syncs in the background could write all its records before its first sync
 * @param waits whether to delay writing until the parent {@link VictimProcess#release signals} all
 *     logs in the child JVM to start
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

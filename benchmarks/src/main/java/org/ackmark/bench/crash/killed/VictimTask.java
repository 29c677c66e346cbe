package org.ackmark.bench.crash.killed;

import org.ackmark.bench.crash.lab.BenchmarkLoad;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;

/**
 * Instructs a crash test's child JVM to recover one log, verify its records, and append the {@link
 * RecordScript#resumedAfter next records} until the JVM is killed. Immutable.
 *
 * @param directory existing directory of the log
 * @param script the records written so far
 * @param writers the writers of a numbered script. A store's writers take only their pace and the
 *     most records in flight from it
 * @param snapshotEvery number of records between snapshots; 0 for none
 * @param trap the file operation at which the log stops and waits to be killed, or null if the log
 *     does not stop. Must be null for a numbered script
 * @param waits whether to delay writing until the parent {@link VictimProcess#release signals} all
 *     logs in the child JVM to start
 * @param reopens whether to close a bare log after its recovery, and open it again
 */
record VictimTask(
    String directory,
    TestedLog subject,
    RecordScript script,
    BenchmarkLoad.Writers writers,
    long snapshotEvery,
    KillPoint.Trap trap,
    boolean waits,
    boolean reopens) {
  VictimTask {
    if (snapshotEvery < 0) {
      throw new IllegalArgumentException("snapshotEvery=" + snapshotEvery);
    }
  }
}

package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.Optional;
import org.ackmark.bench.crash.killed.VictimRunner.Load;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.trace.DirectoryListing;

/**
 * The disk before a run of a log, and the records that it holds.
 *
 * @param heldLsn the last of those records; 0 for none
 */
record LogStart(
    TestedLog subject,
    PowerHarness harness,
    TestedFileSystem disk,
    RecordScript script,
    long heldLsn) {
  /** Returns the start of a new log. */
  static LogStart of(TestedLog subject, PowerHarness harness, RecordScript script) {
    return new LogStart(subject, harness, harness.testedFs(), script, 0);
  }

  /** Returns what a crash of an earlier run leaves; empty if the log is damaged. */
  Optional<LogStart> after(RecordedRun before, CrashState state) throws IOException {
    TestedFileSystem left = disk.holding(new TracePlayer(before.trace()).image(state));
    RecordScript written = before.acks().script();
    RecoveryFinding found = harness.lanes().first().inspect(left.empty(), subject, written);
    return found.valid()
        ? Optional.of(
            new LogStart(subject, harness, left, written.resumedAfter(found), found.lsn()))
        : Optional.empty();
  }

  /** Records a run. Blocks until its power was cut. */
  RecordedRun record(Load load, Surroundings surroundings)
      throws IOException, InterruptedException {
    return harness.recorder().record(subject, disk, script, heldLsn, load, surroundings, tracer());
  }

  Recorder.Tracer tracer() throws IOException {
    DirectoryListing files = harness.lanes().first().visit(disk.empty(), DirectoryListing::of);
    return (directory, work) -> harness.tracer().record(directory, files, work);
  }
}

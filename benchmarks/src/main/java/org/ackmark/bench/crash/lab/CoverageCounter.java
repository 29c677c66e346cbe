package org.ackmark.bench.crash.lab;

import org.ackmark.results.judge.crash.Coverage;

/** Sums up the commits of one run. Thread-safe. */
public final class CoverageCounter {
  private long blocking; // guarded by this, as is all below
  private long callbacks;
  private int maxInFlight;
  private int maxRecordBytes;
  private long logBytes;

  public synchronized void add(boolean callback, int inFlight, int recordBytes) {
    callbacks += callback ? 1 : 0;
    blocking += callback ? 0 : 1;
    maxInFlight = Math.max(maxInFlight, inFlight);
    maxRecordBytes = Math.max(maxRecordBytes, recordBytes);
    logBytes += recordBytes;
  }

  /** Counts a commit of a {@link BenchmarkLoad}, and ignores any other. */
  public void add(Commit commit, RecordScript script) {
    if (script.numbered()) {
      add(commit.callback(), commit.inFlight(), script.recordBytes(commit.lsn()));
    }
  }

  public synchronized Coverage coverage() {
    return new Coverage(blocking, callbacks, maxInFlight, maxRecordBytes, null, logBytes);
  }
}

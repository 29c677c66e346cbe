package org.ackmark.bench.floor;

import org.ackmark.bench.measure.ClosedLoop;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.io.FileMethod;

/**
 * The write-ahead log and the workload that {@code ackmark probe --variant} measures. The command
 * compares the log with a baseline of raw writes and syncs. Immutable.
 *
 * @param log a built-in log
 * @param writers number of commits in flight at the same time
 */
record PairedLoad(LogSpec log, ThreadKind kind, int writers, int recordBytes) {

  /** Returns whether a commit's time can be split, which needs replicas that sync. */
  boolean hasParts() {
    return log.replication().isPresent() && log.level() == Level.SYNCED;
  }

  Point point() {
    return Point.of(log, Benchmark.COMMIT, kind)
        .with(Parameter.WRITERS, writers)
        .with(Parameter.RECORD_BYTES, recordBytes);
  }

  ClosedLoop loop(int inFlight) {
    return new ClosedLoop(kind, inFlight, ClosedLoop.COMMIT);
  }

  Variant variant() {
    return log.options().orElseThrow().variant();
  }

  /** Returns how the floor makes its writes durable: like the log, or else with fdatasync. */
  FileMethod floorMethod() {
    return log.fileMethod().filter(own -> own != FileMethod.DIRECT).orElse(FileMethod.FDATASYNC);
  }

  /** Returns the size of one write of the floor, which holds a record of each writer. */
  long groupBytes() {
    return (long) writers * recordBytes;
  }

  /** Returns whether log and floor give the same guarantee, so that the ratio is an efficiency. */
  boolean fair() {
    return log.guarantee() == Guarantee.POWER_LOSS;
  }

  String ratioName() {
    return fair() ? "efficiency" : "ratio";
  }
}

package org.ackmark.bench.floor;

import java.util.Optional;
import org.ackmark.bench.replicas.Replication;
import org.ackmark.results.Guarantee;
import org.ackmark.results.ThreadKind;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.io.FileMethod;

/**
 * The log that is compared with the floor. Immutable.
 *
 * @param writers number of commits under way at the same time
 * @param replication replication of the log; empty for a single log
 */
record Contest(
    Variant variant,
    ThreadKind kind,
    int writers,
    int recordBytes,
    Optional<Replication> replication) {

  /** Whether a commit's time can be split: only if replicas acknowledge after a sync. */
  boolean parted() {
    return replication.filter(on -> on.quorum().level() == Level.SYNCED).isPresent();
  }

  String name() {
    return variant.label() + replication.map(on -> " " + on.label()).orElse("");
  }

  /** Returns how the floor makes its writes durable: like the log, or else with fdatasync. */
  FileMethod floorMethod() {
    FileMethod own = variant.fileMethod();
    return own == null || own == FileMethod.DIRECT ? FileMethod.FDATASYNC : own;
  }

  /** Returns the size of one write of the floor, which holds a record of each writer. */
  long groupBytes() {
    return (long) writers * recordBytes;
  }

  Guarantee guarantee() {
    org.ackmark.wal.Guarantee promised =
        replication.map(on -> on.guarantee(variant)).orElse(variant.guarantee());
    return Guarantee.valueOf(promised.name());
  }

  /** Returns whether log and floor give the same guarantee, so that the ratio is an efficiency. */
  boolean fair() {
    return guarantee() == Guarantee.POWER_LOSS;
  }
}

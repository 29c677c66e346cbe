package org.ackmark.bench.subject;

import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.Replication;
import org.ackmark.results.Cost;
import org.ackmark.results.Parameters;
import org.ackmark.results.crash.CrashedLog;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;

/**
 * The log that Apache Ratis keeps on each replica of a store. It opens its own files. Immutable.
 */
record RatisLog(Replication group) implements LogSpec {
  RatisLog {
    if (!group.onRatis()) {
      throw new IllegalArgumentException("replication=" + group.label() + ", must be of Ratis");
    }
  }

  @Override
  public String name() {
    return RATIS;
  }

  @Override
  public Optional<Replication> replication() {
    return Optional.of(group);
  }

  @Override
  public LogSpec on(Optional<Replication> replication) {
    return new RatisLog(
        replication.orElseThrow(
            () -> new IllegalArgumentException("replication=none, must be of Ratis")));
  }

  @Override
  public Guarantee walGuarantee() {
    return level().guarantee();
  }

  @Override
  public Level level() {
    return group.quorum().level();
  }

  /** Ratis decides itself when it syncs, so the disk is assumed to matter at every level. */
  @Override
  public boolean syncs() {
    return true;
  }

  @Override
  public Parameters knobs() {
    return Parameters.none();
  }

  /** Ratis counts its syncs, but not its writes. */
  @Override
  public Cost knownCost(Cost cost, boolean counted, Double flushesPerCommit) {
    return Cost.counted(
        cost.commits(), cost.commitsPerSecond(), counted ? cost.syncsPerCommit() : null);
  }

  @Override
  public Optional<CrashedLog> crashedLog() {
    return Optional.empty();
  }

  @Override
  public Wal open(Path folder, Disks disks) {
    throw new IllegalStateException("log=" + label() + " needs its replicas");
  }
}

package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.etcd.EtcdProgram;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.judge.answer.ThirdPartyComparison;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.model.Parameters;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;

/**
 * Describes the log that Apache Ratis or etcd keeps on each replica of a key-value store. Ratis and
 * etcd access the log files directly, rather than through Ackmark's disk layer. Immutable.
 */
record EngineLog(Replication group) implements LogSpec {
  EngineLog {
    if (!group.onEngine()) {
      throw new IllegalArgumentException(
          "replication=%s, but an EngineLog requires replication by Ratis or etcd"
              .formatted(group.label()));
    }
  }

  @Override
  public String name() {
    return group.protocol().label();
  }

  @Override
  public Optional<Replication> replication() {
    return Optional.of(group);
  }

  @Override
  public LogSpec on(Optional<Replication> replication) {
    return new EngineLog(
        replication.orElseThrow(() ->
            new IllegalArgumentException(
                "replication=none, but an EngineLog requires replication by Ratis or etcd")));
  }

  @Override
  public LogSpec onShards(int count) {
    if (count > 1) {
      throw new IllegalArgumentException("shards=" + count + ", but an engine is replicated");
    }
    return this;
  }

  @Override
  public Guarantee walGuarantee() {
    return level().guarantee();
  }

  @Override
  public Level level() {
    return group.quorum().level();
  }

  /** An engine decides itself when it syncs, so the disk is assumed to matter at every level. */
  @Override
  public boolean syncs() {
    return true;
  }

  @Override
  public Optional<String> missing() {
    return isEtcd() && EtcdProgram.installed().isEmpty()
        ? Optional.of(EtcdProgram.MISSING)
        : Optional.empty();
  }

  /** The version of Ratis follows from this build, but that of etcd from the machine. */
  @Override
  public Parameters knobs() {
    return isEtcd()
        ? EtcdProgram.installed().map(EngineLog::knobs).orElse(Parameters.none())
        : Parameters.none();
  }

  private static Parameters knobs(EtcdProgram etcd) {
    return Parameters.of(
        Map.of(
            ThirdPartyComparison.VERSION,
            version(etcd),
            ThirdPartyComparison.SETTINGS,
            EtcdProgram.QUOTA));
  }

  /** A program that does not run fails its own observations, and must not end the whole run. */
  private static String version(EtcdProgram etcd) {
    try {
      return etcd.version();
    } catch (IOException e) {
      return "unknown (" + e.getMessage() + ")";
    }
  }

  private boolean isEtcd() {
    return group.protocol() == Protocol.ETCD;
  }

  @Override
  public Optional<CrashedLog> crashedLog() {
    return Optional.empty();
  }

  @Override
  public Wal open(Path folder, Disks disks) {
    throw new IllegalStateException(
        "log=" + label() + " is replicated and must be opened through its replicas");
  }
}

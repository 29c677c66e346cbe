package org.ackmark.bench.floor;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.bench.machine.probe.Slice;
import org.ackmark.bench.replicas.QuorumFloor;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.replicas.Replication;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.io.PosixDisk;

/**
 * A log on several replicas and its floor, which is the minimum cost of a group: a sync on all
 * replicas at the same time, and a round trip.
 *
 * @param unsyncedLog the same log without syncs; null if a commit can't be split
 */
record ReplicatedLog(Replicas replicas, Wal log, QuorumFloor floor, UnsyncedLog unsyncedLog)
    implements Sides {
  static ReplicatedLog open(Path folder, PairedLoad load) throws IOException, InterruptedException {
    Replication replication = load.log().replication().orElseThrow();
    Replicas replicas =
        new Replicas(replication, SingleLog.options(load.variant()), folder, PosixDisk::new, null);
    try {
      Wal log = replicas.log();
      QuorumFloor floor =
          replicas
              .floor(Math.toIntExact(load.groupBytes()))
              .orElseThrow(
                  () -> new IllegalArgumentException("placement=" + replication.placement()));
      UnsyncedLog without = load.hasParts() ? UnsyncedLog.beside(replicas) : null;
      return new ReplicatedLog(replicas, log, floor, without);
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (replicas) {
        throw e;
      }
    }
  }

  @Override
  public WalCounters counters() {
    return replicas.counters();
  }

  @Override
  public Slice floor(long durationNs) throws IOException, InterruptedException {
    return new Slice(1, Math.round(floor.slice(durationNs).totalNs()));
  }

  @Override
  public void close() throws IOException {
    try (replicas;
        log;
        floor;
        unsyncedLog) {
      // closes all, even if one fails
    }
  }
}

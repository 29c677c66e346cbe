package org.ackmark.bench.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.replicas.spec.Link;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.quorum.Quorum;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.junit.jupiter.api.Test;

/** Tests that the check of replicated logs detects lost acknowledged writes. */
class FailoverStoreIT {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final int READS = 20;

  /** A replica that comes back needs some round trips until it has the records again. */
  private static final Link SLOW = new Link(0, 50_000_000, 0);

  private static int changes(Disks disks) throws IOException, InterruptedException {
    Replication log =
        new Replication(
            Protocol.LOG,
            new Quorum(3, 2, 2, Level.SYNCED),
            Placement.PROCESSES,
            SLOW,
            Fault.NONE,
            null,
            null);
    try (FailoverStore leaders =
        new FailoverStore(log, WalOptions.of(Variant.GROUP), Path.of("log"), disks, 2)) {
      leaders.write(Batch.put(KEY, KEY));
      for (int i = 0; i < READS; i++) {
        leaders.read(KEY);
      }
      return leaders.changes();
    }
  }

  @Test
  void shouldDetectReplicasThatLoseTheirData() {
    assertThrows(
        FailoverStore.HistoryLostException.class,
        () -> changes(folder -> new SimDisk(folder.toString())));
  }

  @Test
  void shouldPassReplicasThatKeepTheirData() throws Exception {
    Map<Path, SimDisk> disks = new ConcurrentHashMap<>();
    int changes =
        changes(folder -> disks.computeIfAbsent(folder, each -> new SimDisk(each.toString())));
    assertEquals((READS + 1) / 2, changes);
  }
}

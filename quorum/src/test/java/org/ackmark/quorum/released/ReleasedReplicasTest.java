package org.ackmark.quorum.released;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.released.LogSample;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replicas that a released version wrote go on under any leader, and lack nothing. */
class ReleasedReplicasTest {
  @ParameterizedTest
  @CsvSource({
    "replicas, GROUP",
    "replicas, DIRECT",
    "replicas, MMAP_GROUP",
    "replicas, ASYNC",
    "identified-replicas, GROUP"
  })
  void shouldLeadReleasedReplicasFromAnyOfThem(String archive, Variant variant) throws Exception {
    Map<NodeId, Disk> disks = new HashMap<>();
    for (NodeId node : ReplicaSample.NODES) {
      disks.put(node, new SimDisk(node.name()));
      LogSample.unpack(archive, node.name() + "/", disks.get(node));
    }
    List<NodeId> nodes = new ArrayList<>(ReplicaSample.NODES);
    for (int i = 0; i < nodes.size(); i++) {
      long last = ReplicaSample.LAST_LSN + i;
      ReplicaSample.lead(
          disks,
          variant,
          nodes,
          log -> {
            requireContents(log, last);
            ReplicaSample.append(log, last + 1);
          });
      Collections.rotate(nodes, 1);
    }
  }

  private static void requireContents(Wal log, long lastLsn) throws IOException {
    assertEquals(lastLsn, log.appendedLsn());
    long last =
        log.replay(
            1,
            (lsn, record) -> {
              byte[] bytes = new byte[record.remaining()];
              record.get(bytes);
              assertArrayEquals(ReplicaSample.record(lsn), bytes, "lsn=" + lsn);
            });
    assertEquals(lastLsn, last);
  }
}

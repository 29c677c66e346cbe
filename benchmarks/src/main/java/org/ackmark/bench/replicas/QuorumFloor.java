package org.ackmark.bench.replicas;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.replicas.node.ControlMessage;
import org.ackmark.bench.replicas.node.SyncProbe;

/**
 * Measures a lower bound on the time needed to send a batch of records to all replicas and sync it
 * there. The bound is the disk time plus the network time. The disk time is the mean latency of
 * writing and syncing the batch locally, measured while the other replicas also sync. The network
 * time is the round-trip time to an idle replica, measured with a message as large as the batch.
 * Not thread-safe.
 */
public record QuorumFloor(RemoteNodes nodes, SyncProbe here, int bytes) implements AutoCloseable {
  private static final int SHARES = 4; // of a slice; the last one measures the network

  /** Measures the bound for this long. The replicas must be idle otherwise. */
  public double sliceNs(long durationNs) throws IOException, InterruptedException {
    long shareNs = durationNs / SHARES;
    var asked = new ControlMessage.SyncAll(bytes, (SHARES - 1) * shareNs);
    long syncNs;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<ControlMessage>> answers =
          nodes.elsewhere().stream()
              .map(node -> threads.submit(() -> nodes.ask(node, asked)))
              .toList();
      syncNs = here.meanNs((SHARES - 1) * shareNs);
      for (Future<ControlMessage> answer : answers) {
        Tasks.result(answer, "a replica could not sync");
      }
    }
    double roundTripNs = 1e9 / nodes.probe().point(bytes, 1, shareNs).opsPerSecond();
    return syncNs + roundTripNs;
  }

  @Override
  public void close() throws IOException {
    here.close();
  }
}

package org.ackmark.bench.replicas;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.process.Closing;
import org.ackmark.bench.replicas.node.Names;
import org.ackmark.bench.replicas.node.ReplicaConfig;
import org.ackmark.bench.replicas.node.RunningReplica;
import org.ackmark.quorum.net.LocalNetwork;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.io.Disk;

/**
 * In-process replicas that share one disk and communicate through queues. Each replica has its own
 * log and directory. This setup measures the cost of additional replicas without network cost.
 */
public final class LocalNodes implements Nodes {
  private final List<NodeId> all;
  private final Path directory;
  private final Disks disks;
  private final LocalNetwork network = new LocalNetwork();
  private final Map<NodeId, RunningReplica> parts = new HashMap<>();

  public LocalNodes(int count, Path directory, Disks disks) {
    this.all = Names.nodes(count);
    this.directory = directory;
    this.disks = disks;
  }

  @Override
  public List<NodeId> all() {
    return all;
  }

  @Override
  public LocalNetwork network() {
    return network;
  }

  @Override
  public void serve(Service service) {
    network.join(here(), service);
  }

  @Override
  public void open(NodeId node, ReplicaConfig part) throws IOException {
    RunningReplica open = part.open(node, Replicas.folder(directory, node), disk(node));
    parts.put(node, open);
    network.join(node, open.service());
  }

  /** Disconnects a replica and closes its part. */
  public void leave(NodeId node) throws IOException {
    network.leave(node);
    parts.remove(node).close();
  }

  public Disk disk(NodeId node) throws IOException {
    return disks.in(Replicas.folder(directory, node));
  }

  @Override
  public WalCounters counters() {
    return parts.values().stream()
        .map(RunningReplica::counters)
        .reduce(WalCounters.NONE, WalCounters::plus);
  }

  @Override
  public void close() throws IOException {
    AutoCloseable together = () -> Closing.together("a replica", parts.values());
    Closing.all("a replica", List.of(network, together));
  }
}

package org.ackmark.bench.replicas;

import java.io.IOException;
import java.util.List;
import org.ackmark.bench.replicas.node.ReplicaConfig;
import org.ackmark.quorum.log.Workers;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.wal.WalCounters;

/**
 * A set of replica nodes and the network that connects them. The first node runs in this process,
 * together with the benchmark's writers.
 */
public interface Nodes extends AutoCloseable {

  /** Returns all replicas, the one in this process first. */
  List<NodeId> all();

  default NodeId here() {
    return all().getFirst();
  }

  default List<NodeId> elsewhere() {
    return all().subList(1, all().size());
  }

  Network network();

  /** Returns the threads for a log with its leader in this process. They are closed with it. */
  default Workers workers() {
    return Workers.threads(here().name());
  }

  /** From now on, {@code service} answers the requests to the replica in this process. */
  void serve(Service service);

  /** Opens the replica on another node, and blocks until it is open. */
  void open(NodeId node, ReplicaConfig part) throws IOException, InterruptedException;

  /** Opens the replicas on all other nodes, and blocks until they are open. */
  default void openElsewhere(ReplicaConfig part) throws IOException, InterruptedException {
    for (NodeId node : elsewhere()) {
      open(node, part);
    }
  }

  /** Returns the sum of the other replicas' counters. May send requests. */
  WalCounters counters() throws IOException, InterruptedException;

  /** Closes everything that the other replicas have opened. */
  @Override
  void close() throws IOException;
}

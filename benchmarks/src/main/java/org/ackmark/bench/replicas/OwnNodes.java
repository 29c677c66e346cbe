package org.ackmark.bench.replicas;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.ackmark.bench.process.Closing;
import org.ackmark.bench.replicas.node.NodeProcess;
import org.ackmark.bench.replicas.node.NodeServer;
import org.ackmark.quorum.net.NodeId;

/**
 * The replica nodes that this process has started: in this JVM, or as processes, which it may kill.
 * One thread may start and close the nodes while a second thread injects faults.
 */
final class OwnNodes implements AutoCloseable {
  private final SortedMap<NodeId, NodeProcess> processes = new TreeMap<>();
  private final List<NodeServer> servers = new ArrayList<>();
  private final List<AutoCloseable> places = new ArrayList<>();

  /** The secret of their cluster. */
  final String secret = NodeServer.newSecret();

  /** Whether the nodes are reused for later measurements. */
  final boolean kept;

  OwnNodes(boolean kept) {
    this.kept = kept;
  }

  /** Keeps a port or a namespace for a node until these nodes are closed. */
  synchronized <T extends AutoCloseable> T keep(T place) {
    places.add(place);
    return place;
  }

  synchronized void add(NodeServer server) {
    servers.add(keep(server));
  }

  synchronized boolean inThisJvm() {
    return !servers.isEmpty();
  }

  synchronized void add(NodeProcess process) {
    processes.put(process.node, process);
  }

  synchronized SortedMap<NodeId, InetSocketAddress> addresses() {
    SortedMap<NodeId, InetSocketAddress> addresses = new TreeMap<>();
    processes.forEach((node, process) -> addresses.put(node, process.address));
    servers.forEach(server -> addresses.put(server.id(), server.address()));
    return addresses;
  }

  /** Kills a node like {@code kill -9}. Blocks until it has ended. */
  synchronized void kill(NodeId node) {
    processes.get(node).close();
  }

  /** Starts a killed node again. Blocks until it listens. */
  synchronized void start(NodeId node) throws IOException {
    processes.put(node, processes.get(node).again());
  }

  /** Returns the exit code of a node's process; empty while it runs. */
  synchronized OptionalInt exitCode(NodeId node) {
    return inThisJvm() ? OptionalInt.empty() : processes.get(node).exitCode();
  }

  synchronized NodeProcess process(NodeId node) {
    return processes.get(node);
  }

  @Override
  public synchronized void close() throws IOException {
    List<AutoCloseable> all = new ArrayList<>(processes.values());
    all.addAll(places);
    Closing.all("a replica", all);
  }
}

package org.ackmark.bench.replicas;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.machine.LocalEnd;
import org.ackmark.bench.process.Build;
import org.ackmark.bench.replicas.node.ControlMessage;
import org.ackmark.bench.replicas.node.Names;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.node.NodeServer;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Hosts.Host;
import org.ackmark.bench.replicas.ssh.Ssh;
import org.ackmark.bench.replicas.ssh.SshNode;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.tcp.Secret;
import org.ackmark.quorum.tcp.TcpOptions;
import org.ackmark.quorum.tcp.Tls;

/**
 * Manages the replica servers that are listed in a hosts file. It starts a server over ssh if the
 * file requests this, and fetches each server's description of itself. Closing this object stops
 * the servers that it started, which delete their files. Not thread-safe.
 */
final class HostList implements AutoCloseable {
  private final List<SshNode> started = new ArrayList<>();

  private HostList() {}

  /**
   * A node's description of itself.
   *
   * @param clockAheadNs by how much its clock is ahead of this machine's, accurate to half of the
   *     round trip
   * @param networkInterface its interface towards this machine; empty if unknown
   */
  record Described(
      NodeId node,
      ControlMessage.Description description,
      long clockAheadNs,
      String networkInterface) {}

  /** Starts the nodes that have to be started by ssh. */
  static HostList start(Hosts hosts, Ssh ssh) throws IOException, InterruptedException {
    HostList list = new HostList();
    try {
      for (Host host : hosts.hosts()) {
        list.start(host, hosts.secretFile(), ssh);
      }
      return list;
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (list) {
        throw e;
      }
    }
  }

  private void start(Host host, String secretFile, Ssh ssh)
      throws IOException, InterruptedException {
    if (host.ssh() != null) {
      if (secretFile == null) {
        throw new NodeException(
            "starting host %s by ssh requires 'secretFile' in the hosts file".formatted(host.id()));
      }
      started.add(SshNode.listed(ssh, host, secretFile));
    }
  }

  /** Asks all nodes for their descriptions. Blocks until they have answered. */
  static List<Described> describe(Hosts hosts) throws IOException, InterruptedException {
    List<Described> described = new ArrayList<>();
    try (RemoteNodes nodes = connect(hosts, hosts.hosts())) {
      for (NodeId node : nodes.elsewhere()) {
        described.add(described(nodes, node, hosts.hosts().get(node.number() - 1)));
      }
    }
    return described;
  }

  /**
   * Starts to connect to some nodes. The network looks up their names again and again, because a
   * new pod or virtual machine gets its name a little later.
   *
   * @throws IllegalArgumentException if the secret or the keys are invalid
   */
  static RemoteNodes connect(Hosts hosts, List<Host> some) throws IOException {
    TcpOptions options = options(hosts).withSession(ReplicaStarter.newSession());
    SortedMap<NodeId, InetSocketAddress> addresses = new TreeMap<>();
    for (Host host : some) {
      addresses.put(
          Names.node(host.id()), InetSocketAddress.createUnresolved(host.host(), host.port()));
    }
    return new RemoteNodes(
        Names.node(0), addresses, options, null, Duration.ofNanos(hosts.patienceNs()));
  }

  private static TcpOptions options(Hosts hosts) throws IOException {
    TcpOptions options = TcpOptions.of(NodeServer.CLUSTER);
    options = secret(hosts.secretFile()).map(options::withSecret).orElse(options);
    Hosts.Keys keys = hosts.tls();
    return keys == null
        ? options
        : options.withTls(
            Tls.of(here(keys.certificate()), here(keys.key()), here(keys.authority())));
  }

  /** Converts a path from the hosts file to a local path, expanding {@code ~}. */
  static Path here(String path) {
    String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    return path.startsWith("~/") ? Path.of(home, path.substring(2)) : Path.of(path);
  }

  private static Optional<Secret> secret(String secretFile) throws IOException {
    try {
      return NodeServer.secret(secretFile == null ? null : here(secretFile));
    } catch (IllegalArgumentException e) {
      String from = secretFile == null ? NodeServer.SECRET_VARIABLE : secretFile;
      throw new NodeException(from + " does not contain a valid secret: " + e.getMessage());
    }
  }

  /** The first answer shows that the node works; the second is timed. */
  private static Described described(RemoteNodes nodes, NodeId node, Host host)
      throws IOException, InterruptedException {
    nodes.ask(node, new ControlMessage.Describe());
    long startNs = System.nanoTime();
    ControlMessage answer = nodes.ask(node, new ControlMessage.Describe());
    long roundTripNs = System.nanoTime() - startNs;
    Instant now = Instant.now();
    if (!(answer instanceof ControlMessage.Description description)) {
      throw new NodeException(
          "node %s sent an unexpected reply to the request for its version and machine details: %s"
              .formatted(node, answer));
    }
    long hereMicros = TimeUnit.SECONDS.toMicros(now.getEpochSecond()) + now.getNano() / 1_000;
    long aheadNs = (description.wallMicros() - hereMicros) * 1_000 + roundTripNs / 2;
    Optional<LocalEnd> own = LocalEnd.towards(host.host());
    // Another build may not know the request, and is refused later.
    boolean alike = Build.parse(description.version()).matches(Build.own());
    String back =
        alike
                && own.isPresent()
                && nodes.ask(node, new ControlMessage.FindRoute(own.get().address()))
                    instanceof ControlMessage.Routed routed
            ? routed.networkInterface()
            : "";
    return new Described(node, description, aheadNs, back);
  }

  @Override
  public void close() {
    SshNode.closeAll(started);
  }
}

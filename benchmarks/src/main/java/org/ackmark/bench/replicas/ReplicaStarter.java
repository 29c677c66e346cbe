package org.ackmark.bench.replicas;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.ackmark.bench.process.Build;
import org.ackmark.bench.replicas.node.Names;
import org.ackmark.bench.replicas.node.Namespace;
import org.ackmark.bench.replicas.node.NodeProcess;
import org.ackmark.bench.replicas.node.NodeServer;
import org.ackmark.bench.replicas.node.ReservedPort;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Link;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.tcp.Secret;
import org.ackmark.quorum.tcp.TcpOptions;

/** Starts local replica nodes or connects to remote nodes, depending on the {@link Placement}. */
public final class ReplicaStarter {
  /** The session of a node that this process has started, and the name of its log's directory. */
  static final String SESSION = "log";

  private static final int SESSION_DIGITS = 16;

  private ReplicaStarter() {}

  /**
   * Starts or connects nodes; the first is in this process.
   *
   * @param count number of nodes: the replicas, and the client if it is not one of them
   */
  public static Nodes nodes(
      Replication replication, int count, Path directory, Disks disks, Hosts hosts)
      throws IOException, InterruptedException {
    if (replication.protocol() == Protocol.ETCD) { // its servers are not nodes of this program
      return new LocalNodes(1, directory, disks);
    }
    return switch (replication.placement()) {
      case ONE_PROCESS -> new LocalNodes(count, directory, disks);
      case LOOPBACK -> started(count, directory, null, /* inThisJvm= */ true);
      case PROCESSES -> started(count, directory, null, /* inThisJvm= */ false);
      case NAMESPACES -> started(count, directory, replication.link(), /* inThisJvm= */ false);
      case HOSTS -> HostList.connect(hosts, hosts.first(count));
    };
  }

  /** Returns a new name, because a node may have several logs and stores open at the same time. */
  static String newSession() {
    return "s-" + NodeServer.newSecret().substring(0, SESSION_DIGITS);
  }

  /**
   * Starts all nodes but the first on this machine, unless this JVM has cached them.
   *
   * @param link the link to a network namespace for each node; null to start them without
   */
  static RemoteNodes started(int count, Path directory, Link link, boolean inThisJvm)
      throws IOException, InterruptedException {
    OwnNodes own = ReusedNodes.wanted() ? ReusedNodes.in(directory, link) : new OwnNodes(false);
    String secret = own.secret;
    TcpOptions options = TcpOptions.of(NodeServer.CLUSTER).withSecret(Secret.of(secret));
    List<NodeId> others = Names.nodes(count).subList(1, count);
    try {
      for (NodeId node : others.stream().skip(own.addresses().size()).toList()) {
        Path folder = directory.resolve(node.name());
        if (inThisJvm) {
          InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
          own.add(
              NodeServer.start(
                  new NodeServer.Options(
                      node.number(), folder, anyPort, options, Build.own().toString()),
                  (remote, reason) -> System.err.println(remote + ": " + reason)));
        } else if (link == null) {
          own.add(NodeProcess.here(own.keep(new ReservedPort()), node, folder, secret));
        } else {
          Namespace place = Namespace.make(node.number(), link.bandwidthBytesPerSecond());
          own.add(NodeProcess.in(own.keep(place), node, folder, secret));
        }
      }
    } catch (IOException | InterruptedException e) {
      try (own) {
        throw e;
      }
    }

    SortedMap<NodeId, InetSocketAddress> addresses = own.addresses();
    addresses.keySet().retainAll(others);
    return new RemoteNodes(
        Names.node(0), addresses, options.withSession(SESSION), own, RemoteNodes.CONNECT_TIMEOUT);
  }
}

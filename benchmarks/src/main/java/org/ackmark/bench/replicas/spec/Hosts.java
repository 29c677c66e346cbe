package org.ackmark.bench.replicas.spec;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The contents of a hosts file such as {@code hosts.yaml}, which lists the remote or local nodes
 * that serve replicas. Replica 0 is not listed, because it runs in the measuring process.
 * Immutable.
 *
 * @param hosts the nodes, ordered by replica number
 * @param secretFile the file that contains the nodes' shared secret, which must have the same path
 *     on every host; null if the secret comes from an environment variable
 * @param tls the TLS keys of replica 0; null for unencrypted connections
 * @param patienceNs the connection timeout. This field must not be renamed, because other Ackmark
 *     builds read it from JSON
 * @param zone the availability zone of the machine that runs the benchmark; null if zones are not
 *     used
 */
public record Hosts(List<Host> hosts, String secretFile, Keys tls, long patienceNs, String zone) {
  public static final long DEFAULT_PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);

  /** PEM files on the measuring machine: see {@link org.ackmark.quorum.tcp.Tls}. */
  public record Keys(String certificate, String key, String authority) {}

  /**
   * A node.
   *
   * @param ssh user and host, as ssh takes them, for starting the node; null if it runs already
   * @param command path of the launcher on that host
   * @param directory directory on the disk to measure
   * @param zone its zone; null if the hosts have no zones
   */
  public record Host(
      int id, String host, int port, String ssh, String command, String directory, String zone) {}

  public Hosts {
    hosts = List.copyOf(hosts);
  }

  /** Returns the zones of this machine and of the hosts, without routes; empty for none. */
  public Optional<Zones> zones() {
    return Optional.ofNullable(zone)
        .map(own -> Stream.concat(Stream.of(own), hosts.stream().map(Host::zone)).toList())
        .map(all -> new Zones(all, Map.of(), false));
  }

  /**
   * Reads a hosts file.
   *
   * @throws org.ackmark.bench.input.UsageException with the position of the error, if it is invalid
   */
  public static Hosts read(Path file) {
    return HostsReader.read(file);
  }

  /** Returns the nodes that a quorum of this many replicas uses. */
  public List<Host> first(int replicas) {
    return hosts.subList(0, replicas - 1);
  }
}

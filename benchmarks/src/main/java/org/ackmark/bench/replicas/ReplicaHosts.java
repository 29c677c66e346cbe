package org.ackmark.bench.replicas;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.process.Build;
import org.ackmark.bench.process.TerminalWidth;
import org.ackmark.bench.replicas.HostList.Described;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.replicas.ssh.Ssh;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.SchemaVersion;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.HostLink;
import org.ackmark.results.store.json.JsonReader;

/**
 * Represents the replica nodes of a multi-host benchmark. Each node reports its Ackmark version,
 * its current time and a description of its machine. Not thread-safe.
 *
 * @param list the nodes from the hosts file; null if all replicas run on this machine
 * @param findings warnings about the nodes, for example that two nodes share a disk
 * @param routes the measured network latency and bandwidth to the nodes
 */
public record ReplicaHosts(
    HostList list, List<Described> nodes, List<Finding> findings, MeasuredRoutes routes)
    implements AutoCloseable {
  private static final Duration LARGE_OFFSET = Duration.ofMillis(500);
  private static final int MIN_MBPS = 1_000;
  private static final double NS_PER_SECOND = 1e9;

  /**
   * Checks that hosts were named for replicas that need them, and that there are enough.
   *
   * @throws UsageException if not
   */
  public static void require(Optional<Replication> replication, Optional<Hosts> hosts) {
    Optional<Replication> elsewhere =
        replication.filter(each -> each.placement() == Placement.HOSTS);
    if (elsewhere.isPresent() && hosts.isEmpty()) {
      throw new UsageException("placement 'hosts' requires a hosts file: specify --hosts FILE");
    }
    if (elsewhere.isPresent() && elsewhere.get().quorum().n() > 1 + hosts.get().hosts().size()) {
      throw new UsageException(
          "%s replicas need one host each, but there are only %s hosts, including this machine"
              .formatted(elsewhere.get().quorum().n(), 1 + hosts.get().hosts().size()));
    }
  }

  /**
   * Starts the nodes that this process has to start, and asks all nodes to describe themselves.
   *
   * @param directory directory of the replica in this process; null if there is none
   * @throws UsageException if the nodes can't be measured together
   * @throws IOException if a node does not answer
   */
  public static ReplicaHosts of(Optional<Hosts> hosts, Path directory)
      throws IOException, InterruptedException {
    if (hosts.isEmpty()) {
      return new ReplicaHosts(null, List.of(), List.of(), MeasuredRoutes.NONE);
    }
    HostList list = HostList.start(hosts.get(), Ssh.SYSTEM);
    try {
      List<Described> nodes = HostList.describe(hosts.get());
      requireAlike(nodes, Build.own().toString());
      return new ReplicaHosts(
          list,
          nodes,
          findings(nodes, directory == null ? null : MeasuredDirectory.deviceIdentity(directory)),
          MeasuredRoutes.measure(hosts.get(), nodes));
    } catch (IllegalArgumentException e) {
      try (list) { // the secret or the keys of the nodes are wrong
        throw new UsageException("--hosts: " + e.getMessage(), e);
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (list) {
        throw e;
      }
    }
  }

  /** Returns a line for each link, and a paragraph for each warning. */
  public String text() {
    StringBuilder text = new StringBuilder(routes.text(environments()));
    for (Finding each : findings) {
      String words = "%s (%s). Fix: %s.".formatted(each.title(), each.evidence(), each.fix());
      text.append(TerminalWidth.beside("warning  " + each.id() + " ", words));
    }
    return text.toString();
  }

  /**
   * Returns the machine of each node with its link, by the node's name.
   *
   * @throws org.ackmark.results.model.ResultsException if a node has sent an invalid description
   */
  public Map<String, Environment> environments() {
    Map<String, Environment> environments = new HashMap<>();
    JsonReader reader = new JsonReader(SchemaVersion.CURRENT);
    for (Described each : nodes) {
      Environment own = EnvironmentReader.read(KernelFiles.live(), List.of(), Instant.now());
      String node = each.node().name();
      byte[] json = each.description().environment().getBytes(StandardCharsets.UTF_8);
      Environment follower = reader.object(Path.of(node), json, Environment.class);
      environments.put(node, follower.withLink(routes.link(each, own, follower)));
    }
    return environments;
  }

  /** Returns a warning for each link that is half duplex or slow, and one if packets are lost. */
  public List<Finding> linkFindings() {
    Stream<Finding> lossy =
        Stream.ofNullable(routes.retransmittedPercent())
            .map(percent ->
                new Finding(
                    "H05",
                    Severity.WARNING,
                    "the network loses packets, and each loss can stall commits for 200 ms",
                    Quantities.percent(percent) + " of the leader's TCP segments were sent again",
                    "look for drops and errors with ip -s link, and on the switch"));
    return Stream.concat(lossy, poorLinks()).toList();
  }

  private Stream<Finding> poorLinks() {
    return new TreeMap<>(environments())
        .entrySet().stream()
            .filter(it -> it.getValue().link() != null && isPoor(it.getValue().link()))
            .map(it ->
                new Finding(
                        "D34",
                        Severity.WARNING,
                        "its link is half duplex or slower than 1 Gbit/s, and may be the"
                            + " bottleneck",
                        it.getValue().link().ends(),
                        "check auto-negotiation, the cable and the switch, or use another network")
                    .on(it.getKey()));
  }

  static boolean isPoor(HostLink link) {
    return Stream.of(link.leader(), link.follower())
        .filter(Objects::nonNull)
        .anyMatch(end ->
            "half".equals(end.link().duplex())
                || (end.speedMbps() != null && end.speedMbps() < MIN_MBPS));
  }

  @Override
  public void close() throws IOException {
    if (list != null) {
      list.close();
    }
  }

  /**
   * Checks that the nodes are distinct and run the same build.
   *
   * @throws UsageException if they do not
   */
  static void requireAlike(List<Described> nodes, String version) {
    Map<String, Described> byIdentity = new HashMap<>();
    for (Described each : nodes) {
      Described same = byIdentity.putIfAbsent(each.description().identity(), each);
      if (same != null) {
        throw new UsageException(
            "%s and %s use the same data directory, or copies of it: give each node its own directory"
                .formatted(same.node(), each.node()));
      }
      if (!Build.parse(each.description().version()).matches(Build.parse(version))) {
        throw new UsageException(
            "%s runs ackmark %s, but this machine runs %s: install the same build on all hosts, or use --ssh"
                .formatted(each.node(), each.description().version(), version));
      }
    }
  }

  /**
   * Returns findings that do not prevent a run but distort its results.
   *
   * @param device the device of the replica in this process; null if there is none
   */
  static List<Finding> findings(List<Described> nodes, String device) {
    List<Finding> findings = new ArrayList<>();
    Map<String, String> owners = new HashMap<>();
    if (device != null) {
      owners.put(device, "the local replica");
    }
    for (Described each : nodes) {
      clock(each, findings);
      String other = owners.putIfAbsent(each.description().device(), each.node().name());
      if (other != null) {
        findings.add(sharedDisk(each, other));
      }
    }
    return findings;
  }

  private static void clock(Described node, List<Finding> findings) {
    if (Math.abs(node.clockAheadNs()) > LARGE_OFFSET.toNanos()) {
      double seconds = node.clockAheadNs() / NS_PER_SECOND;
      String side = seconds > 0 ? "ahead of" : "behind";
      String offset = String.format(Locale.ROOT, "%.1f s %s", Math.abs(seconds), side);
      findings.add(
          new Finding(
              "H01",
              Severity.WARNING,
              "clock skew between hosts",
              "the clock of " + node.node() + " is " + offset + " the local clock",
              "synchronise the clocks (chrony or ntpd); with last writer wins, writes from the host"
                  + " whose clock is behind are lost"));
    }
  }

  private static Finding sharedDisk(Described node, String other) {
    return new Finding(
        "H02",
        Severity.WARNING,
        "replicas share one disk",
        node.node() + " and " + other + " have their files on the same device of one machine",
        "give each replica its own disk: a shared disk overstates the cost of replication and is a"
            + " single point of failure");
  }
}

package org.ackmark.bench.replicas;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.LocalEnd;
import org.ackmark.bench.machine.TcpSegments;
import org.ackmark.bench.process.TerminalWidth;
import org.ackmark.bench.replicas.node.ControlMessage;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Route;
import org.ackmark.bench.replicas.spec.Zones;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.HostLink;
import org.ackmark.results.model.environment.NetworkInterface;
import org.ackmark.results.store.RunDirectory;

/**
 * The round-trip time, jitter and bandwidth measured from this machine to each replica host. They
 * are saved in the run's {@code routes.json} before anything else is measured. Immutable.
 *
 * @param routes one entry for each host that answered, ordered by replica number; empty without
 *     hosts
 * @param togetherBytesPerSecond the bandwidth to all of them at once, which this machine's own link
 *     may limit; absent with one host, or if the probe could not fill the links. Since 1.10
 * @param retransmittedPercent of this machine's TCP segments while the idle links were probed;
 *     absent if negligible or unknown. Since 1.10
 */
public record MeasuredRoutes(
    List<ToHost> routes, Double togetherBytesPerSecond, Double retransmittedPercent) {
  static final MeasuredRoutes NONE = new MeasuredRoutes(List.of(), null, null);

  private static final String FILE = "routes.json";

  /**
   * The route to one host.
   *
   * @param zone absent if the hosts have no zones
   * @param route the measured values. Jitter is the 99th percentile (with few samples, the maximum)
   *     minus the median. Bandwidth is the payload that one connection carries towards the host
   * @param atLeast whether the link may carry more: the probe was limited by a CPU, or its rate did
   *     not settle
   * @param networkInterface this machine's interface towards the host; absent if not known
   */
  public record ToHost(
      String node, String zone, Route route, boolean atLeast, String networkInterface) {}

  public MeasuredRoutes {
    routes = List.copyOf(routes);
  }

  /**
   * Measures the route to each host, and then to all at once. Blocks for three to five seconds for
   * each, and a few more on a very long or narrow link.
   *
   * @throws IOException if a node in a zone does not answer
   */
  static MeasuredRoutes measure(Hosts hosts, List<HostList.Described> described)
      throws IOException, InterruptedException {
    // Links may share a queue, so all round trips are timed before any stream fills it.
    List<NodeId> all = described.stream().map(HostList.Described::node).toList();
    Optional<TcpSegments> before = TcpSegments.read(KernelFiles.live());
    Map<NodeId, LinkProbe.RoundTrip> idle = probeEach(hosts, all, (_, link) -> link.roundTrip());
    Optional<Double> lost = // a stream would lose packets on any link that it fills
        TcpSegments.read(KernelFiles.live()).flatMap(now -> before.flatMap(now::lostPercentSince));
    Map<NodeId, LinkProbe.Bandwidth> streamed =
        probeEach(hosts, idle.keySet(), (node, link) -> link.bandwidth(idle.get(node).medianNs()));
    // Now the JVMs are warmer, but a queue may not be empty yet: the shorter round trip counts.
    Map<NodeId, LinkProbe.RoundTrip> again =
        probeEach(hosts, streamed.keySet(), (node, link) -> link.roundTrip(streamed.get(node)));
    List<ToHost> routes = new ArrayList<>();
    again.forEach((node, warm) -> {
      LinkProbe.Bandwidth bandwidth = streamed.get(node);
      LinkProbe.RoundTrip cold = idle.get(node);
      LinkProbe.RoundTrip trip = warm.medianNs() < cold.medianNs() ? warm : cold;
      Route route = new Route(trip.medianNs(), trip.jitterNs(), bandwidth.bytesPerSecond());
      Hosts.Host host = host(hosts, node);
      routes.add(
          new ToHost(node.name(), host.zone(), route, bandwidth.atLeast(), interfaceTo(host)));
    });
    boolean filled = routes.size() > 1 && routes.stream().noneMatch(ToHost::atLeast);
    long farthestNs = routes.stream().mapToLong(it -> it.route.roundTripNs()).max().orElse(0);
    return new MeasuredRoutes(
        routes, filled ? together(hosts, again.keySet(), farthestNs) : null, lost.orElse(null));
  }

  /** Returns null if a host fails, which the next request reports. */
  private static Double together(Hosts hosts, Set<NodeId> some, long roundTripNs)
      throws IOException, InterruptedException {
    try (RemoteNodes nodes =
        HostList.connect(hosts, some.stream().map(node -> host(hosts, node)).toList())) {
      for (NodeId node : some) {
        nodes.ask(node, new ControlMessage.TimeNetwork());
      }
      LinkProbe.Bandwidth sum = nodes.probe().link().bandwidth(roundTripNs, nodes.elsewhere());
      return sum.atLeast() ? null : Double.valueOf((double) sum.bytesPerSecond());
    } catch (NodeException e) {
      return null;
    }
  }

  private static String interfaceTo(Hosts.Host host) {
    return LocalEnd.towards(host.host()).map(LocalEnd::networkInterface).orElse(null);
  }

  /** Returns the link to a follower; null if it did not answer. */
  HostLink link(HostList.Described node, Environment leader, Environment follower) {
    return routes.stream()
        .filter(it -> it.node.equals(node.node().name()))
        .map(it ->
            new HostLink(
                named(it.networkInterface, leader),
                named(node.networkInterface(), follower),
                it.route.roundTripNs(),
                it.route.bytesPerSecond(),
                it.atLeast))
        .findFirst()
        .orElse(null);
  }

  private static NetworkInterface named(String name, Environment host) {
    return host.networkInterfaces().stream()
        .filter(it -> it.name().equals(name))
        .findFirst()
        .orElse(null);
  }

  private interface Pass<T> {
    T probe(NodeId node, LinkProbe link) throws IOException, InterruptedException;
  }

  /** Leaves out a host that fails, which the next request reports. Zones need every route. */
  private static <T> Map<NodeId, T> probeEach(Hosts hosts, Collection<NodeId> some, Pass<T> pass)
      throws IOException, InterruptedException {
    Map<NodeId, T> found = new TreeMap<>();
    for (NodeId node : some) {
      // Closing drops what was not sent.
      try (RemoteNodes nodes = HostList.connect(hosts, List.of(host(hosts, node)))) {
        nodes.ask(node, new ControlMessage.TimeNetwork()); // waits until it answers
        found.put(node, pass.probe(node, nodes.probe().link()));
      } catch (NodeException e) {
        if (host(hosts, node).zone() != null) {
          throw e;
        }
      }
    }
    return found;
  }

  private static Hosts.Host host(Hosts hosts, NodeId node) {
    return hosts.hosts().get(node.number() - 1);
  }

  /** Returns the routes that a run has stored; none if it has no hosts. */
  public static MeasuredRoutes read(RunDirectory run) {
    return run.exists(FILE) ? run.object(FILE, MeasuredRoutes.class) : NONE;
  }

  /** Stores the routes, if there are any. They are on disk when this returns. */
  public void write(RunDirectory run) {
    if (!routes.isEmpty()) {
      run.write(FILE, this);
    }
  }

  /** Returns the zones with these routes. Of several hosts in a zone, the farthest counts. */
  public Zones addedTo(Zones zones) {
    Map<Set<String>, Route> all = new HashMap<>(zones.routes());
    for (ToHost host : routes.stream().filter(each -> each.zone != null).toList()) {
      all.merge(
          Zones.ends(zones.ofReplicas().getFirst(), host.zone),
          host.route,
          (one, other) -> one.roundTripNs() < other.roundTripNs() ? other : one);
    }
    return new Zones(zones.ofReplicas(), all, zones.emulated());
  }

  /** Returns the probe of each link, and its interfaces. */
  String text(Map<String, Environment> followers) {
    return routes.stream()
        .map(host ->
            "to %s%s: round trip %s, jitter %s, %s%s/s%n%s"
                .formatted(
                    host.node,
                    host.zone == null ? "" : " in " + host.zone,
                    Quantities.time(host.route.roundTripNs()),
                    Quantities.time(host.route.jitterNs()),
                    host.atLeast ? "at least " : "",
                    Quantities.size(host.route.bytesPerSecond()),
                    TerminalWidth.beside("    via ", followers.get(host.node).link().ends())))
        .collect(Collectors.joining());
  }
}

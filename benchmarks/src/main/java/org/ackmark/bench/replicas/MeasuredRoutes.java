package org.ackmark.bench.replicas;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.bench.replicas.node.ControlMessage;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Route;
import org.ackmark.bench.replicas.spec.Zones;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.results.Latency;
import org.ackmark.results.ProbePoint;
import org.ackmark.results.Quantities;
import org.ackmark.results.files.RunDirectory;

/**
 * The round-trip time, jitter and bandwidth measured from this machine to each replica host. These
 * values are measured only if the hosts file assigns the hosts to availability zones. They are
 * saved in the run's {@code routes.json}. Immutable.
 *
 * @param routes one entry for each host, ordered by replica number; empty if the hosts are not
 *     assigned to zones
 */
public record MeasuredRoutes(List<ToHost> routes) {
  static final MeasuredRoutes NONE = new MeasuredRoutes(List.of());

  private static final String FILE = "routes.json";
  private static final long MIN_WINDOW_NS = 500_000_000;
  private static final int MIN_ROUND_TRIPS = 30;

  /**
   * The route to one host.
   *
   * @param route the measured values. Jitter is the 99th percentile (with few samples, the maximum)
   *     minus the median. Bandwidth is the throughput of one connection, so the link may support
   *     more
   */
  public record ToHost(String node, String zone, Route route) {}

  public MeasuredRoutes {
    routes = List.copyOf(routes);
  }

  /** Measures the route to each host. Blocks for a second or more for each. */
  static MeasuredRoutes measure(Hosts hosts, List<HostList.Described> described)
      throws IOException, InterruptedException {
    if (hosts.zones().isEmpty()) {
      return NONE;
    }
    List<ToHost> routes = new ArrayList<>();
    try (RemoteNodes nodes = HostList.connect(hosts, hosts.hosts(), ReplicaStarter.newSession())) {
      for (HostList.Described each : described) {
        NodeId node = each.node();
        nodes.ask(node, new ControlMessage.Count()); // waits until it answers
        long windowNs = Math.max(MIN_WINDOW_NS, MIN_ROUND_TRIPS * each.roundTripNs());
        String zone = hosts.hosts().get(node.number() - 1).zone();
        routes.add(new ToHost(node.name(), zone, route(nodes.probe(node), windowNs)));
      }
    }
    return new MeasuredRoutes(routes);
  }

  private static Route route(NicProbe probe, long windowNs)
      throws IOException, InterruptedException {
    ProbePoint stream = probe.point(NicProbe.STREAM_BYTES, NicProbe.STREAM_DEPTH, windowNs);
    Latency times = probe.point(NicProbe.SMALL_BYTES, 1, windowNs).latency();
    long medianNs = times.p50Ns() == null ? times.maxNs() : times.p50Ns();
    long slowNs = times.p99Ns() == null ? times.maxNs() : times.p99Ns();
    return new Route(
        medianNs, slowNs - medianNs, Math.round(stream.opsPerSecond() * NicProbe.STREAM_BYTES));
  }

  /** Returns the routes that a run has stored; none if its replicas were not hosts in zones. */
  public static MeasuredRoutes read(RunDirectory run) {
    return run.exists(FILE) ? run.object(FILE, MeasuredRoutes.class) : NONE;
  }

  void write(RunDirectory run) {
    if (!routes.isEmpty()) {
      run.write(FILE, this);
    }
  }

  /** Returns the zones with these routes. Of several hosts in a zone, the farthest counts. */
  public Zones addedTo(Zones zones) {
    Map<Set<String>, Route> all = new HashMap<>(zones.routes());
    for (ToHost host : routes) {
      all.merge(
          Zones.ends(zones.ofReplicas().getFirst(), host.zone),
          host.route,
          (one, other) -> one.roundTripNs() < other.roundTripNs() ? other : one);
    }
    return new Zones(zones.ofReplicas(), all, zones.emulated());
  }

  /** Returns a line for each host. */
  String text() {
    return routes.stream()
        .map(host ->
            "to %s in %s: round trip %s, jitter %s, at least %s/s%n"
                .formatted(
                    host.node,
                    host.zone,
                    Quantities.time(host.route.roundTripNs()),
                    Quantities.time(host.route.jitterNs()),
                    Quantities.size(host.route.bytesPerSecond())))
        .collect(Collectors.joining());
  }
}

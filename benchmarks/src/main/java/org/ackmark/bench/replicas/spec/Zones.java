package org.ackmark.bench.replicas.spec;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.input.YamlNode;

/**
 * The zone of each replica, and the network between the zones. A zone is a failure domain: a rack,
 * a data centre or a region. Immutable.
 *
 * @param ofReplicas the name of each replica's zone. If the replicas run on real hosts, the first
 *     entry is the zone of this machine
 * @param routes the network latency and bandwidth, keyed by a pair of zones, or by a single zone
 *     for the network within that zone. For real hosts, only the routes that were measured are
 *     present
 * @param emulated true if the network is emulated, false if the replicas run on real hosts
 */
public record Zones(List<String> ofReplicas, Map<Set<String>, Route> routes, boolean emulated) {
  public Zones {
    ofReplicas = List.copyOf(ofReplicas);
    routes = Map.copyOf(routes);
  }

  /**
   * Reads a built-in example by name, a zones file, or a hosts file with zones.
   *
   * @throws org.ackmark.bench.input.UsageException with the position of the error, if it is invalid
   */
  public static Zones read(String nameOrPath) {
    return ZonesReader.named(nameOrPath, Path.of(""), null);
  }

  /** Reads the zones of a profile: an example name, a path, or an inline definition. */
  public static Zones read(YamlNode node) {
    return ZonesReader.inProfile(node);
  }

  /** Returns each zone once, in the order of the replicas. */
  public List<String> names() {
    return ofReplicas.stream().distinct().toList();
  }

  /** Returns the number of replicas in all zones. */
  public int replicas() {
    return ofReplicas.size();
  }

  /**
   * Reads the name of one of these zones.
   *
   * @throws IllegalArgumentException whose message continues a sentence that begins with the key
   */
  public String named(String text) {
    return ZonesReader.among(ofReplicas, text);
  }

  /** Returns where the replicas of these zones run, unless namespaces are asked for. */
  public Placement placement() {
    return emulated ? Placement.PROCESSES : Placement.HOSTS;
  }

  int replicasIn(String zone) {
    return Collections.frequency(ofReplicas, zone);
  }

  /** Returns the zones of the first {@code n} replicas. */
  Zones first(int n) {
    return new Zones(ofReplicas.subList(0, n), routes, emulated);
  }

  /** Returns the route between two zones; null if it is real and was not measured. */
  Route route(String one, String other) {
    return routes.get(ends(one, other));
  }

  public static Set<String> ends(String one, String other) {
    return Set.copyOf(Stream.of(one, other).toList());
  }
}

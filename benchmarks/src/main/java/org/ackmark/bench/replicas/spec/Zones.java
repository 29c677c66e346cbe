package org.ackmark.bench.replicas.spec;

import java.nio.file.Files;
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

  /**
   * Reads a definition, or examples and paths. In an option, commas separate them unless such a
   * file exists.
   */
  public static List<Zones> readAll(YamlNode node) {
    if (node instanceof YamlNode.Scalar list
        && list.place().line() == 0
        && !Files.exists(Path.of(list.text()))) {
      return Stream.of(list.text().split(",", -1)).map(name -> read(name.strip())).toList();
    }
    return List.of(ZonesReader.inProfile(node));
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
   * Reads the name of a zone in these networks, or several with commas between them.
   *
   * @throws IllegalArgumentException whose message continues a sentence that begins with the key
   */
  public static List<String> named(List<Zones> networks, String text) {
    List<String> known = networks.stream().flatMap(it -> it.names().stream()).toList();
    boolean whole = known.stream().anyMatch(name -> name.contains(","));
    return (whole ? Stream.of(text) : Stream.of(text.split(",", -1)))
        .map(name -> ZonesReader.among(known, name))
        .toList();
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

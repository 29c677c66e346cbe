package org.ackmark.bench.replicas.spec;

import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.bench.input.YamlNode.Scalar;
import org.ackmark.bench.input.YamlReader;
import org.ackmark.quorum.Quorum;

/**
 * Parses and validates the YAML file that defines availability zones. Errors are thrown as a {@link
 * UsageException} with the position in the file.
 */
final class ZonesReader {
  static final List<String> EXAMPLES = List.of("rack", "three-zones", "three-regions");

  private static final String NOUN = "zones file";
  private static final String REPLICAS = "replicas";
  private static final String LINKS = "links";
  private static final String BETWEEN = "between";
  private static final String ROUND_TRIP = "roundTrip";
  private static final String JITTER = "jitter";
  private static final String BANDWIDTH = "bandwidth";
  private static final List<String> KEYS = List.of(REPLICAS, ROUND_TRIP, JITTER, BANDWIDTH, LINKS);
  private static final List<String> LINK_KEYS = List.of(BETWEEN, ROUND_TRIP, JITTER, BANDWIDTH);
  private static final Rule<Long> TIME_NS = Rule.between("0s", "1s");
  private static final Rule<Long> RATE = Rule.orOff(Rule.between("1KiB/s", "1TiB/s"));
  private static final int MAX_NAME_LENGTH = 40;

  /**
   * Accepts any text that fits into a table. Normalises Unicode, because editors encode accents
   * differently.
   */
  static final Rule<String> NAME =
      text -> {
        String name =
            Normalizer.normalize(text.replace('\u00a0', ' '), Normalizer.Form.NFC).strip();
        if (name.isEmpty()
            || name.codePointCount(0, name.length()) > MAX_NAME_LENGTH
            || name.codePoints().anyMatch(Character::isISOControl)) {
          throw new IllegalArgumentException(
              "must be a zone name of 1 to " + MAX_NAME_LENGTH + " characters on a single line");
        }
        return name;
      };

  private ZonesReader() {}

  static Zones inProfile(YamlNode node) {
    if (!(node instanceof Scalar name)) {
      return zones(node.mapping("'zones'"));
    }
    SourceLocation place = node.place();
    return place.line() == 0 // an option, not a file
        ? named(name.text(), Path.of(""), null)
        : named(name.text(), Path.of(place.source()).resolveSibling(""), place);
  }

  /**
   * Reads an example or a file.
   *
   * @param directory directory to which a path is relative
   * @param place where a profile names it; null for an option
   */
  static Zones named(String name, Path directory, SourceLocation place) {
    if (EXAMPLES.contains(name)) {
      return zones(YamlReader.bundled(ZonesReader.class, name + ".yaml", NOUN));
    }
    Path file = directory.resolve(name);
    if (name.isBlank() || !Files.exists(file)) {
      String sentence =
          "zones '%s' not found: specify a YAML file, or one of %s"
              .formatted(file, String.join(", ", EXAMPLES));
      throw place == null ? new UsageException(sentence) : new UsageException(place, sentence);
    }
    Mapping mapping = YamlReader.read(file, NOUN);
    if (!mapping.entries().containsKey("hosts")) {
      return zones(mapping);
    }
    return Hosts.read(file)
        .zones()
        .orElseThrow(() -> new UsageException(mapping.place(), "no host has a 'zone'"));
  }

  private static Zones zones(Mapping mapping) {
    Fields fields = new Fields(mapping, KEYS);
    List<String> replicas = replicas(fields);
    Map<Set<String>, Route> routes = new HashMap<>();
    for (YamlNode link : fields.node(LINKS).map(it -> Fields.items(LINKS, it)).orElse(List.of())) {
      Fields own = new Fields(link.mapping("a link"), LINK_KEYS);
      if (routes.put(ends(own, replicas), route(own, fields)) != null) {
        throw new UsageException(link.place(), "duplicate link between these zones");
      }
    }
    for (int one = 0; one < replicas.size(); one++) {
      for (String other : replicas.subList(one + 1, replicas.size())) {
        String zone = replicas.get(one);
        routes.computeIfAbsent(Zones.ends(zone, other), _ -> unlisted(fields, zone, other));
      }
    }
    return new Zones(replicas, routes, true);
  }

  private static List<String> replicas(Fields fields) {
    List<String> replicas = new ArrayList<>();
    for (YamlNode item : fields.requiredItems(REPLICAS)) {
      replicas.add(distinct(name(REPLICAS, item, NAME), replicas, item.place()));
    }
    if (replicas.size() < 2 || replicas.size() > Quorum.MOST_REPLICAS) {
      throw new UsageException(
          fields.placeOf(REPLICAS),
          "'replicas' must list the zones of 2 to %s replicas, such as [a, b, c], but has %s"
              .formatted(Quorum.MOST_REPLICAS, replicas.size()));
    }
    return replicas;
  }

  /** Returns the name, or throws if it differs from an earlier zone name only in case. */
  static String distinct(String name, List<String> before, SourceLocation place) {
    for (String other : before) {
      if (other.equalsIgnoreCase(name) && !other.equals(name)) {
        throw new UsageException(
            place,
            "zones '%s' and '%s' differ only in case: use the same spelling or distinct names"
                .formatted(other, name));
      }
    }
    return name;
  }

  private static String name(String key, YamlNode item, Rule<String> rule) {
    return new Fields(Fields.entry(key, key, item)).required(key, rule);
  }

  private static Set<String> ends(Fields link, List<String> replicas) {
    List<YamlNode> ends = link.requiredItems(BETWEEN);
    if (ends.size() != 2) {
      throw new UsageException(
          link.placeOf(BETWEEN),
          "'between' must list two zones, such as [a, b], or [a, a] for the link within a zone");
    }
    Rule<String> known = text -> among(replicas, text);
    return Zones.ends(name(BETWEEN, ends.getFirst(), known), name(BETWEEN, ends.getLast(), known));
  }

  /** Reads the name of one of these zones, as a {@link Rule} does. */
  static String among(List<String> zones, String text) {
    String name = NAME.read(text);
    if (!zones.contains(name)) {
      throw new IllegalArgumentException(
          "can't be '%s', because that zone has no replica; %s"
              .formatted(name, NearestName.hint(name, zones.stream().distinct().toList())));
    }
    return name;
  }

  /** The file's default round trip applies only between zones, not within a zone. */
  private static Route unlisted(Fields file, String one, String other) {
    if (one.equals(other) || file.node(ROUND_TRIP).isEmpty()) {
      throw new UsageException(
          file.placeOf(REPLICAS),
          "the round trip %s is missing: add {between: [%s, %s], roundTrip: ...} to 'links'"
              .formatted(one.equals(other) ? "within a zone" : "between two zones", one, other));
    }
    return route(file, file);
  }

  private static Route route(Fields link, Fields file) {
    Route route =
        new Route(
            giving(ROUND_TRIP, link, file).required(ROUND_TRIP, TIME_NS),
            giving(JITTER, link, file).one(JITTER, TIME_NS, 0L),
            giving(BANDWIDTH, link, file).one(BANDWIDTH, RATE, 0L));
    if (route.jitterNs() > route.roundTripNs()) {
      throw new UsageException(
          link.node(JITTER).isPresent() ? link.placeOf(JITTER) : link.place(),
          "'jitter' is %s, but must not exceed the round-trip time of %s"
              .formatted(Quantity.ofNs(route.jitterNs()), Quantity.ofNs(route.roundTripNs())));
    }
    return route;
  }

  private static Fields giving(String key, Fields link, Fields file) {
    return link.node(key).isEmpty() && file.node(key).isPresent() ? file : link;
  }
}

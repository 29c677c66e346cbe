package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.store.ProfileHash;
import org.ackmark.results.store.StoredRun;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A fact of the machine's fingerprint, or a key of the profile, that differs between two runs.
 * Immutable.
 */
public record SetupChange(String fact, String before, String after) {
  private static final int MAX_NAMED = 12;

  /** What a fact describes. The earlier a part, the more it tells two series apart. */
  public enum Part {
    CPU,
    DISK,
    PROFILE,
    FOLLOWERS,
    SETTINGS,
    JDK,
    KERNEL
  }

  public static List<SetupChange> between(StoredRun before, StoredRun after) {
    List<SetupChange> changes = new ArrayList<>(between(before.environment(), after.environment()));
    add(changes, "profile", hashed(before), hashed(after));
    return changes;
  }

  private static List<SetupChange> between(Environment before, Environment after) {
    return EnvironmentDifference.between(before, after).stream()
        .filter(EnvironmentDifference::stable)
        .map(each -> new SetupChange(each.fact(), each.base(), each.candidate()))
        .toList();
  }

  /** Returns a sentence that names each change with its old and new value; empty if none. */
  public static Optional<String> sentence(String since, StoredRun before, StoredRun after) {
    return sentence(since, between(before, after));
  }

  /** Returns the same sentence for the machines alone. */
  public static Optional<String> sentence(String since, Environment before, Environment after) {
    return sentence(since, between(before, after));
  }

  private static Optional<String> sentence(String since, List<SetupChange> changes) {
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    List<String> named =
        changes.stream().map(c -> c.fact + " from " + c.before + " to " + c.after).toList();
    return Optional.of("changed since " + since + ": " + Phrases.first(MAX_NAMED, ", ", named));
  }

  public Part part() {
    if (fact.startsWith("profile")) {
      return Part.PROFILE;
    }
    if (fact.startsWith(EnvironmentDifference.FOLLOWERS)) {
      return Part.FOLLOWERS;
    }
    if (fact.startsWith("cpu.") && !fact.equals("cpu.governor")) {
      return Part.CPU;
    }
    if (fact.matches(".*\\.devices\\[\\d+]\\.(kind|model|sizeBytes)")) {
      return Part.DISK;
    }
    if (fact.startsWith("jdk.")) {
      return Part.JDK;
    }
    return fact.equals("kernel.release") ? Part.KERNEL : Part.SETTINGS;
  }

  /** Returns the profile without the keys that its hash ignores, such as the seed. */
  private static JsonNode hashed(StoredRun run) {
    JsonNodeFactory nodes = JsonNodeFactory.instance;
    String ofNothing = ProfileHash.of(nodes.objectNode());
    ObjectNode hashed = nodes.objectNode();
    for (var key : run.run().profile().properties()) {
      if (!ProfileHash.of(nodes.objectNode().set(key.getKey(), key.getValue())).equals(ofNothing)) {
        hashed.set(key.getKey(), key.getValue());
      }
    }
    return hashed;
  }

  private static void add(List<SetupChange> changes, String key, JsonNode before, JsonNode after) {
    if (before.isObject() && after.isObject()) {
      Set<String> names = new TreeSet<>(before.propertyNames());
      names.addAll(after.propertyNames());
      names.forEach(name -> add(changes, key + "." + name, before.path(name), after.path(name)));
    } else if (before.isArray() && after.isArray()) {
      for (int i = 0; i < Math.max(before.size(), after.size()); i++) {
        add(changes, key + "[" + i + "]", before.path(i), after.path(i));
      }
    } else if (!before.toString().equals(after.toString())) {
      changes.add(new SetupChange(key, text(before), text(after)));
    }
  }

  private static String text(JsonNode value) {
    if (value.isMissingNode()) {
      return "absent";
    }
    return value.isValueNode() ? value.asString("null") : value.path("label").asString("present");
  }
}

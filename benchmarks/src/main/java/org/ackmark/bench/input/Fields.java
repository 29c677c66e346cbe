package org.ackmark.bench.input;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.input.YamlNode.Entry;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.bench.input.YamlNode.Scalar;
import org.ackmark.bench.input.YamlNode.Sequence;

/**
 * Reads and validates the keys of a YAML mapping. Unknown keys, values of the wrong type or out of
 * range, empty lists and duplicate values are reported with their source location. Immutable.
 */
public record Fields(Mapping mapping) {
  /** Creates the fields of a mapping. Fails if it has other keys than these. */
  public Fields(Mapping mapping, Collection<String> keys) {
    this(mapping);
    mapping.entries().forEach((key, entry) -> requireKnown(key, entry.keyPlace(), keys));
  }

  private static void requireKnown(String key, SourceLocation place, Collection<String> keys) {
    if (!keys.contains(key)) {
      throw new UsageException(place, "unknown key '" + key + "'; " + NearestName.hint(key, keys));
    }
  }

  public SourceLocation place() {
    return mapping.place();
  }

  /** Returns the keys that are given, in the order written. */
  public Set<String> given() {
    return mapping.entries().keySet();
  }

  public SourceLocation placeOf(String key) {
    return mapping.entries().get(key).keyPlace();
  }

  /** Returns the node of a key, without reading its value. */
  public Optional<YamlNode> node(String key) {
    return Optional.ofNullable(mapping.entries().get(key)).map(Entry::value);
  }

  public <T> T one(String key, Rule<T> rule, T otherwise) {
    return node(key).map(node -> value(key, node, rule)).orElse(otherwise);
  }

  public <T> T required(String key, Rule<T> rule) {
    return value(key, requiredNode(key), rule);
  }

  public YamlNode requiredNode(String key) {
    return node(key).orElseThrow(() -> new UsageException(place(), "key '" + key + "' is missing"));
  }

  /** Returns the items under a key that must be given. */
  public List<YamlNode> requiredItems(String key) {
    return items(key, requiredNode(key));
  }

  /** Throws if the key is given. The reason continues a sentence that begins with the key. */
  public void refuseIfGiven(String key, String why) {
    if (given().contains(key)) {
      throw new UsageException(placeOf(key), "'" + key + "' " + why);
    }
  }

  /** Returns the values of a key that takes one or a list, or defaults if the key is not given. */
  public <T> List<T> many(String key, Rule<T> rule, List<T> otherwise) {
    return node(key).map(node -> values(key, node, rule)).orElse(otherwise);
  }

  public Fields section(String key, Collection<String> keys) {
    return node(key)
        .map(node -> new Fields(node.mapping("'" + key + "'"), keys))
        .orElseGet(() -> new Fields(new Mapping(place(), Map.of()), keys));
  }

  /**
   * Returns the items of a list; a single value counts as a list of one. Fails if the list is
   * empty.
   */
  public static List<YamlNode> items(String key, YamlNode node) {
    if (!(node instanceof Sequence list)) {
      return List.of(node);
    }
    if (list.items().isEmpty()) {
      throw new UsageException(list.place(), "'" + key + "' is an empty list");
    }
    return list.items();
  }

  /** Returns the mapping that an item of a list abbreviates when it is a single value. */
  public static Mapping entry(String list, String key, YamlNode item) {
    return Mapping.of(key, scalar(list, item));
  }

  private static <T> List<T> values(String key, YamlNode node, Rule<T> rule) {
    Set<T> values = new LinkedHashSet<>();
    for (YamlNode item : items(key, node)) {
      if (!values.add(value(key, item, rule))) {
        throw new UsageException(item.place(), "'" + key + "' lists " + item.kind() + " twice");
      }
    }
    return List.copyOf(values);
  }

  private static <T> T value(String key, YamlNode node, Rule<T> rule) {
    String text = scalar(key, node).text();
    try {
      return rule.read(text);
    } catch (IllegalArgumentException e) {
      throw new UsageException(node.place(), "'" + key + "' " + e.getMessage());
    }
  }

  private static Scalar scalar(String key, YamlNode node) {
    if (!(node instanceof Scalar scalar)) {
      throw new UsageException(node.place(), "'" + key + "' must be one value, not " + node.kind());
    }
    if (scalar.text().isBlank()) {
      throw new UsageException(node.place(), "'" + key + "' has no value");
    }
    return scalar;
  }
}

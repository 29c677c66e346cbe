package org.ackmark.bench.input;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A parsed YAML node with its source location. Scalars are kept as text, without type conversion.
 * Immutable.
 */
public sealed interface YamlNode {

  SourceLocation place();

  /** Describes this node for messages. */
  String kind();

  /**
   * Returns this node as a mapping, or fails if it is not a mapping; {@code what} names it in the
   * message.
   */
  default Mapping mapping(String what) {
    if (this instanceof Mapping mapping) {
      return mapping;
    }
    throw new UsageException(place(), what + " must be a mapping of keys, not " + kind());
  }

  record Scalar(SourceLocation place, String text) implements YamlNode {
    @Override
    public String kind() {
      return "'" + text + "'";
    }
  }

  record Sequence(SourceLocation place, List<YamlNode> items) implements YamlNode {
    public Sequence {
      items = List.copyOf(items);
    }

    @Override
    public String kind() {
      return "a list";
    }
  }

  /** Keys and their values, in the order written. */
  record Mapping(SourceLocation place, Map<String, Entry> entries) implements YamlNode {
    public Mapping {
      entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }

    /** Returns a mapping of one key, at the place of its value. */
    public static Mapping of(String key, YamlNode value) {
      return new Mapping(value.place(), Map.of(key, new Entry(value.place(), value)));
    }

    @Override
    public String kind() {
      return "a mapping of keys";
    }

    /**
     * Returns a copy in which the keys of {@code upper} are added or replace others. Nested
     * mappings are merged.
     */
    public Mapping under(Mapping upper) {
      Map<String, Entry> both = new LinkedHashMap<>(entries);
      upper.entries.forEach((key, entry) -> both.merge(key, entry, Mapping::overlaid));
      return new Mapping(upper.place, both);
    }

    public Mapping without(String key) {
      Map<String, Entry> rest = new LinkedHashMap<>(entries);
      rest.remove(key);
      return new Mapping(place, rest);
    }

    public Mapping with(String key, Entry entry) {
      Map<String, Entry> changed = new LinkedHashMap<>(entries);
      changed.put(key, entry);
      return new Mapping(place, changed);
    }

    private static Entry overlaid(Entry lower, Entry upper) {
      return lower.value() instanceof Mapping below && upper.value() instanceof Mapping above
          ? new Entry(upper.keyPlace(), below.under(above))
          : upper;
    }
  }

  /** The value of a key, and the place of the key. */
  record Entry(SourceLocation keyPlace, YamlNode value) {}
}

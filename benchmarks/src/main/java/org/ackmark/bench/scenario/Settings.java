package org.ackmark.bench.scenario;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.bench.input.YamlNode.Scalar;

/**
 * Reads settings that are typed as one text, such as {@code bytes=1GiB period=5s}, like YAML keys.
 */
final class Settings {
  /** Commas and spaces, except a decimal comma and the spaces between a number and its unit. */
  private static final String SEPARATOR = "\\s*,(?!\\d)\\s*|(?<![\\d\\s])\\s+|\\s+(?=[^\\s,]*=)";

  private Settings() {}

  /**
   * Returns the keys of a mapping, or those of a text.
   *
   * @param firstKey the key of a first word that has none
   */
  static Fields of(YamlNode node, String firstKey, List<String> keys) {
    if (!(node instanceof Scalar scalar)) {
      return new Fields(node.mapping("each item"), keys);
    }
    SourceLocation place = scalar.place();
    Map<String, YamlNode.Entry> entries = new LinkedHashMap<>();
    for (String word : scalar.text().strip().replaceAll("\\s*=\\s*", "=").split(SEPARATOR, -1)) {
      int equals = word.indexOf('=');
      if (equals < 1 && (!entries.isEmpty() || firstKey == null)) {
        throw new UsageException(
            place, "'" + word + "' is not a name=value pair such as period=5s");
      }
      String key = equals < 1 ? firstKey : word.substring(0, equals);
      if (entries.put(key, new YamlNode.Entry(place, new Scalar(place, word.substring(equals + 1))))
          != null) {
        throw new UsageException(place, "'" + key + "' is given twice");
      }
    }
    return new Fields(new Mapping(place, entries), keys);
  }
}

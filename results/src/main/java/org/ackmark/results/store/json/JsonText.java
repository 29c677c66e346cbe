package org.ackmark.results.store.json;

import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;

/**
 * Serialises values as deterministic JSON, with sensitive text redacted. NaN and infinity are
 * rejected, because they indicate a bug in the caller. Thread-safe.
 */
public final class JsonText {
  private static final Separators SEPARATORS =
      Separators.createDefaultInstance().withObjectNameValueSpacing(Separators.Spacing.AFTER);

  private static final ObjectWriter PRETTY =
      Mapping.JSON
          .writer()
          .with(
              new DefaultPrettyPrinter(SEPARATORS)
                  .withObjectIndenter(new DefaultIndenter("  ", "\n")));

  private JsonText() {}

  /** Returns the value as indented JSON, without redaction. */
  public static String pretty(Object value) {
    return pretty(value, Redactor.none());
  }

  /** Returns the value as indented JSON that ends with a line end. */
  public static String pretty(Object value, Redactor redactor) {
    return text(PRETTY, value, redactor);
  }

  /** Returns the value as one line of JSON, with its line end. */
  public static String line(Object value, Redactor redactor) {
    return text(Mapping.JSON.writer(), value, redactor);
  }

  private static String text(ObjectWriter writer, Object value, Redactor redactor) {
    try {
      JsonNode tree = redactor.redact(Mapping.JSON.<JsonNode>valueToTree(value));
      requireFinite("", tree);
      return writer.writeValueAsString(tree) + "\n";
    } catch (JacksonException e) {
      throw new IllegalArgumentException("value cannot be written: " + e.getOriginalMessage(), e);
    }
  }

  private static void requireFinite(String name, JsonNode node) {
    if (node.isFloatingPointNumber() && !Double.isFinite(node.doubleValue())) {
      throw new IllegalArgumentException(name + "=" + node.doubleValue() + ", must be finite");
    }
    node.properties().forEach(field -> requireFinite(field.getKey(), field.getValue()));
    if (node.isArray()) {
      node.forEach(element -> requireFinite(name, element));
    }
  }
}

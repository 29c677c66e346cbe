package org.ackmark.bench.process;

import java.util.Optional;
import org.ackmark.results.store.json.PlainJson;
import tools.jackson.core.JacksonException;

/** Passes benchmark parameters to a child JVM as JSON in a system property. */
public final class JvmAssignment {
  private static final String PROPERTY = "ackmark.assignment";

  private JvmAssignment() {}

  public static String argument(Record assignment) {
    try {
      return "-D" + PROPERTY + "=" + PlainJson.MAPPER.writeValueAsString(assignment);
    } catch (JacksonException e) {
      throw new IllegalStateException(
          "could not serialise the benchmark parameters: " + e.getMessage(), e);
    }
  }

  /** Returns the assignment of this JVM; empty if it was started by hand. */
  public static <T extends Record> Optional<T> given(Class<T> type) {
    return Optional.ofNullable(System.getProperty(PROPERTY)).map(json -> parse(json, type));
  }

  public static <T extends Record> T parse(String json, Class<T> type) {
    try {
      return PlainJson.MAPPER.readValue(json, type);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(PROPERTY + ": " + e.getOriginalMessage(), e);
    }
  }
}

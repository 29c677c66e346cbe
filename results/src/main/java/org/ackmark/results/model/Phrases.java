package org.ackmark.results.model;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins strings for messages, skipping blank parts or abbreviating long lists. */
public final class Phrases {
  private Phrases() {}

  /** Joins the parts that are neither null nor blank. */
  public static String joined(String separator, String... parts) {
    return Stream.of(parts)
        .filter(part -> part != null && !part.isBlank())
        .collect(Collectors.joining(separator));
  }

  /** Joins the first few, and says how many more there are. */
  public static String first(int max, String separator, List<String> all) {
    return all.size() <= max
        ? String.join(separator, all)
        : String.join(separator, all.subList(0, max)) + " and " + (all.size() - max) + " more";
  }

  /** Joins parts as in {@code a, b and c}, with the given conjunction. */
  public static String listed(String conjunction, List<String> parts) {
    return parts.size() < 2
        ? String.join("", parts)
        : String.join(", ", parts.subList(0, parts.size() - 1))
            + " "
            + conjunction
            + " "
            + parts.getLast();
  }
}

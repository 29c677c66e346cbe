package org.ackmark.results.jmh;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.Parameters;
import org.ackmark.results.text.Phrases;

/** Names what differs between the settings of two forks of a {@link JmhRun}. Pure. */
public final class JmhSettings {
  private static final String ARGUMENTS = "jvmArgs";
  private static final int MAX_NAMED = 5;

  private JmhSettings() {}

  /** Returns a sentence with the first few of the {@link #changes}; empty if there are none. */
  public static Optional<String> note(List<String> changes) {
    String note = "the settings changed: " + Phrases.first(MAX_NAMED, "; ", changes);
    return changes.isEmpty() ? Optional.empty() : Optional.of(note);
  }

  /** Returns phrases such as {@code jdkVersion from 21.0.2 to 25}; none if all is equal. */
  public static List<String> changes(Parameters before, Parameters after) {
    Map<String, String> changes = new LinkedHashMap<>();
    for (String name : after.values().keySet()) {
      String now = after.values().get(name).toString();
      String was = before.value(name).orElse(now).toString();
      if (!was.equals(now)) {
        String change = "%s from %s to %s".formatted(name, was, now);
        changes.put(name, name.equals(ARGUMENTS) ? arguments(was, now) : change);
      }
    }
    if (changes.containsKey("jdkVersion")) {
      changes.remove("vmVersion"); // it would say the same
    }
    return List.copyOf(changes.values());
  }

  private static String arguments(String before, String after) {
    List<String> parts = new ArrayList<>();
    only(after, before).forEach(argument -> parts.add("with " + argument));
    only(before, after).forEach(argument -> parts.add("without " + argument));
    return "jvmArgs now " + (parts.isEmpty() ? "in another order" : Phrases.first(2, ", ", parts));
  }

  private static Stream<String> only(String in, String notIn) {
    List<String> others = List.of(notIn.split(" ", -1));
    return Stream.of(in.split(" ", -1)).filter(word -> !word.isEmpty() && !others.contains(word));
  }
}

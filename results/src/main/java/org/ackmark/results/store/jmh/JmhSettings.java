package org.ackmark.results.store.jmh;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.environment.Fingerprint;
import org.ackmark.results.model.environment.JvmArguments;
import tools.jackson.databind.JsonNode;

/** The settings of a fork of a {@link JmhRun}, and what differs between those of two. Pure. */
public final class JmhSettings {
  private static final String ARGUMENTS = "jvmArgs";

  /** A hash of the arguments that are not stored. */
  private static final String OTHER_ARGUMENTS = "otherJvmArgs";

  private static final String UNKNOWN = "unknown";
  private static final int MAX_NAMED = 5;

  private JmhSettings() {}

  /** Returns what JMH records of how a benchmark ran. Old versions of JMH record less. */
  static Parameters of(JsonNode result) {
    Map<String, String> settings = new HashMap<>();
    for (String field : List.of("jmhVersion", "jdkVersion", "vmName", "vmVersion")) {
      settings.put(field, result.path(field).asString(UNKNOWN));
    }
    for (String phase : List.of("warmup", "measurement")) {
      String time = result.path(phase + "Time").asString(UNKNOWN);
      settings.put(phase, result.path(phase + "Iterations").asString(UNKNOWN) + " x " + time);
    }
    settings.put(ARGUMENTS, UNKNOWN);
    if (result.path(ARGUMENTS).isArray()) {
      List<String> all = result.path(ARGUMENTS).valueStream().map(it -> it.asString("")).toList();
      List<String> others = // a path may be that of a job's checkout
          all.stream().filter(it -> !JvmArguments.isStoredWhole(it) && !it.contains("/")).toList();
      settings.put(ARGUMENTS, String.join(" ", JvmArguments.storable(all)));
      settings.put(OTHER_ARGUMENTS, Fingerprint.shortHash(others.toString()));
    }
    return Parameters.of(settings);
  }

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
        changes.put(
            name,
            switch (name) {
              case ARGUMENTS -> arguments(was, now);
              case OTHER_ARGUMENTS -> "jvmArgs that are not stored, such as -D";
              default -> "%s from %s to %s".formatted(name, was, now);
            });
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

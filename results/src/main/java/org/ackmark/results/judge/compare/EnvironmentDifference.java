package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.Fingerprint;

/**
 * A hardware or software difference that may explain why two benchmark runs gave different results.
 * If a stable property such as the CPU model differs, the runs also have different machine
 * fingerprints (hashes that identify the machine). Only the links and the allowed CPUs are stable
 * without being hashed, because older runs lack them.
 *
 * <p>For names, paths and serial numbers, the output states that they differ but does not show the
 * values. The redacted parts of a value are assumed to be the same in both runs. Immutable.
 *
 * @param fact the name of the property in the environment file
 * @param base the property's value in the base run; {@code absent} if it has none
 * @param stable whether it stays the same unless somebody changes the machine
 */
public record EnvironmentDifference(String fact, String base, String candidate, boolean stable) {
  /** The fact that lists the followers. The names of their own facts begin with it. */
  public static final String FOLLOWERS = "followers";

  private static final String ABSENT = "absent";
  private static final Pattern PLACEHOLDER = Pattern.compile("<[a-z]+>");

  /**
   * Returns the differences from base to candidate: stable facts first, and in each group those of
   * the measuring machine before those of its followers.
   */
  public static List<EnvironmentDifference> between(Environment base, Environment candidate) {
    List<EnvironmentDifference> all = new ArrayList<>(ofMachine(base, candidate));
    add(all, followers(base), followers(candidate), true);
    base.followers()
        .forEach((node, before) ->
            ofMachine(before, candidate.followers().getOrDefault(node, before))
                .forEach(each -> all.add(each.on(node))));
    all.sort(Comparator.comparing(each -> !each.stable));
    return List.copyOf(all);
  }

  private static Map<String, String> followers(Environment environment) {
    Set<String> nodes = environment.followers().keySet();
    return nodes.isEmpty() ? Map.of() : Map.of(FOLLOWERS, nodes.toString());
  }

  private EnvironmentDifference on(String node) {
    return new EnvironmentDifference(FOLLOWERS + "." + node + "." + fact, base, candidate, stable);
  }

  private static List<EnvironmentDifference> ofMachine(Environment base, Environment candidate) {
    List<EnvironmentDifference> all = new ArrayList<>();
    add(all, Fingerprint.facts(base), Fingerprint.facts(candidate), true);
    if (base.link() != null && candidate.link() != null) {
      add(all, base.link().unlike(candidate.link()), candidate.link().unlike(base.link()), true);
    }
    if (Stream.of(base, candidate).allMatch(EnvironmentDifference::knowsAllowedCpus)) {
      add(all, pinned(base), pinned(candidate), true);
    }
    add(all, MinorFacts.exact(base), MinorFacts.exact(candidate), false);
    SortedMap<String, String> names = MinorFacts.names(candidate);
    MinorFacts.names(base)
        .forEach((fact, before) -> {
          if (!mayBeEqual(before, names.getOrDefault(fact, before))) {
            all.add(new EnvironmentDifference(fact, "one", "another", false));
          }
        });
    SortedMap<String, Number> quantities = MinorFacts.quantities(candidate);
    MinorFacts.quantities(base)
        .forEach((fact, before) -> {
          Number after = quantities.getOrDefault(fact, before);
          if (MinorFacts.far(fact, before.doubleValue(), after.doubleValue())) {
            all.add(new EnvironmentDifference(fact, text(before), text(after), false));
          }
        });
    return List.copyOf(all);
  }

  private static boolean knowsAllowedCpus(Environment environment) {
    return environment.facts().value(Environment.ALLOWED_THREADS).isPresent();
  }

  private static Map<String, String> pinned(Environment environment) {
    return Map.of("allowedCpus", environment.pinnedThreads().map(String::valueOf).orElse("all"));
  }

  public String sentence() {
    return fact + ": " + base + " in the base, " + candidate + " in the candidate";
  }

  private static void add(
      List<EnvironmentDifference> all,
      Map<String, String> base,
      Map<String, String> candidate,
      boolean stable) {
    Set<String> facts = new TreeSet<>(base.keySet());
    facts.addAll(candidate.keySet());
    for (String fact : facts) {
      String before = base.getOrDefault(fact, ABSENT);
      String after = candidate.getOrDefault(fact, ABSENT);
      if (!mayBeEqual(before, after)) {
        all.add(new EnvironmentDifference(fact, before, after, stable));
      }
    }
  }

  private static String text(Number quantity) {
    return Quantities.plain(quantity.doubleValue());
  }

  /** Returns whether the texts are equal, or could have been equal before redaction. */
  private static boolean mayBeEqual(String one, String other) {
    return one.equals(other) || couldBe(one, other) || couldBe(other, one);
  }

  /** Returns whether {@code text} matches {@code redacted} with its placeholders as wildcards. */
  private static boolean couldBe(String redacted, String text) {
    String shape =
        Stream.of(PLACEHOLDER.split(redacted, -1))
            .map(Pattern::quote)
            .collect(Collectors.joining(".*?"));
    return Pattern.compile(shape, Pattern.DOTALL).matcher(text).matches();
  }
}

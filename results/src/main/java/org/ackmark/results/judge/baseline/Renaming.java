package org.ackmark.results.judge.baseline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.Acceptance;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.PointName;
import org.ackmark.results.model.environment.Fingerprint;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhParameter;

/**
 * Gives the benchmarks of a stored run the names that they have in a later run. Up to version
 * 1.4.0, a name could hold a driver's whole command, any value of a JMH parameter, and a
 * placeholder for the name of a host or user. Immutable.
 *
 * @param names the later variant of each variant that has changed
 */
record Renaming(StoredRun stored, Map<String, String> names) {
  private static final Pattern PLACEHOLDER = Pattern.compile("<[a-z]+>");
  private static final Pattern BEFORE_PARAMETER = Pattern.compile(" (?=[\\w.$]+=)");
  private static final Pattern BEFORE_HASH = Pattern.compile("#(?=\\p{XDigit}{4,6}$)");

  /** Pairs the names that only one of the runs has, in their order. */
  static Renaming of(StoredRun stored, StoredRun later) {
    Map<String, String> names = new HashMap<>();
    if (stored.fromJmh() || stored.run().profile().has(StoredRun.DRIVER_COST)) {
      List<String> before = variants(stored);
      List<String> added = new ArrayList<>(variants(later));
      List<String> gone = new ArrayList<>(before);
      gone.removeAll(Set.copyOf(added));
      added.removeAll(Set.copyOf(before));
      for (String was : gone) {
        added.stream()
            .filter(is -> stored.fromJmh() ? isBenchmark(was, is) : isDriver(stored, was, is))
            .findFirst()
            .ifPresent(is -> {
              names.put(was, is);
              added.remove(is);
            });
      }
    }
    return new Renaming(stored, names);
  }

  private static List<String> variants(StoredRun run) {
    return run.observations().stream().map(it -> it.point().variant()).distinct().toList();
  }

  private static boolean isDriver(StoredRun stored, String was, String is) {
    String[] named = BEFORE_HASH.split(is, 2);
    if (named.length < 2 || BEFORE_HASH.matcher(was).find()) {
      return false;
    }
    String hash = stored.run().profile().path(StoredRun.DRIVER_COST).path("driver").asString("");
    return hash.startsWith(named[1])
        || Fingerprint.shortHash(was).equals(named[1])
        || (PLACEHOLDER.matcher(was).find() && was.contains(named[0].strip()));
  }

  private static boolean isBenchmark(String was, String is) {
    if (!was.regionMatches(0, is, 0, is.indexOf(' ') + 1)) {
      return false;
    }
    String[] before = BEFORE_PARAMETER.split(was, -1);
    String[] after = BEFORE_PARAMETER.split(is, -1);
    return before.length == after.length
        && before[0].equals(after[0])
        && IntStream.range(1, before.length).allMatch(i -> isParameter(before[i], after[i]));
  }

  private static boolean isParameter(String was, String is) {
    String[] before = BEFORE_HASH.split(was, 2);
    String[] after = BEFORE_HASH.split(is, 2);
    boolean hidden = after[0].equals(was.split("=", 2)[0] + "=" + JmhParameter.HIDDEN);
    String hash = after.length == 2 ? after[1] : Fingerprint.shortHash(is);
    if (was.equals(is) || (before.length == 2 && before[1].startsWith(hash))) {
      return true;
    }
    if (!PLACEHOLDER.matcher(was).find()) {
      return hidden
          && !JmhParameter.storable(was).equals(was)
          && (after.length == 1 || Fingerprint.shortHash(was).equals(hash));
    }
    String form =
        Stream.of(PLACEHOLDER.split(was, -1)).map(Pattern::quote).collect(Collectors.joining(".+"));
    // A lone hidden value says nothing of which of several values it was.
    return before.length == 1
        && !was.endsWith("=" + JmhParameter.HIDDEN)
        && (hidden || is.matches(form));
  }

  StoredRun run() {
    if (names.isEmpty()) {
      return stored;
    }
    return stored.with(
        stored.observations().stream().map(it -> it.withPoint(of(it.point()))).toList());
  }

  /** Returns an acceptance of the stored run that covers the later names too. */
  Acceptance of(Acceptance accepted) {
    if (names.isEmpty() || accepted.benchmarks().isEmpty()) {
      return accepted;
    }
    Stream<String> later =
        stored.observations().stream()
            .map(Observation::point)
            .filter(accepted::covers)
            .map(it -> PointName.of(of(it)));
    return new Acceptance(
        accepted.run(),
        Stream.concat(accepted.benchmarks().stream(), later).collect(Collectors.toSet()));
  }

  private Point of(Point point) {
    return new Point(
        point.benchmark(),
        names.getOrDefault(point.variant(), point.variant()),
        point.guarantee(),
        point.writers(),
        point.threadKind(),
        point.recordBytes(),
        point.params());
  }
}

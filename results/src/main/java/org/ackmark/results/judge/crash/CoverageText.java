package org.ackmark.results.judge.crash;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;

/** Says in one clause what crash tests covered. Pure. */
public final class CoverageText {
  private CoverageText() {}

  /** Also says how far these measurements went beyond the test. */
  public static String of(Coverage covered, List<MeasuredLoad> loads) {
    return ofEach(Map.of("", covered)) + beyond(covered, loads).map("; it "::concat).orElse("");
  }

  /** Returns what holds for every log of these rows; empty if none has a coverage. */
  public static Optional<String> of(List<CrashRow> rows) {
    Map<String, Coverage> logs = new LinkedHashMap<>();
    Groups.by(rows, row -> row.log().variant())
        .forEach((log, own) -> Coverage.of(own).ifPresent(it -> logs.put(log, it)));
    // The test of a log that fails ends early, and would understate that of the others.
    List<String> failed =
        rows.stream().filter(CrashRow::fails).map(row -> row.log().variant()).toList();
    if (!failed.containsAll(logs.keySet())) {
      failed.forEach(logs::remove);
    }
    return logs.isEmpty() ? Optional.empty() : Optional.of(ofEach(logs));
  }

  /** Says in a clause how far these loads went beyond a test; empty if they did not. */
  public static Optional<String> beyond(Coverage tested, List<MeasuredLoad> loads) {
    int inFlight = loads.stream().mapToInt(MeasuredLoad::inFlight).max().orElse(0);
    int bytes = loads.stream().mapToInt(MeasuredLoad::recordBytes).max().orElse(0);
    String more =
        Phrases.joined(
            " and ",
            inFlight <= tested.maxInFlight()
                ? ""
                : "up to %s in flight (crash-tested with %s)"
                    .formatted(Quantities.number(inFlight), tested.maxInFlight()),
            bytes <= tested.maxRecordBytes()
                ? ""
                : "records of %s (crash-tested with %s)"
                    .formatted(Quantities.size(bytes), Quantities.size(tested.maxRecordBytes())));
    return more.isEmpty() ? Optional.empty() : Optional.of("was measured with " + more);
  }

  private static String ofEach(Map<String, Coverage> logs) {
    String ways =
        Phrases.joined(
            " and ",
            least(logs, Coverage::blocking) > 0 ? "blocking commits" : "",
            least(logs, Coverage::callbacks) > 0 ? "callbacks" : "");
    return Phrases.joined(
        ", ",
        ways,
        least(logs, Coverage::maxInFlight) + " in flight",
        "records up to " + Quantities.size(least(logs, Coverage::maxRecordBytes)),
        rolls(logs));
  }

  private static String rolls(Map<String, Coverage> logs) {
    Map<String, Coverage> without = new LinkedHashMap<>(logs);
    without.values().removeIf(it -> it.rolls() == null || it.rolls() > 0);
    if (!without.isEmpty()) {
      return "but no roll to a new file was seen in "
          + Quantities.size(least(without, Coverage::maxLogBytes))
          + (logs.size() == 1 ? "" : " of " + String.join(", ", without.keySet()));
    }
    return logs.values().stream().anyMatch(it -> it.rolls() == null)
        ? "rolls not counted"
        : Quantities.count(least(logs, Coverage::rolls), "roll");
  }

  private static long least(Map<String, Coverage> logs, ToLongFunction<Coverage> value) {
    return logs.values().stream().mapToLong(value).min().orElseThrow();
  }
}

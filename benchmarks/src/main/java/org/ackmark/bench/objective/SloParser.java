package org.ackmark.bench.objective;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.bench.input.NearestForm;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.Quantity;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.model.Slo.Term;

/** Reads an objective as a user types it, and suggests corrections. Has no side effects. */
public final class SloParser {
  /** A comma between digits belongs to a number, except in {@code lose 0,20k/s}. */
  static final Pattern SEPARATOR = Pattern.compile("(?i)(?<![0-9]),|,(?![0-9])|(?<=lose {1,9}0),");

  private static final Pattern PERCENTILE = Pattern.compile("[pP][0-9]{1,2}(?:\\.[0-9]+)?");
  private static final Pattern TERM = Pattern.compile("\\s*([A-Za-z0-9.]*)\\s*<(=?)\\s*(.*?)\\s*");

  private static final List<String> LABELS =
      Arrays.stream(Statistic.values()).map(Statistic::label).toList();

  private SloParser() {}

  /**
   * Parses an objective.
   *
   * @throws IllegalArgumentException whose message continues a sentence that begins with the
   *     option's name
   */
  public static Slo parse(String text) {
    Stream<String> parts = Arrays.stream(SEPARATOR.split(text, -1));
    return new Slo(parts.map(part -> NearestForm.ofBound(part, SloParser::term)).toList());
  }

  private static Term term(String text) {
    Matcher matcher = TERM.matcher(text.replaceAll("\\h", " ").replace("\u2264", "<="));
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "must be a comma-separated list of limits such as p99<2ms, not '" + text.strip() + "'");
    }
    String name = matcher.group(1);
    Statistic statistic = Statistic.labelled(name).orElseThrow(() -> unknown(name));
    return new Term(statistic, limitNs(statistic, matcher.group(3)), !matcher.group(2).isEmpty());
  }

  /** An unsupported percentile is not a typo, so it gets no suggestion. */
  private static IllegalArgumentException unknown(String name) {
    String help =
        PERCENTILE.matcher(name).matches()
            ? "only " + String.join(", ", LABELS) + " are supported"
            : NearestName.hint(name, LABELS);
    return new IllegalArgumentException("has unsupported statistic '" + name + "'; " + help);
  }

  private static long limitNs(Statistic statistic, String text) {
    try {
      long ns = Quantity.ns(text);
      if (ns > 0) {
        return ns;
      }
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "has an invalid " + statistic.label() + " limit: the value " + e.getMessage(), e);
    }
    throw new IllegalArgumentException(
        "has an invalid " + statistic.label() + " limit: the value must not be 0");
  }
}

package org.ackmark.bench.objective;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.input.NearestForm;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.Quantity;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.store.latency.Quantile;

/**
 * A service-level objective: upper bounds for response times, such as {@code p99<2ms,max<50ms}.
 * Immutable.
 *
 * @param terms the bounds, all of which must hold
 */
public record Slo(List<Term> terms) {
  /** A comma between digits belongs to a number, except in {@code lose 0,20k/s}. */
  static final Pattern SEPARATOR = Pattern.compile("(?i)(?<![0-9]),|,(?![0-9])|(?<=lose {1,9}0),");

  private static final Pattern PERCENTILE = Pattern.compile("[pP][0-9]{1,2}(?:\\.[0-9]+)?");
  private static final Pattern TERM = Pattern.compile("\\s*([A-Za-z0-9.]*)\\s*<(=?)\\s*(.*?)\\s*");

  /** The statistic of a latency distribution that a term bounds. */
  public enum Statistic {
    P50("p50", Quantile.P50),
    P90("p90", Quantile.P90),
    P95("p95", Quantile.P95),
    P99("p99", Quantile.P99),
    P999("p99.9", Quantile.P999),
    MAX("max", null);

    private final String label;
    private final Quantile quantile; // null for the maximum

    Statistic(String label, Quantile quantile) {
      this.label = label;
      this.quantile = quantile;
    }

    public String label() {
      return label;
    }

    /** Returns the share of all values that are at most this statistic, such as 0.99. */
    public double share() {
      return quantile == null ? 1 : 1 - (double) Quantile.MIN_EXCEEDANCES / quantile.minCount();
    }

    public long minCount() {
      return quantile == null ? 1 : quantile.minCount();
    }

    /**
     * Returns the value of this statistic; null if there were too few samples, or an older run did
     * not store it.
     */
    public Long of(Latency latency) {
      return switch (this) {
        case P50 -> latency.p50Ns();
        case P90 -> latency.p90Ns();
        case P95 -> latency.p95Ns();
        case P99 -> latency.p99Ns();
        case P999 -> latency.p999Ns();
        case MAX -> latency.maxNs();
      };
    }

    private static List<String> labels() {
      return Arrays.stream(values()).map(Statistic::label).toList();
    }

    private static Optional<Statistic> labelled(String label) {
      return Arrays.stream(values()).filter(f -> f.label.equalsIgnoreCase(label)).findFirst();
    }
  }

  /** An upper bound, which is itself allowed if {@code inclusive}. */
  public record Term(Statistic statistic, long limitNs, boolean inclusive) {
    /**
     * Returns whether the bound holds. If the statistic is absent, a lower one that already exceeds
     * the bound decides.
     */
    public Outcome outcome(Latency response) {
      Long ns = statistic.of(response);
      if (ns != null) {
        return allows(ns) ? Outcome.MET : Outcome.NOT_MET;
      }
      boolean surelyLonger =
          Arrays.stream(Statistic.values())
              .filter(lower -> lower.compareTo(statistic) < 0)
              .map(lower -> lower.of(response))
              .anyMatch(known -> known != null && !allows(known));
      return surelyLonger ? Outcome.NOT_MET : Outcome.INCONCLUSIVE;
    }

    public boolean allows(long ns) {
      return ns < limitNs || (inclusive && ns == limitNs);
    }

    @Override
    public String toString() {
      return statistic.label() + sign() + Quantity.ofNs(limitNs);
    }

    public String sign() {
      return inclusive ? "<=" : "<";
    }
  }

  /**
   * Parses an objective.
   *
   * @throws IllegalArgumentException whose message continues a sentence that begins with the
   *     option's name
   */
  public static Slo parse(String text) {
    Stream<String> parts = Arrays.stream(SEPARATOR.split(text, -1));
    return new Slo(parts.map(part -> NearestForm.ofBound(part, Slo::term)).toList());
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
            ? "only " + String.join(", ", Statistic.labels()) + " are supported"
            : NearestName.hint(name, Statistic.labels());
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

  public Outcome outcome(Latency response) {
    return Outcome.ofAll(terms.stream().map(term -> term.outcome(response)));
  }

  /** Returns whether there is a bound on the maximum, and these times miss it. */
  public boolean exceedsMax(Latency response) {
    return terms.stream()
        .filter(term -> term.statistic() == Statistic.MAX)
        .anyMatch(term -> term.outcome(response) == Outcome.NOT_MET);
  }

  /** Returns the statistics that have a bound, the lowest first. */
  public List<Statistic> statistics() {
    return terms.stream().map(Term::statistic).distinct().sorted().toList();
  }

  public long minCount() {
    return terms.stream().mapToLong(term -> term.statistic().minCount()).max().orElse(1);
  }

  /** Returns the lowest of its limits. */
  public long lowestLimitNs() {
    return terms.stream().mapToLong(Term::limitNs).min().orElse(Long.MAX_VALUE);
  }

  @Override
  public String toString() {
    return terms.stream().map(Term::toString).collect(Collectors.joining(","));
  }
}

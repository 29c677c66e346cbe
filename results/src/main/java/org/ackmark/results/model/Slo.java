package org.ackmark.results.model;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.model.Objective.Outcome;

/**
 * A service-level objective: upper bounds for response times, such as {@code p99<2ms,max<50ms}.
 * Immutable.
 *
 * @param terms the bounds, all of which must hold
 */
public record Slo(List<Term> terms) {
  /** The objective of a load that has none. Every response time meets it. */
  public static final Slo NONE = new Slo(List.of());

  private static final Pattern STORED =
      Pattern.compile("(p[0-9.]+|max)<(=?)([0-9]+(?:\\.[0-9]+)?)(ns|us|ms|s|min|h)\\b");
  private static final Map<String, Long> UNIT_NS =
      Map.of(
          "ns",
          1L,
          "us",
          1_000L,
          "ms",
          1_000_000L,
          "s",
          1_000_000_000L,
          "min",
          60_000_000_000L,
          "h",
          3_600_000_000_000L);

  /** A statistic of a latency distribution that is reported, and that a term can bound. */
  public enum Statistic {
    P50("p50", 500, Metric.RESPONSE_P50_NS),
    P90("p90", 900, Metric.RESPONSE_P90_NS),
    P95("p95", 950, Metric.RESPONSE_P95_NS),
    P99("p99", 990, Metric.RESPONSE_P99_NS),
    P999("p99.9", 999, Metric.RESPONSE_P999_NS),
    MAX("max", 1000, Metric.RESPONSE_MAX_NS);

    /** With fewer values beyond it, a quantile is dominated by chance. */
    public static final int MIN_EXCEEDANCES = 10;

    private final String label;
    private final int perMille;
    private final Metric metric;

    Statistic(String label, int perMille, Metric metric) {
      this.label = label;
      this.perMille = perMille;
      this.metric = metric;
    }

    public String label() {
      return label;
    }

    /** Returns the metric that holds this statistic of the response time. */
    public Metric metric() {
      return metric;
    }

    /** Returns the share of all values that are at most this statistic, such as 0.99. */
    public double share() {
      return this == MAX ? 1 : 1 - (double) MIN_EXCEEDANCES / minCount();
    }

    public double percentile() {
      return perMille / 10.0;
    }

    /** Returns the minimum sample size for reporting this statistic. */
    public long minCount() {
      return this == MAX ? 1 : MIN_EXCEEDANCES * 1000L / (1000 - perMille);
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

    public static Optional<Statistic> labelled(String label) {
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
      Map.Entry<String, Long> unit =
          UNIT_NS.entrySet().stream()
              .filter(it -> limitNs % it.getValue() == 0)
              .max(Map.Entry.comparingByValue())
              .orElseThrow();
      return statistic.label() + sign() + limitNs / unit.getValue() + unit.getKey();
    }

    public String sign() {
      return inclusive ? "<=" : "<";
    }
  }

  /**
   * Reads the bounds that {@link #toString} wrote, also from a text with other clauses. Null and a
   * text without bounds give {@link #NONE}.
   */
  public static Slo stored(String text) {
    return new Slo(
        STORED.matcher(Objects.requireNonNullElse(text, "")).results().flatMap(Slo::term).toList());
  }

  private static Stream<Term> term(MatchResult bound) {
    long ns = Math.round(Double.parseDouble(bound.group(3)) * UNIT_NS.get(bound.group(4)));
    return Statistic.labelled(bound.group(1)).stream()
        .map(statistic -> new Term(statistic, ns, !bound.group(2).isEmpty()));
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

  /** Returns whether none of these times, given by the label of their statistic, breaks a bound. */
  public boolean allows(Map<String, Long> ns) {
    return terms.stream().allMatch(it -> it.allows(ns.getOrDefault(it.statistic().label(), 0L)));
  }

  /** Returns the statistic that charts show: the p99, unless only others are limited. */
  public Statistic plotted() {
    return terms.isEmpty() || statistics().contains(Statistic.P99)
        ? Statistic.P99
        : terms.getFirst().statistic();
  }

  /** Returns the lowest limit of a statistic; null if it has none. */
  public Double limitNs(Statistic statistic) {
    return terms.stream()
        .filter(it -> it.statistic() == statistic)
        .map(it -> (double) it.limitNs())
        .min(Double::compare)
        .orElse(null);
  }

  /** Returns the lowest of its limits; {@link Long#MAX_VALUE} if it has none. */
  public long lowestLimitNs() {
    return terms.stream().mapToLong(Term::limitNs).min().orElse(Long.MAX_VALUE);
  }

  @Override
  public String toString() {
    return terms.stream().map(Term::toString).collect(Collectors.joining(","));
  }
}

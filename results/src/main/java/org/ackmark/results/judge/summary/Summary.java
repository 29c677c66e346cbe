package org.ackmark.results.judge.summary;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Status;

/**
 * Aggregates the repeated measurements (observations) of one benchmark configuration into medians.
 * Normally only valid measurements are used. If there are none, the summary falls back on
 * measurements that suffered interference or fell short of their target rate, and {@code
 * unreliable} is set. Failed measurements are never used. Immutable.
 *
 * @param arm the measured build or configuration; absent if the run measured only one
 * @param unreliable whether the values come from observations that did not run as intended
 * @param worst the worst status of all its observations
 * @param cost the median of each field, except that {@code commits} is the total
 * @param minDeviceBytesPerCommit the lowest value in any measurement that was used; the minimum is
 *     taken because writes by other processes can only increase the value
 * @param latency the median of each percentile; {@code maxNs} is the overall maximum
 * @param metrics medians of the further metrics that every used observation has
 * @param limit the most common bottleneck of the used observations; null if none has one
 * @param hosts the medians of each host over the used observations; absent without hosts
 * @param reasons the distinct reasons why some observations are not valid, in order
 */
@RecordBuilder
public record Summary(
    Point point,
    String arm,
    int observations,
    int used,
    boolean unreliable,
    Status worst,
    Cost cost,
    Double minDeviceBytesPerCommit,
    Latency latency,
    SortedMap<String, Double> metrics,
    Limit limit,
    List<HostUse> hosts,
    List<String> reasons)
    implements SummaryBuilder.With {

  /**
   * The display order of points of the same work: strongest guarantee first, then by load, then by
   * the number of replicas and the write quorum, then fastest first.
   */
  public static final Comparator<Summary> ORDER =
      Comparator.comparing((Summary s) -> s.point().guarantee(), Comparator.reverseOrder())
          .thenComparing(s -> s.point().threadKind())
          .thenComparingInt(s -> s.point().writers())
          .thenComparing(s -> Replication.of(s.point()).map(Replication::replicas).orElse(1))
          .thenComparing(s -> Replication.of(s.point()).map(Replication::writeQuorum).orElse(1))
          .thenComparing(s -> s.arm() == null ? "" : s.point().variant())
          .thenComparing(Comparator.comparingDouble(Summary::rate).reversed())
          .thenComparing(s -> s.point().variant());

  /** Ordered by severity; a skipped block says less about a point than a failed one. */
  private static final List<Status> BY_SEVERITY =
      List.of(Status.OK, Status.SKIPPED, Status.DISTURBED, Status.MISSED, Status.FAILED);

  public Summary {
    metrics = Collections.unmodifiableSortedMap(new TreeMap<>(metrics));
    hosts = hosts == null || hosts.isEmpty() ? null : List.copyOf(hosts);
    reasons = List.copyOf(reasons);
  }

  /** Returns one summary for each point and arm, in the order of their first observation. */
  public static List<Summary> of(List<Observation> observations) {
    return Observation.byRow(observations).stream().map(Summary::ofRow).toList();
  }

  /**
   * Returns the status with which its values are marked. A disturbed block that was left out does
   * not count.
   */
  public Status mark() {
    boolean untouched = worst == Status.DISTURBED && measured() && !unreliable;
    return untouched ? Status.OK : worst;
  }

  /** Returns whether no block failed and all values come from valid blocks. */
  public boolean trusted() {
    return !unreliable && worst != Status.FAILED;
  }

  /** Returns a copy with this value of {@link Metric#CLIENT_P99_NS}, or with null without one. */
  public Summary withClientP99Ns(Number ns) {
    SortedMap<String, Double> all = new TreeMap<>(metrics);
    all.compute(Metric.CLIENT_P99_NS.label(), (_, _) -> ns == null ? null : ns.doubleValue());
    return withMetrics(all);
  }

  public boolean measured() {
    return used > 0;
  }

  private static double rate(Summary summary) {
    Double rate = Throughput.of(summary);
    return rate == null ? -1 : rate;
  }

  /** Returns the summary of observations that have one point and arm. */
  private static Summary ofRow(List<Observation> all) {
    List<Observation> used = used(all);
    return new Summary(
        all.getFirst().point(),
        all.getFirst().arm(),
        all.size(),
        used.size(),
        used.stream().anyMatch(observation -> observation.status() != Status.OK),
        worst(all.stream().map(Observation::status)),
        cost(used),
        used.stream()
            .map(observation -> observation.cost().deviceBytesPerCommit())
            .filter(Objects::nonNull)
            .min(Double::compare)
            .orElse(null),
        latency(used),
        metrics(used),
        Limit.mostCommon(used).orElse(null),
        HostUse.medians(used),
        all.stream().map(Observation::why).filter(Objects::nonNull).distinct().toList());
  }

  /** Returns the observations of one point that its values are computed from. */
  public static List<Observation> used(List<Observation> all) {
    List<Observation> valid = all.stream().filter(o -> o.status() == Status.OK).toList();
    return valid.isEmpty()
        ? all.stream()
            .filter(o -> o.status() == Status.DISTURBED || o.status() == Status.MISSED)
            .toList()
        : valid;
  }

  /** Returns the worst mark of several points. */
  public static Status worstMarkOf(Collection<Summary> summaries) {
    return worst(summaries.stream().map(Summary::mark));
  }

  private static Status worst(Stream<Status> statuses) {
    return statuses.max(Comparator.comparingInt(BY_SEVERITY::indexOf)).orElseThrow();
  }

  private static Cost cost(List<Observation> used) {
    boolean counted = median(used, Metric.COMMITS_PER_SECOND) != null;
    Long commits = counted ? used.stream().mapToLong(it -> it.cost().commits()).sum() : null;
    return Cost.of(commits, metric -> median(used, metric));
  }

  private static Latency latency(List<Observation> used) {
    List<Latency> parts = used.stream().map(Observation::latency).toList();
    return new Latency(
        medianLong(parts, Latency::p50Ns),
        medianLong(parts, Latency::p90Ns),
        medianLong(parts, Latency::p95Ns),
        medianLong(parts, Latency::p99Ns),
        medianLong(parts, Latency::p999Ns),
        Latency.longestNs(parts.stream()),
        skipped(parts));
  }

  private static String skipped(List<Latency> parts) {
    return parts.stream()
        .map(Latency::percentilesSkipped)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(parts.stream().allMatch(part -> part.maxNs() != null) ? null : "not measured");
  }

  private static SortedMap<String, Double> metrics(List<Observation> used) {
    SortedMap<String, Double> medians = new TreeMap<>();
    for (String name : used.isEmpty() ? Set.<String>of() : used.getFirst().metrics().keySet()) {
      medians.computeIfAbsent(name, _ -> Quartiles.medianOf(used, it -> it.metrics().get(name)));
    }
    return medians;
  }

  private static Double median(List<Observation> used, Metric metric) {
    return Quartiles.medianOf(used, it -> metric.of(it).stream().boxed().findAny().orElse(null));
  }

  /** Returns the median of a field, rounded to a whole number. */
  private static <T> Long medianLong(List<T> values, Function<T, Long> field) {
    Double median = Quartiles.medianOf(values, field);
    return median == null ? null : Math.round(median);
  }
}

package org.ackmark.results.show.report.view;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Fault;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.store.latency.Timing;

/**
 * The results for one log variant, workload and build: summary statistics, individual measurements
 * and latency distributions. Immutable.
 *
 * @param distributions the service time and response time distributions, merged over the
 *     measurements that were used; a distribution without samples is omitted
 * @param courses the time series of each observation that recorded one
 */
public record PointResult(
    Summary summary,
    List<Observation> all,
    Map<Timing, Distribution> distributions,
    List<LatencySeries> courses) {

  public Point point() {
    return summary.point();
  }

  public Guarantee guarantee() {
    return point().guarantee();
  }

  /** Returns the 99th percentile; null if there were too few commits. */
  public Double p99Ns() {
    Long ns = summary.latency().p99Ns();
    return ns == null ? null : (Double) Math.max(1.0, ns);
  }

  /** Returns the variant, with its quorum, fault and arm if it has them. */
  public String name() {
    String arm = summary.arm() == null ? "" : " (" + summary.arm() + ")";
    return named(point()) + arm;
  }

  /** Returns the variant of a point, with its quorum, fault and background I/O if it has them. */
  public static String named(Point point) {
    String fault = Fault.of(point).map(f -> ", " + f.words()).orElse("");
    String background =
        point
            .background()
            .map(io ->
                BackgroundPlace.of(point) == BackgroundPlace.BESIDE
                    ? " beside " + io
                    : ", " + io + " in the second directory")
            .orElse("");
    return point.variantWithQuorum() + fault + background;
  }

  public boolean replicated() {
    return Replication.of(point()).isPresent();
  }

  /** Returns the fault that was injected into a replica; empty if there was none. */
  public Optional<Fault> fault() {
    return Fault.of(point());
  }

  /** Returns whether a rate was offered, so that commits per second do not show the capacity. */
  public boolean offered() {
    return point().benchmark().equals(Point.LOAD);
  }

  /** Returns the offered rate; 0 if there was none. */
  public double offeredPerSecond() {
    return point().offeredPerSecond();
  }

  /** Returns whether its results are unreliable: none of its blocks was valid, or one failed. */
  public boolean unreliable() {
    return !summary.trusted();
  }

  public Optional<Distribution> distribution(Timing timing) {
    return Optional.ofNullable(distributions.get(timing));
  }

  /** Returns one time series for each block, preferring response times to service times. */
  public List<LatencySeries> blocks() {
    return Groups.by(courses, course -> course.observation().block()).values().stream()
        .map(block ->
            block.stream()
                .filter(course -> course.timing() == Timing.RESPONSE)
                .findFirst()
                .orElse(block.getFirst()))
        .sorted(Comparator.comparingInt(course -> course.observation().block()))
        .toList();
  }
}

package org.ackmark.results.tradeoff;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.Cost;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.Status;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.Throughput;

/**
 * One row of {@link Tradeoffs}: a log under one load, with its cost and its loss. Immutable.
 *
 * @param name what tells it from the other rows of its load, such as {@code group 2 of 3}
 * @param summary its medians; the percentiles are of the pooled histograms if the run has them
 * @param ratio its rate divided by that of the reference row; null for that row, or if unknown
 * @param lone the same log with one writer; null if that is a row of its own, or was not measured
 * @param sustained null unless it has run on end
 * @param fall null if its rate lasted; otherwise the summary has the lower rate
 */
@RecordBuilder
public record Tradeoff(
    String name,
    @JsonIgnore Summary summary,
    @JsonIgnore List<Observation> observations,
    @JsonIgnore boolean isReference,
    PairedRatio ratio,
    @JsonIgnore Summary lone,
    @JsonUnwrapped Survival loses,
    @JsonIgnore Sustained sustained,
    Fall fall)
    implements TradeoffBuilder.With {

  /** Returns the row of one point, with the rate that lasts. Blocks while it reads histograms. */
  static Tradeoff of(
      List<Observation> all, LossEvidence evidence, PooledTails tails, List<Sustained> onEnd) {
    Point point = all.getFirst().point();
    Sustained run =
        onEnd.stream().filter(it -> it.window().point().equals(point)).findFirst().orElse(null);
    Optional<Fall> early =
        Fall.inBlocks(windows(all)).filter(it -> run == null || !it.isOverIn(run));
    List<Observation> lasting =
        all.stream()
            .filter(it ->
                early.isEmpty()
                    || it.block() >= early.get().block()
                    || it.status() == Status.FAILED)
            .toList();

    Tradeoff row =
        TradeoffBuilder.builder()
            .name(point.variant())
            .summary(tails.summary(lasting))
            .observations(lasting)
            .loses(evidence.of(all))
            .sustained(run)
            .fall(early.orElse(null))
            .build();
    if (!row.ranOnEnd() || windows(lasting).isEmpty()) {
      return row;
    }
    return Fall.onEnd(windows(lasting), run).map(row::after).orElse(row);
  }

  /** Returns the row with the rate and latency that it had after a fall on end. */
  private Tradeoff after(Fall late) {
    Cost cost = summary.cost().withCommitsPerSecond(late.toPerSecond());
    Summary slower = summary.withCost(cost).withLatency(sustained.window().latency());
    return withFall(late).withSummary(slower);
  }

  /** Compared builds share a fall, and an offered load has the rates that it was given. */
  private static List<Observation> windows(List<Observation> all) {
    return Summary.used(all).stream()
        .filter(it ->
            it.arm() == null
                && Tradeoffs.WRITES.contains(it.point().benchmark())
                && Throughput.of(it) != null)
        .sorted(Comparator.comparingInt(Observation::block))
        .toList();
  }

  /** Returns whether it has a valid long window. */
  public boolean ranOnEnd() {
    return sustainedPerSecond() != null;
  }

  /** Returns the rate of its long window; null without one. */
  @JsonProperty
  public Double sustainedPerSecond() {
    return sustained == null || Sustained.doubt(sustained.window()).isPresent()
        ? null
        : Throughput.of(sustained.window());
  }

  @JsonProperty
  @JsonUnwrapped
  public Point point() {
    return summary.point();
  }

  @JsonProperty
  public String arm() {
    return summary.arm();
  }

  /** Returns its median rate; null if it was not measured. */
  @JsonProperty("operationsPerSecond")
  public Double perSecond() {
    return Throughput.of(summary);
  }

  /** Returns null if there are too few samples. */
  @JsonProperty
  public Long p99Ns() {
    return summary.latency().p99Ns();
  }

  /** Returns the median latency with one writer; null without {@link #lone}. */
  @JsonProperty
  public Long loneP50Ns() {
    return lone == null ? null : lone.latency().p50Ns();
  }

  /** Returns the status with which its values are marked. */
  @JsonProperty
  public Status status() {
    if (sustained != null && sustained.window().status() == Status.FAILED) {
      return Status.FAILED;
    }
    return Summary.worstMarkOf(lone == null ? List.of(summary) : List.of(summary, lone));
  }

  /** Returns {@code alone}, or W and N as in {@code 2 of 3}. */
  public String copies() {
    return RowNames.copies(point());
  }

  /** Returns its rate divided by that of another row; empty if they share no block. */
  public Optional<PairedRatio> ratioTo(Tradeoff other) {
    boolean single =
        (fellOnEnd() || other.fellOnEnd()) && perSecond() != null && other.perSecond() != null;
    return single
        ? PairedRatio.of(Map.of(0, perSecond()), Map.of(0, other.perSecond()))
        : Throughput.ratio(observations, other.observations);
  }

  /** Such a rate is that of one window, so the blocks say nothing about its noise. */
  private boolean fellOnEnd() {
    return fall != null && fall.block() == null;
  }
}

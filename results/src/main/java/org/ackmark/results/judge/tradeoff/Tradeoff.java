package org.ackmark.results.judge.tradeoff;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.ackmark.results.judge.limit.Sharing;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Fault;
import org.ackmark.results.model.FaultPhase;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Status;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.stats.RateInterval;

/**
 * One row of {@link Tradeoffs}: a log under one load, with its cost and its loss. Every output
 * takes its rates and ratios from here. Immutable.
 *
 * @param name what tells it from the other rows of its load, such as {@code group 2 of 3}
 * @param title its name in a sentence, such as {@code group on 2 of 3 replicas}
 * @param summary its medians; the percentiles are of the pooled histograms if the run has them
 * @param ratio its rate divided by that of the reference row; null for that row, or if unknown
 * @param lone the same log with one writer; null if that is a row of its own, or was not measured
 * @param sustained null unless it had a sustained run
 * @param dropCheck null unless that run is valid, and its blocks show its rate
 * @param tiebreak its rates in the rounds of the {@link Tiebreak}
 * @param fall null if its rate lasted; otherwise the summary has the lower rate
 * @param healthy the same windows before their fault, if this row shows the time during it; else
 *     null
 * @param unchecked whether only short windows show its rate, although another row has shown that
 *     such rates do not last on this disk
 */
@RecordBuilder
@JsonPropertyOrder( // else the methods come in the order of reflection, which varies by JVM
    value = {"name", "point", "arm", "operationsPerSecond", "clientP99Ns", "status"},
    alphabetic = true)
public record Tradeoff(
    String name,
    @JsonIgnore String title,
    @JsonIgnore Summary summary,
    @JsonIgnore List<Observation> observations,
    @JsonIgnore boolean isReference,
    PairedRatio ratio,
    @JsonIgnore Summary lone,
    @JsonUnwrapped Survival loses,
    @JsonIgnore Sustained sustained,
    @JsonIgnore DropCheck dropCheck,
    @JsonIgnore SortedMap<Integer, Double> tiebreak,
    @JsonIgnore MachineSpeed machine,
    Fall fall,
    @JsonIgnore Tradeoff healthy,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean unchecked)
    implements TradeoffBuilder.With {
  /** The greatest row is the one to beat: the fastest of those with the strongest guarantee. */
  public static final Comparator<Tradeoff> STRENGTH =
      Comparator.comparing((Tradeoff it) -> it.point().guarantee())
          .thenComparingDouble(Tradeoff::perSecond);

  private static final int MIN_BLOCKS_FOR_INTERVAL = 3;
  private static final double NEAR_DISK_LIMIT = 0.5;

  /** Returns the row of one point, with the rate that lasts. Blocks while it reads histograms. */
  static Tradeoff of(
      List<Observation> all,
      LossEvidence evidence,
      PooledTails tails,
      MachineSpeed machine,
      List<Sustained> runs,
      Tiebreak tiebreak) {
    Point point = all.getFirst().point();
    Sustained run = runOf(point, runs);
    Optional<Fall> early =
        machine.ownFall(writeRates(all)).filter(it -> run == null || !it.isOverIn(run));
    List<Observation> lasting = lasting(all, early, machine);
    Tradeoff row =
        TradeoffBuilder.builder()
            .name(point.variant())
            .title(point.variant())
            .summary(tails.summary(lasting))
            .observations(lasting)
            .loses(evidence.of(all))
            .sustained(run)
            .tiebreak(tiebreak.rates(point))
            .machine(machine)
            .fall(early.orElse(null))
            .build();
    if (Summary.used(all).stream().anyMatch(FaultPhase.DURING::isIn)) {
      return row.in(FaultPhase.DURING).withHealthy(row.in(FaultPhase.BEFORE));
    }
    if (!row.hasSustainedRun() || writeRates(lasting).isEmpty()) {
      return row;
    }
    boolean machineHeld =
        run.controls().stream().allMatch(it -> it.lightestRowShare() >= Fall.MIN_BRIEF_SHARE);
    if (row.nearsDiskLimit() && machineHeld) {
      return row.sustaining(row.sustainedPerSecond(), tails);
    }
    Tradeoff checked = row.withDropCheck(row.check(run));
    return checked
        .dropCheck
        .fall()
        .map(it -> checked.withFall(it).sustaining(it.toPerSecond(), tails))
        .orElse(checked);
  }

  /**
   * Returns only the rate of that row, which is much cheaper; empty unless it has one and writes.
   */
  static Optional<Double> lastingRate(
      List<Observation> all, MachineSpeed machine, List<Sustained> runs) {
    SortedMap<Integer, Double> rates = writeRates(all);
    if (rates.isEmpty()) {
      return Optional.empty();
    }
    Double rate =
        runOf(all.getFirst().point(), runs) != null
            ? Double.valueOf(
                of(
                        all,
                        LossEvidence.NONE,
                        new PooledTails(null, false),
                        machine,
                        runs,
                        Tiebreak.NONE)
                    .perSecond())
            : Quartiles.medianOf(
                Summary.used(lasting(all, machine.ownFall(rates), machine)),
                it -> it.cost().commitsPerSecond());
    return Optional.ofNullable(rate).filter(it -> it > 0);
  }

  private static Sustained runOf(Point point, List<Sustained> runs) {
    return runs.stream().filter(it -> it.window().point().equals(point)).findFirst().orElse(null);
  }

  /** Leaves out the blocks before the row or the machine became slower for good. */
  private static List<Observation> lasting(
      List<Observation> all, Optional<Fall> early, MachineSpeed machine) {
    int first = early.map(Fall::block).orElse(machine.firstBlock());
    return first == 0
            || writeRates(all).isEmpty()
            || all.stream().allMatch(it -> it.block() < first)
        ? all
        : all.stream().filter(it -> it.block() >= first || it.status() == Status.FAILED).toList();
  }

  private Tradeoff in(FaultPhase phase) {
    List<Observation> parts =
        observations.stream()
            .filter(it -> phase.isIn(it) || Throughput.of(it) == null)
            .map(phase::of)
            .toList();
    return withObservations(parts).withSummary(Summary.of(parts).getFirst());
  }

  /** Returns its rate before its fault; null without one. */
  @JsonProperty
  public Double healthyPerSecond() {
    return healthy == null ? null : healthy.perSecond();
  }

  /** Returns whether it has a fault, but its values include the time without that fault. */
  public boolean mixesFault() {
    return Fault.of(point()).isPresent()
        && summary.measured()
        && observations.stream().noneMatch(FaultPhase.DURING::isIn);
  }

  /** Returns whether nothing was acknowledged during its fault. */
  public boolean hasStopped() {
    return healthy != null && perSecond() == 0;
  }

  /** Returns how long its commits wait for others; 0 if they don't, or the log decides. */
  public long groupDelayNs() {
    return observations.getFirst().knobs().number("groupDelayNs").orElse(0L);
  }

  /** Compares a valid sustained run of this row with its blocks. */
  public DropCheck check(Sustained run) {
    return new DropCheck(List.copyOf(writeRates(observations).values()), run, neverSyncs());
  }

  /** Goes by the design alone, so that a rate does not depend on the crash tests at hand. */
  private boolean neverSyncs() {
    return LossEvidence.NONE.of(observations).powerLoss().extent() == RowLoss.Extent.UNBOUNDED;
  }

  /**
   * Returns whether it is a store that never syncs, and mostly left the disk far behind. Only a
   * sustained run shows its rate then. A short window misses the stalls of such a store, and the
   * new segments that it must fill with zeros.
   */
  public boolean outrunsDisk() {
    return writeBackRatio() > 1;
  }

  /**
   * Returns whether sustained runs show its rate better than the blocks, if it gets some anyway.
   */
  public boolean nearsDiskLimit() {
    return writeBackRatio() > NEAR_DISK_LIMIT;
  }

  private double writeBackRatio() {
    return summary.metrics().getOrDefault(Metric.WRITE_BACK_RATIO.label(), 0.0);
  }

  /** Returns the row with the rate, latency and limit that it had under sustained load. */
  private Tradeoff sustaining(double perSecond, PooledTails tails) {
    Observation window = sustained.window();
    Cost cost = summary.cost().withCommitsPerSecond(perSecond);
    return withSummary(
        summary
            .withCost(cost)
            .withLatency(window.latency())
            .withClientP99Ns(
                tails.summary(List.of(window)).metrics().get(Metric.CLIENT_P99_NS.label()))
            .withLimit(window.limit()));
  }

  /** Compared builds share a drop, and an offered load has the rates that it was given. */
  static SortedMap<Integer, Double> writeRates(List<Observation> all) {
    return Throughput.byBlock(
        all.stream()
            .filter(it -> Fault.of(it.point()).isEmpty())
            .filter(it -> it.arm() == null && Tradeoffs.WRITES.contains(it.point().benchmark()))
            .toList());
  }

  /** Returns whether it has a valid sustained run. */
  public boolean hasSustainedRun() {
    return sustainedPerSecond() != null;
  }

  /** Returns the median rate of its sustained runs; null without a valid one. */
  @JsonProperty
  public Double sustainedPerSecond() {
    return sustained == null || Sustained.doubt(sustained.window()).isPresent()
        ? null
        : Quartiles.medianOf(sustained.withRepeats().toList(), it -> Throughput.of(it.window()));
  }

  /**
   * Returns the measurements behind {@link #perSecond}, which is the median of the valid ones: its
   * blocks, or else its sustained runs with the rates that lasted.
   */
  public List<Observation> samples() {
    return hasSustainedRate() ? sustained.withRepeats().map(this::sample).toList() : observations;
  }

  private Observation sample(Sustained run) {
    double rate = dropCheck == null ? Throughput.of(run.window()) : dropCheck.lastingRate(run);
    Cost cost = run.window().cost().withCommitsPerSecond(rate);
    return run.window().with().status(Status.OK).reason(null).disturbedBy(null).cost(cost).build();
  }

  /** Returns the rates of the {@link #samples} that count. */
  public Collection<Double> rates() {
    return Throughput.byBlock(samples()).values();
  }

  /** Returns whether it has a rate from valid measurements, and none of them has failed. */
  public boolean hasReliableRate() {
    return perSecond() != null && summary.trusted();
  }

  /** Returns a setting of its log, or a description that the log's provider gave. */
  public Optional<String> knob(String name) {
    return observations.getFirst().knobs().text(name);
  }

  /** Returns the confidence interval of {@link #perSecond}; null if there are too few blocks. */
  @JsonProperty
  public RateInterval interval() {
    double[] positive =
        (hasSustainedRate() ? check(sustained).lastingRates() : rates())
            .stream().mapToDouble(Double::doubleValue).filter(it -> it > 0).toArray();
    return positive.length < (hasSustainedRate() ? 2 : MIN_BLOCKS_FOR_INTERVAL)
        ? null
        : RateInterval.of(positive);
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

  /** Returns the p99 that counts stalls; null if there are too few samples, or no histograms. */
  @JsonProperty
  public Long clientP99Ns() {
    Double ns = summary.metrics().get(Metric.CLIENT_P99_NS.label());
    return ns == null ? null : Long.valueOf(Math.round(ns));
  }

  /** Returns its bottleneck; null if it has none, or an older and coarser rule gave it. */
  @JsonProperty
  public Limit limit() {
    return summary.metrics().containsKey(Metric.CORES.label()) ? summary.limit() : null;
  }

  /** Returns what its replicas share, such as {@code one disk}, if that is its limit. */
  public Optional<String> sharing() {
    return Sharing.limiting(point(), limit());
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

  /** Returns whether its log is unreplicated. */
  @JsonIgnore
  public boolean isAlone() {
    return Replication.of(point()).isEmpty();
  }

  /** Returns {@code none}, or W and N as in {@code 2 of 3}. */
  public String quorum() {
    return RowNames.quorum(point()).orElse("none");
  }

  /**
   * Returns its rate divided by that of another row; empty if they share no block, or if only one
   * of them is {@link #unchecked}.
   */
  public Optional<PairedRatio> ratioTo(Tradeoff other) {
    if (unchecked != other.unchecked || perSecond() == null || other.perSecond() == null) {
      return Optional.empty();
    }
    if (hasSustainedRate() || other.hasSustainedRate()) {
      return Optional.of(unpairedRatioTo(other));
    }
    if (!Collections.disjoint(tiebreak.keySet(), other.tiebreak.keySet())) {
      return PairedRatio.afterExtraRounds(pairedRates(), other.pairedRates());
    }
    // All blocks of each row say more than the one or two that they share.
    boolean haveIntervals = interval() != null && other.interval() != null;
    return PairedRatio.of(pairedRates(), other.pairedRates())
        .map(it -> it.low() == null && haveIntervals ? unpairedRatioTo(other) : it);
  }

  /** Like {@link #ratioTo}, for two rows that are both checked or not, but may share no block. */
  public PairedRatio nearestRatioTo(Tradeoff other) {
    return ratioTo(other).orElseGet(() -> unpairedRatioTo(other));
  }

  private PairedRatio unpairedRatioTo(Tradeoff other) {
    return interval() != null && other.interval() != null
        ? interval().dividedBy(other.interval())
        : PairedRatio.of(Map.of(0, perSecond()), Map.of(0, other.perSecond())).orElseThrow();
  }

  private Map<Integer, Double> pairedRates() {
    Map<Integer, Double> rates = Throughput.byBlock(observations);
    rates.putAll(tiebreak);
    return rates;
  }

  /** Returns whether its rate is that of its sustained runs, about which the blocks say nothing. */
  public boolean hasSustainedRate() {
    return (fall != null && fall.block() == null)
        || (hasSustainedRun() && nearsDiskLimit() && dropCheck == null);
  }
}

package org.ackmark.bench.load;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.results.judge.summary.Sharing;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.CpuLoss;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.Terms;

/**
 * The result of a load test at one target rate. It uses only data that is saved in the result
 * files, so a resumed run can reconstruct the same result. Immutable.
 *
 * @param disturbed whether conditions were unusual during the measurement
 */
public record RateTrial(Observation observation, boolean disturbed) {

  /** Returns the observation's rate; 0 if no rate was tried. */
  static long ratePerSecond(Observation observation) {
    return (long) observation.point().offeredPerSecond();
  }

  public long ratePerSecond() {
    return ratePerSecond(observation);
  }

  /** Returns the response times; none if the load failed. */
  public Latency response() {
    return observation.response();
  }

  /** Returns a gap if the largest of mixed sizes, which decides a maximum, was never drawn. */
  public Optional<Gap> unsentSize(Optional<Slo> slo) {
    List<Breakdown.OfSize> sent = observation.breakdown().sizes();
    boolean ofMax = slo.filter(it -> it.statistics().contains(Slo.Statistic.MAX)).isPresent();
    if (!ofMax || sent == null || sent.getLast().commits() > 0) {
      return Optional.empty();
    }
    String sizes = observation.point().recordSizes().orElseThrow();
    SizeMix mix = SizeMix.parse(sizes, SizeMix.OF_RECORDS);
    // If five are expected, 99 of 100 loads draw one.
    double seconds = 5 * mix.totalWeight() / mix.sizes().getLast().weight() / ratePerSecond();
    String why =
        "no record of the largest size was sent, which needs a load of "
            + (long) Math.ceil(seconds)
            + " s";
    return Optional.of(new Gap(why, "increase --time"));
  }

  /**
   * Names a follower that did not keep up with the rate. The quorum hides it, but it can't stand in
   * for a machine that fails.
   */
  public Optional<String> laggingFollower() {
    return Stream.ofNullable(observation.hosts())
        .flatMap(List::stream)
        .filter(it -> it.fellBehind(ratePerSecond(), observation.durationNs()))
        .findFirst()
        .map(it ->
            "the follower %s fell behind, by %s records"
                .formatted(it.host(), Quantities.number(Math.round(it.lagRecords()))));
  }

  /** Returns a metric of the observation; 0 if it has none of that name. */
  double count(String name) {
    return observation.metrics().getOrDefault(name, 0.0);
  }

  /** Returns a copy that is marked if its conditions were unusual for the run. */
  public RateTrial marked(UsualConditions usual) {
    String reason = beyondAnyCpu() ? usual.outlier(observation) : usual.reason(observation);
    return new RateTrial(usual.marked(observation), reason != null);
  }

  /**
   * Returns whether other processes took the CPU, but far too little to explain the missed rate.
   */
  private boolean beyondAnyCpu() {
    double leftShare = 1 - Metric.CPU_COMPETITION_PERCENT.of(observation).orElse(0) / 100;
    return CpuLoss.competition(observation).isPresent()
        && LoadMetrics.OVERLOAD_FACTOR * count(Metric.ACHIEVED_PER_SECOND.label())
            < leftShare * count(Metric.OFFERED_PER_SECOND.label());
  }

  /** Returns whether the rate was kept, and the objective met if {@code slo} is not null. */
  boolean passed(Slo slo) {
    return outcome(slo) == Outcome.MET;
  }

  /**
   * Returns whether the rate was kept, and the objective met if {@code slo} is not null. A negative
   * result under disturbed conditions, without one of the hosts, or beside a working JIT compiler
   * is inconclusive, and so is a failed load.
   */
  Outcome outcome(Slo slo) {
    Outcome outcome =
        switch (observation.status()) {
          case OK, DISTURBED -> slo == null ? Outcome.MET : slo.outcome(response());
          case MISSED -> Outcome.NOT_MET;
          case FAILED, SKIPPED -> Outcome.INCONCLUSIVE;
        };
    boolean cold =
        observation.limit() != null && observation.limit().cause() == Limit.Cause.COMPILER;
    boolean incomplete = HostUse.lostIn(List.of(observation)).isPresent();
    return (disturbed || cold || incomplete) && outcome == Outcome.NOT_MET
        ? Outcome.INCONCLUSIVE
        : outcome;
  }

  /** Returns what its replicas share, if it missed its rate or objective, and that may be why. */
  public Optional<String> missedBySharing(Optional<Slo> slo) {
    return Sharing.mayExplainMiss(observation, slo.map(Slo::lowestLimitNs).orElse(Long.MAX_VALUE))
        .filter(_ ->
            observation.status() == Status.MISSED || outcome(slo.orElse(null)) == Outcome.NOT_MET);
  }

  String inWords(Slo slo, boolean syncsDropped) {
    Status status = observation.status();
    if (status == Status.FAILED || status == Status.SKIPPED) {
      return status + ": " + observation.why();
    }
    String judged = slo == null ? "p99 " + Quantities.time(response().p99Ns()) : terms(slo);
    String mark = status == Status.MISSED ? "  missed its rate" : "";
    String condition = disturbed ? "  (disturbed)" : "";
    String lag = laggingFollower().map(it -> ": " + it).orElse("");
    String verdict =
        slo == null
            ? ""
            : "  "
                + Terms.cell(
                    switch (outcome(slo)) {
                      case MET ->
                          syncsDropped
                              ? Terms.INCONCLUSIVE + " (dropped syncs)"
                              : lag.isEmpty() ? Terms.PASSED : Terms.INCONCLUSIVE;
                      case INCONCLUSIVE -> Terms.INCONCLUSIVE;
                      case NOT_MET ->
                          missedBySharing(Optional.of(slo)).isPresent()
                              ? Terms.INCONCLUSIVE + " (shared machine)"
                              : Terms.FAILED;
                    });
    return judged + mark + condition + verdict + lag;
  }

  private String terms(Slo slo) {
    StringBuilder text = new StringBuilder();
    for (Slo.Term term : slo.terms()) {
      Long ns = term.statistic().of(response());
      boolean met = term.outcome(response()) == Outcome.MET;
      String sign = met ? term.sign() : term.inclusive() ? ">" : ">=";
      text.append(text.isEmpty() ? "" : ", ").append(term.statistic().label()).append(' ');
      text.append(
          ns == null
              ? "needs " + Quantities.number(term.statistic().minCount()) + " values"
              : "%s %s %s"
                  .formatted(Quantities.time(ns), sign, Quantities.exactTime(term.limitNs())));
    }
    return text.toString();
  }
}

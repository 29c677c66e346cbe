package org.ackmark.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.objective.Interference;
import org.ackmark.bench.objective.LargestRecord;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.answer.LoadCurve;
import org.ackmark.results.judge.limit.Sharing;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.judge.tradeoff.LoadRanking.Row;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Objective;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;

/**
 * The load test results of one log variant at all tested rates. The log may be replicated.
 *
 * @param capacityPerSecond the maximum throughput of the log; 0 if it was not measured
 * @param trials the result for each rate, in the order in which the rates were tested
 * @param foundPerSecond the highest rate that the log sustained while meeting the latency
 *     objective, if one was given. Empty if no such rate has been found, or if a stall in another
 *     test shows that the log could exceed the maximum allowed latency at that rate
 * @param droppedSyncs why the log's syncs did not wait for a device; empty if they did
 */
record VariantOutcome(
    LogSpec subject,
    long capacityPerSecond,
    List<RateTrial> trials,
    Optional<Slo> slo,
    OptionalLong foundPerSecond,
    Optional<Gap> droppedSyncs) {
  /** A maximum exists for a single commit, but needs as many as a median to mean anything. */
  static final long MIN_COMMITS = Slo.Statistic.P50.minCount();

  private enum Needed implements Evidence {
    PASSED_RATE,
    ENOUGH_COMMITS,
    LARGEST_SIZE,
    REAL_SYNCS,
    ALL_HOSTS,
    FOLLOWERS_KEEP_UP
  }

  VariantOutcome {
    trials = List.copyOf(trials);
    if (violation(trials).isPresent()
        || (foundPerSecond.isPresent()
            && stall(trials, slo, foundPerSecond.getAsLong()).isPresent())) {
      foundPerSecond = OptionalLong.empty();
    }
  }

  /** Returns how the log broke its guarantee at one rate, after which no rate counts. */
  static Optional<String> violation(List<RateTrial> trials) {
    return trials.stream()
        .flatMap(it -> CountedSyncs.violation(it.observation()).stream())
        .findFirst();
  }

  /**
   * Returns a trial that exceeded the maximum latency bound and so invalidates a pass at this rate.
   * Either its rate was no higher, or the machine paused while the log was not overloaded.
   */
  private static Optional<RateTrial> stall(
      List<RateTrial> trials, Optional<Slo> slo, long ratePerSecond) {
    return trials.stream()
        .filter(trial -> slo.filter(bounds -> bounds.exceedsMax(trial.response())).isPresent())
        .filter(trial -> trial.ratePerSecond() <= ratePerSecond || wasOnlyPaused(trial, trials))
        .findFirst();
  }

  private static boolean wasOnlyPaused(RateTrial trial, List<RateTrial> all) {
    return had(trial, Interference.PAUSES)
        && all.stream()
            .anyMatch(
                each -> each.ratePerSecond() >= trial.ratePerSecond() && each.meets(Slo.NONE));
  }

  private static boolean had(RateTrial trial, Interference cause) {
    return Interference.of(trial.observation()).equals(Optional.of(cause));
  }

  /** Returns a copy whose rates are marked if their conditions were unusual for the run. */
  VariantOutcome marked(UsualConditions usual) {
    List<RateTrial> judged =
        trials.stream().map(trial -> usual.trial(trial.observation())).toList();
    return new VariantOutcome(
        subject, capacityPerSecond, judged, slo, foundPerSecond, droppedSyncs);
  }

  /**
   * Returns whether a rate meets the objective. The answer is no only if the lowest rate, which is
   * the easiest, certainly fails, and no rate has passed even once.
   */
  Outcome outcome() {
    if (judged().passed()) {
      return Outcome.MET;
    }
    long lowest = trials.stream().mapToLong(RateTrial::ratePerSecond).min().orElse(0);
    boolean sure =
        trials.stream()
            .filter(trial -> trial.ratePerSecond() == lowest)
            .filter(trial -> !had(trial, Interference.COMPILER))
            .anyMatch(trial -> trial.outcome(bounds()) == Outcome.NOT_MET);
    boolean metOnce = trials.stream().anyMatch(trial -> trial.meets(bounds()));
    return (sure && !metOnce) || violation(trials).isPresent()
        ? Outcome.NOT_MET
        : Outcome.INCONCLUSIVE;
  }

  private Verdict judged() {
    long commits =
        confirmations().stream()
            .mapToLong(
                trial -> Objects.requireNonNullElse(trial.observation().cost().commits(), 0L))
            .sum();
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case PASSED_RATE ->
                  Gap.unless(foundPerSecond.isPresent(), "no rate passed", "repeat the load");
              case ENOUGH_COMMITS ->
                  Gap.unless(
                      commits >= MIN_COMMITS,
                      "the test had only " + Quantities.count(commits, "commit"),
                      "increase --time");
              case LARGEST_SIZE ->
                  Gap.ofAll(confirmations(), it -> LargestRecord.unsent(it, bounds()));
              case REAL_SYNCS -> droppedSyncs;
              case ALL_HOSTS ->
                  lostIn(confirmations())
                      .map(which -> new Gap(which, "repeat the load when all hosts answer"));
              case FOLLOWERS_KEEP_UP ->
                  Gap.ofAll(
                      confirmations(),
                      it ->
                          it.laggingFollower()
                              .map(lag ->
                                  new Gap(lag, "lower the rate, or check its link and disk")));
            },
        switch (confirmations().size()) {
          case 0, 1 -> "measured once";
          case 2 -> "measured twice";
          default -> "measured " + confirmations().size() + " times";
        });
  }

  private static Optional<String> lostIn(List<RateTrial> some) {
    return HostUse.lostIn(some.stream().map(RateTrial::observation).toList());
  }

  private Slo bounds() {
    return slo.orElse(Slo.NONE);
  }

  /**
   * Returns the rate that was found, unless it lacks the evidence to meet the objective. Without an
   * objective, it is the highest rate of the log's curve, as in its table.
   */
  OptionalLong highestPerSecond() {
    if (slo.isPresent() || foundPerSecond.isEmpty()) {
      return judged().passed() ? foundPerSecond : OptionalLong.empty();
    }
    List<Row> rows = Row.of(trials.stream().map(RateTrial::observation).toList());
    return new LoadCurve(subject.label(), rows).highest().stream().mapToLong(Row::rate).findAny();
  }

  int recordBytes() {
    return trials.getFirst().observation().point().recordBytes();
  }

  /** Returns the answer, whose sentence calls the log by this name. */
  Optional<Objective> objective(String name, boolean severalSizes) {
    return slo.map(bounds ->
        new Objective(
            subject.label() + (severalSizes ? " " + Quantity.ofBytes(recordBytes()) : ""),
            bounds.toString(),
            outcome(),
            judged().passed() ? foundPerSecond.getAsLong() : null,
            sentence(name, bounds)));
  }

  private String sentence(String name, Slo bounds) {
    return switch (outcome()) {
      case MET ->
          String.format(
              Locale.ROOT,
              "%s meets the response time objective %s at up to %,d/s here, %s%s%s.",
              name,
              bounds,
              foundPerSecond.getAsLong(),
              judged().sentence(),
              confirmations().stream().anyMatch(RateTrial::disturbed)
                  ? ", despite interference on the machine"
                  : "",
              lowerMiss(bounds));
      case NOT_MET ->
          name + ": " + violation(trials).orElse("no tested rate meets " + bounds) + ".";
      case INCONCLUSIVE ->
          name + ": inconclusive whether a rate meets " + bounds + ": " + why() + ".";
    };
  }

  private String lowerMiss(Slo bounds) {
    return trials.stream()
        .filter(trial -> trial.ratePerSecond() < foundPerSecond.getAsLong())
        .filter(trial -> bounds.outcome(trial.response()) == Outcome.NOT_MET)
        .map(trial -> ", but missed it at " + Quantities.number(trial.ratePerSecond()) + "/s")
        .findFirst()
        .orElse("");
  }

  private String why() {
    if (foundPerSecond.isPresent()) {
      return judged().sentence();
    }
    OptionalLong passed =
        trials.stream()
            .filter(trial -> trial.meets(bounds()))
            .mapToLong(RateTrial::ratePerSecond)
            .max();
    if (passed.isPresent()) {
      return stall(trials, slo, passed.getAsLong())
          .map(trial ->
              "the objective was met at one rate, but a commit took %s in the test at %s/s"
                  .formatted(
                      Quantities.time(trial.response().maxNs()),
                      Quantities.number(trial.ratePerSecond())))
          .orElse("the objective was met at one rate, but no repetition confirmed that");
    }
    if (lostIn(trials).isPresent()) {
      return lostIn(trials).orElseThrow();
    }
    if (sharing().isPresent()) {
      return sharing().orElseThrow();
    }
    long disturbed = trials.stream().filter(RateTrial::disturbed).count();
    long tooFew =
        trials.stream()
            .filter(trial -> !trial.disturbed() && trial.observation().cost().commits() != null)
            .filter(trial -> trial.outcome(bounds()) == Outcome.INCONCLUSIVE)
            .count();
    boolean repeated =
        trials.stream().map(it -> it.ratePerSecond()).distinct().count() < trials.size();
    String ofAll = " of " + trials.size() + (repeated ? " measurements" : " rates");
    List<String> reasons = new ArrayList<>();
    if (trials.stream().anyMatch(trial -> had(trial, Interference.COMPILER))) {
      reasons.add("the JIT compiler was still active");
    }
    if (disturbed > 0) {
      reasons.add("the machine was disturbed at " + disturbed + ofAll);
    }
    if (tooFew > 0) {
      reasons.add(tooFew + ofAll + " had too few samples; increase --time");
    }
    return reasons.isEmpty() ? "the load failed" : String.join(", ", reasons);
  }

  /** Says that the replicas' shared machine may explain a miss; empty if it can't. */
  private Optional<String> sharing() {
    return trials.stream()
        .flatMap(trial -> trial.missedBySharing(bounds()).stream())
        .findFirst()
        .map(Sharing::excuse);
  }

  /** Returns the trials that passed at the found rate. */
  List<RateTrial> confirmations() {
    return trials.stream()
        .filter(trial -> foundPerSecond.isPresent())
        .filter(trial -> trial.ratePerSecond() == foundPerSecond.getAsLong())
        .filter(trial -> trial.meets(bounds()))
        .toList();
  }
}

package org.ackmark.bench.tune;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.objective.Slo;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.Quantities;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.LossBound;
import org.ackmark.results.crash.LossLabels;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.latency.LatencyHistogram;
import org.ackmark.results.stats.Interval;
import org.ackmark.results.tune.KnobCurve;
import org.ackmark.results.tune.TuneResult;
import org.ackmark.results.tune.TunedSetting;
import org.ackmark.results.tune.TunedSetting.Place;
import org.ackmark.results.tune.TunedSetting.Time;
import org.ackmark.results.verdict.SyncDoubts;
import org.ackmark.results.verdict.Verdict;
import org.ackmark.wal.WalOptions;

/** Converts the tuner's internal result into the {@link TuneResult} that is saved and displayed. */
final class TuneRecords {
  private static final long MINUTE_NS = 60_000_000_000L;
  private static final long MAX_BLOCKS = 1_000;

  private final SearchSpace space;
  private final Requirement requirement;
  private final TimeBudget budget;
  private final Losses losses;

  TuneRecords(SearchSpace space, TimeBudget budget, Losses losses) {
    this.space = space;
    this.requirement = space.requirement();
    this.budget = budget;
    this.losses = losses;
  }

  TuneResult of(TuningResult tuning, SyncDoubts syncs) {
    Verdict verdict = TuneEvidence.judged(tuning.best(), requirement, losses, syncs);
    if (verdict.passed()) {
      return of(tuning, Outcome.MET, null);
    }
    return switch (tuning.outcome()) {
      case MET ->
          of(
              tuning,
              Outcome.INCONCLUSIVE,
              "The load tests passed, but " + verdict.sentence() + ".");
      case INCONCLUSIVE -> of(tuning, Outcome.INCONCLUSIVE, openAnswer(tuning.best()));
      case NOT_MET -> of(tuning, Outcome.NOT_MET, null);
    };
  }

  /** Loads with and without a host can't be compared, so they neither confirm nor reject. */
  TuneResult withoutHosts(TuningResult tuning, String which) {
    return of(
        tuning,
        Outcome.INCONCLUSIVE,
        "A host was lost: " + which + ". Tune again when all hosts answer.");
  }

  private TuneResult of(TuningResult tuning, Outcome outcome, String settle) {
    List<TunedSetting> settings = new ArrayList<>();
    Place first = outcome == Outcome.MET ? Place.RECOMMENDED : Place.NEAREST;
    settings.add(verified(tuning.best(), first));
    tuning.runnerUp().ifPresent(other -> settings.add(verified(other, Place.RUNNER_UP)));
    tuning
        .ruledOut()
        .forEach(out ->
            settings.add(
                setting(out.candidate(), Place.RULED_OUT, out.reason(), null, out.p99Ns(), null)));
    tuning
        .looser()
        .ifPresent(looser ->
            settings.add(
                setting(
                    looser.candidate(),
                    Place.LOOSER,
                    looser.trial().problem(),
                    looser.trial().ratePerSecond(),
                    looser.trial().response().p99Ns(),
                    null)));
    return result(
        outcome,
        settle,
        notes(tuning),
        settings,
        new CurveRecords(tuning.trials(), tuning.best().candidate()).all(),
        space.skippedKnobs());
  }

  /** Returns the answer to a requirement that the device floor rules out. */
  TuneResult of(SyncFloor floor, Candidates candidates) {
    Candidate nearest = candidates.likeliest();
    List<TunedSetting> settings = new ArrayList<>();
    settings.add(untried(nearest, Place.NEAREST, floor.reason()));
    candidates.tried().stream()
        .filter(each -> !each.equals(nearest))
        .forEach(each -> settings.add(untried(each, Place.RULED_OUT, floor.reason())));
    for (RuledOut out : candidates.ruledOut()) {
      settings.add(untried(out.candidate(), Place.RULED_OUT, out.reason()));
    }
    return result(Outcome.NOT_MET, null, floor.notes(requirement), settings, List.of(), List.of());
  }

  private TunedSetting untried(Candidate candidate, Place place, String reason) {
    return setting(candidate, place, reason, null, null, null);
  }

  private TuneResult result(
      Outcome outcome,
      String settle,
      List<String> notes,
      List<TunedSetting> settings,
      List<KnobCurve> curves,
      List<String> skippedKnobs) {
    LossBound lost = requirement.maxLoss();
    return new TuneResult(
        requirement.toString(),
        outcome,
        requirement.slo().map(Slo::toString).orElse(null),
        p99Limit().map(Slo.Term::limitNs).orElse(null),
        requirement.ratePerSecond().isPresent() ? requirement.ratePerSecond().getAsLong() : null,
        lost.nsOrNull(),
        lost.bytesOrNull(),
        requirement.happens(),
        settle,
        notes,
        settings,
        curves,
        skippedKnobs);
  }

  private List<String> notes(TuningResult tuning) {
    List<String> notes = new ArrayList<>(unboundedP99(tuning.best()));
    notes.addAll(new StallNotes(tuning.best()).notes());
    tuning
        .unverifiedRate()
        .ifPresent(rate ->
            notes.add(
                "At %s/s the load tests could not confirm that the setting meets the objective."
                    .formatted(Quantities.number(rate))));
    tuning
        .recovery()
        .ifPresent(each -> notes.add(each.note(tuning.best().finalist().ratePerSecond())));
    tuning
        .best()
        .candidate()
        .log()
        .replication()
        .ifPresent(on -> notes.addAll(requirement.replicas().orElseThrow().notes(on)));
    return notes;
  }

  /** Returns a sentence with the p99 if the answer does not name it: it has ranked the settings. */
  private List<String> unboundedP99(VerifiedSetting best) {
    return p99Limit().isPresent()
            || boundedTimes(best).isEmpty()
            || best.p99Ns() > LatencyHistogram.LONGEST_NS
        ? List.of()
        : List.of(
            "The p99 of %s is %s."
                .formatted(best.candidate().title(), Quantities.time(best.ns(Slo.Statistic.P99))));
  }

  /** Returns each bounded statistic that all blocks have; none if that is only the p99. */
  private List<Time> boundedTimes(VerifiedSetting setting) {
    List<LoadTestResult> blocks = PooledLatency.measured(setting.blocks());
    List<Slo.Statistic> bounded =
        requirement.slo().stream()
            .flatMap(slo -> slo.statistics().stream())
            .filter(each -> blocks.stream().allMatch(block -> each.of(block.response()) != null))
            .toList();
    return blocks.isEmpty() || bounded.equals(List.of(Slo.Statistic.P99))
        ? List.of()
        : bounded.stream().map(each -> time(setting, each)).toList();
  }

  private static Time time(VerifiedSetting setting, Slo.Statistic statistic) {
    Interval ns = setting.rangeNs(statistic);
    return new Time(
        statistic.label(),
        setting.ns(statistic),
        isRange(ns) ? Math.round(ns.low()) : null,
        isRange(ns) ? Math.round(ns.high()) : null);
  }

  private static boolean isRange(Interval ns) {
    return ns.bounded() && ns.high() <= LatencyHistogram.LONGEST_NS;
  }

  private Optional<Slo.Term> p99Limit() {
    return requirement.slo().stream()
        .flatMap(slo -> slo.terms().stream())
        .filter(term -> term.statistic() == Slo.Statistic.P99)
        .findFirst();
  }

  private TunedSetting verified(VerifiedSetting setting, Place place) {
    long ratePerSecond = setting.finalist().ratePerSecond();
    long p99Ns = setting.ns(Slo.Statistic.P99);
    return setting(setting.candidate(), place, problem(setting), ratePerSecond, p99Ns, setting);
  }

  private static String problem(VerifiedSetting setting) {
    if (setting.brokenPromise() != null) {
      return setting.brokenPromise();
    }
    return setting.blocks().isEmpty() || setting.held() == Outcome.MET
        ? null
        : setting.blocks().stream()
            .filter(block -> !block.held())
            .map(LoadTestResult::problem)
            .findFirst()
            .orElse(null);
  }

  /**
   * Returns the record of a setting.
   *
   * @param p99Ns null if it was not loaded
   * @param verified null if it was loaded at most once
   */
  private TunedSetting setting(
      Candidate candidate,
      Place place,
      String reason,
      Long ratePerSecond,
      Long p99Ns,
      VerifiedSetting verified) {
    LossBound loss = candidate.promisedLoss(requirement);
    Interval ns = verified == null ? Interval.unbounded() : verified.rangeNs(Slo.Statistic.P99);
    boolean ranged = isRange(ns);
    int loads = verified != null ? verified.blocks().size() : p99Ns != null ? 1 : 0;
    Optional<Double> marginPercent =
        Optional.ofNullable(verified)
            .flatMap(each -> each.tightest().map(term -> 100 * (1 - each.shareOfLimit(term))))
            .filter(Double::isFinite);
    return new TunedSetting(
        candidate.title(),
        place,
        candidate.inUse(),
        candidate.log().options().map(WalOptions::settings).orElse(Map.of()),
        reason,
        ratePerSecond,
        p99Ns == null || p99Ns > LatencyHistogram.LONGEST_NS ? null : p99Ns, // else it failed
        ranged ? Math.round(ns.low()) : null,
        ranged ? Math.round(ns.high()) : null,
        loads,
        verified == null ? 0 : verified.disturbed(),
        marginPercent.orElse(null),
        loss.nsOrNull(),
        loss.bytesOrNull(),
        lossKnown(candidate),
        losses.broken(candidate.log().name()).isPresent(),
        candidate.log().replication().map(on -> on.in(null).label()).orElse(null),
        verified == null ? null : boundedTimes(verified));
  }

  /** Returns the evidence for a setting's losses. Too few crash states are no evidence. */
  private String lossKnown(Candidate candidate) {
    if (candidate.hasUnsyncedReplicas()) {
      return "promised by copies that are not synced";
    }
    return losses
        .of(candidate.log().name())
        .filter(row -> row.broken() || isEvidence(row))
        .map(row ->
            (row.crashClass() == CrashClass.SIMULATED
                    ? "simulated"
                    : "measured on " + row.fileSystem())
                + ": lost "
                + LossLabels.found(row).replace("simulated ", ""))
        .orElse("promised");
  }

  /** Returns whether a row is evidence. A worse kind of crash counts only if it lost nothing. */
  private boolean isEvidence(CrashRow row) {
    return row.outcome().isConclusive()
        && (row.outcome().lostNothing() || requirement.crash().includes(row.crashClass()));
  }

  /** Returns advice on how to decide an inconclusive result. */
  private String openAnswer(VerifiedSetting best) {
    int made = best.disturbed() + best.blocks().size();
    if (made < TimeBudget.MIN_BLOCKS && !best.isBroken()) {
      return "The time limit allowed only %s of %s verification rounds. Try again when nothing else uses"
              .formatted(made, TimeBudget.MIN_BLOCKS)
          + " this machine, or with a larger --time.";
    }
    Optional<String> stalled = new StallNotes(best).openAnswer();
    if (stalled.isPresent()) {
      return stalled.get();
    }
    if (best.blocks().size() < TimeBudget.MIN_BLOCKS) {
      return "The machine was disturbed in %s of %s verification rounds. Try again when it is idle."
          .formatted(best.disturbed(), made);
    }
    Optional<Slo.Term> open =
        best.tightest()
            .filter(term -> BlockStatistics.outcome(best.blocks(), term) == Outcome.INCONCLUSIVE);
    long blocks = open.map(term -> neededBlocks(best, term)).orElse(2L * best.blocks().size());
    if (blocks > MAX_BLOCKS) {
      return "The result is too close to the latency limit for a verdict. Adjust --slo slightly.";
    }
    long minutes = Math.ceilDiv(budget.budgetNs() / 2 + budget.verificationNs(blocks), MINUTE_NS);
    return String.format(
        Locale.ROOT,
        "A verdict needs about %d verification rounds. Use --time %dm.",
        blocks,
        Math.max(budget.budgetNs() / MINUTE_NS + 1, minutes));
  }

  /** An interval shrinks with the root of the blocks; it must end before the limit. */
  private static long neededBlocks(VerifiedSetting best, Slo.Term term) {
    Interval ns = BlockStatistics.intervalNs(best.blocks(), term.statistic());
    double centre = Math.log((double) BlockStatistics.centerNs(best.blocks(), term.statistic()));
    double half = Math.log(ns.high() / ns.low()) / 2;
    double distance = Math.abs(Math.log((double) term.limitNs()) - centre);
    double times = distance == 0 ? MAX_BLOCKS : Math.pow(half / distance, 2);
    return Math.max(best.blocks().size() + 1L, (long) Math.ceil(times * best.blocks().size()));
  }
}

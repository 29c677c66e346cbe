package org.ackmark.bench.tune;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.limit.Sharing;
import org.ackmark.results.judge.tune.Alternative;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.tune.TuneResultBuilder;
import org.ackmark.results.judge.tune.TunedSetting;
import org.ackmark.results.judge.tune.TunedSetting.Place;
import org.ackmark.results.judge.tune.TunedSetting.Time;
import org.ackmark.results.judge.tune.TunedSettingBuilder;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.results.show.table.TuneWords;
import org.ackmark.results.stats.Interval;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.spi.LogProvider;

/** Converts the tuner's internal result into the {@link TuneResult} that is saved and displayed. */
record TuneRecords(SearchSpace space, TimeBudget budget, CrashTests losses) {
  private static final long MINUTE_NS = 60_000_000_000L;
  private static final long MAX_BLOCKS = 1_000;

  TuneResult of(TuningResult tuning, SyncDoubts syncs) {
    Alternative verdict = verdict(tuning, syncs);
    return of(tuning, verdict.outcome(), verdict.settle());
  }

  /** Returns the verdict of an alternative, which needs the same evidence as a recommendation. */
  Alternative verdict(TuningResult tuning, SyncDoubts syncs) {
    VerifiedSetting setting = tuning.best();
    Verdict evidence = TuneEvidence.judged(setting, requirement(), losses, syncs);
    String settle =
        switch (setting.outcome()) {
          case MET ->
              evidence.passed() ? null : "The load tests passed, but " + evidence.sentence() + ".";
          case INCONCLUSIVE ->
              setting
                  .lag()
                  .map(lag -> "In most tests " + lag + "; check its link and disk.")
                  .orElseGet(() -> openAnswer(setting));
          case NOT_MET ->
              sharing(setting).isPresent()
                  ? sharing(setting).get()
                  : tuning.delayMayHelp()
                      ? "The search had no time to try fewer syncs (a longer group commit delay)."
                          + " Try again with a larger --time."
                      : null;
        };
    return new Alternative(
        setting.candidate().alternative(),
        settle == null ? setting.outcome() : Outcome.INCONCLUSIVE,
        verified(setting, Place.NEAREST),
        settle);
  }

  /** Sharing must explain most of the misses. It excuses no broken guarantee or failed log. */
  private static Optional<String> sharing(VerifiedSetting setting) {
    List<String> shared = setting.loads().stream().flatMap(it -> it.sharing().stream()).toList();
    long missed = setting.loads().stream().filter(load -> load.misses(setting.slo())).count();
    return 2L * shared.size() <= missed
            || setting.brokenPromise() != null
            || setting.loads().stream().anyMatch(LoadTestResult::failed)
        ? Optional.empty()
        : Optional.of(
            "It missed the objective here, but " + Sharing.excuse(shared.getLast()) + ".");
  }

  /** Returns the verdicts of all alternatives, also of those that had no setting to try. */
  List<Alternative> verdicts(List<TuningResult> tried, List<RuledOut> untried, SyncDoubts syncs) {
    Map<String, Alternative> all = new LinkedHashMap<>();
    untried.forEach(out ->
        all.put(
            out.candidate().alternative(),
            new Alternative(out.candidate().alternative(), Outcome.NOT_MET, ruledOut(out), null)));
    tried.forEach(it -> all.put(it.best().candidate().alternative(), verdict(it, syncs)));
    return List.copyOf(all.values());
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
    for (RuledOut out : tuning.ruledOut()) {
      settings.add(ruledOut(out).withLimitedNs(tuning.trials().limitedNs(out.candidate())));
    }
    tuning.looser().ifPresent(looser -> settings.add(looser(looser.candidate(), looser.trial())));
    return result(outcome, notes(tuning), settings)
        .settle(settle)
        .curves(new CurveRecords(tuning.trials(), tuning.best().candidate()).all())
        .skippedKnobs(space.skippedKnobs())
        .baseline(baseline(tuning).orElse(null))
        .planNs(outcome == Outcome.MET ? planNs(tuning.best()) : null)
        .build()
        .plusDiagnoses(diagnoses(tuning));
  }

  private static Map<String, Long> planNs(VerifiedSetting best) {
    Map<String, Long> ns = new LinkedHashMap<>();
    Stream.concat(best.terms().map(Slo.Term::statistic), Stream.of(Slo.Statistic.P99))
        .forEach(it -> ns.put(it.label(), best.planNs(it)));
    return ns;
  }

  /** Returns the answer to a requirement that the device floor rules out. */
  TuneResult of(SyncFloor floor, Candidates candidates) {
    Candidate nearest = candidates.likeliest();
    List<TunedSetting> settings = new ArrayList<>();
    settings.add(setting(nearest, Place.NEAREST, floor.reason(), null).build());
    Stream<RuledOut> others =
        candidates.tried().stream()
            .filter(each -> !each.equals(nearest))
            .map(each -> RuledOut.untried(each, floor.reason()));
    Stream.concat(others, candidates.ruledOut().stream())
        .forEach(out -> settings.add(ruledOut(out)));
    return result(Outcome.NOT_MET, floor.notes(requirement()), settings).build();
  }

  private TuneResultBuilder result(Outcome outcome, List<String> notes, List<TunedSetting> all) {
    return TuneResultBuilder.builder()
        .requirement(requirement().toString())
        .outcome(outcome)
        .bounds(requirement().slo().map(Slo::toString).orElse(null))
        .p99LimitNs(p99Limit().map(Slo.Term::limitNs).orElse(null))
        .ratePerSecond(requirement().ratePerSecond().stream().boxed().findAny().orElse(null))
        .mostLostNs(requirement().maxLoss().nsOrNull())
        .mostLostBytes(requirement().maxLoss().bytesOrNull())
        .crash(requirement().happens())
        .notes(notes)
        .settings(all);
  }

  private List<String> notes(TuningResult tuning) {
    VerifiedSetting best = tuning.best();
    LogSpec log = best.candidate().log();
    List<String> notes = new ArrayList<>(unboundedP99(best));
    log.provider()
        .flatMap(LogProvider::settings)
        .ifPresent(text -> notes.add("In the log's own terms: " + text + "."));
    LossBound ofEach = log.mayLose(requirement().crash().crashClass());
    if (log.shards() > 1 && !ofEach.isNothing()) {
      notes.add(
          "The settings and the crash test are those of one log; each of the %s may lose %s."
              .formatted(log.shards(), ofEach.inWords()));
    }
    ownRanking(tuning.trials()).ifPresent(notes::add);
    boolean mayMislead = best.outcome() == Outcome.NOT_MET || tuning.trials().tried().size() < 2;
    tuning.ruledOut().stream()
        .filter(out -> mayMislead && out.reason().startsWith(TimeBudget.NO_TIME))
        .findFirst()
        .ifPresent(out -> notes.add("%s was %s.".formatted(out.candidate().title(), out.reason())));
    tuning
        .unverifiedRate()
        .ifPresent(rate ->
            notes.add(
                "At %s/s the load tests could not confirm that the setting meets the objective."
                    .formatted(Quantities.number(rate))));
    space
        .facts()
        .recovery()
        .ifPresent(each -> notes.add(each.note(best.finalist().ratePerSecond())));
    log.replication()
        .ifPresent(on -> notes.addAll(requirement().replicas().orElseThrow().of(on).notes(on)));
    return notes;
  }

  private List<String> diagnoses(TuningResult tuning) {
    List<String> diagnoses = new ArrayList<>();
    if (!unboundedP99(tuning.best()).isEmpty()) {
      ranking(tuning).ifPresent(diagnoses::add);
    }
    diagnoses.addAll(new StallNotes(tuning.best()).notes());
    losses.covered(tuning.best().candidate()).ifPresent(diagnoses::add);
    return diagnoses;
  }

  /** Returns the setting in use, or else the simplest, if it is another and had the same load. */
  private Optional<TunedSetting> baseline(TuningResult tuning) {
    Finalist best = tuning.best().finalist();
    TrialTable table = tuning.trials();
    return space.starts().stream()
        .filter(it -> !table.of(it).isEmpty())
        .min(
            Comparator.comparing((Candidate it) -> !it.inUse())
                .thenComparingInt(Candidate::changes))
        .filter(it -> !it.equals(best.candidate()))
        .filter(it -> table.of(it).getFirst().ratePerSecond() == best.ratePerSecond())
        .map(it ->
            tuning
                .runnerUp()
                .filter(rival -> rival.candidate().equals(it) && !rival.blocks().isEmpty())
                .map(rival -> verified(rival, Place.RUNNER_UP))
                .orElseGet(() -> searched(it, table)));
  }

  private TunedSetting searched(Candidate candidate, TrialTable table) {
    RuledOut out = table.ruledOut(candidate);
    return setting(candidate, Place.RULED_OUT, out.reason(), table.ns(candidate, Slo.Statistic.P99))
        .p50Ns(measured(table.ns(candidate, Slo.Statistic.P50)))
        .blocks(table.of(candidate).size())
        .build();
  }

  /** Returns null for the time of a load that failed. */
  private static Long measured(Long ns) {
    return ns == null || ns > LatencyHistogram.LONGEST_NS ? null : ns;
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

  /** A log with a flaw gets no recommendation, but its team still wants to know what is fastest. */
  private static Optional<String> ownRanking(TrialTable trials) {
    List<String> ranked =
        trials.ranking().stream()
            .filter(it ->
                it.isForeign() && trials.ns(it, Slo.Statistic.P99) <= LatencyHistogram.LONGEST_NS)
            .map(it -> it.title() + " " + Quantities.time(trials.ns(it, Slo.Statistic.P99)))
            .toList();
    String sentence =
        "Your settings, ranked by short trials, with their p99: " + String.join(", ", ranked) + ".";
    return ranked.size() > 1 ? Optional.of(sentence) : Optional.empty();
  }

  /** By the bounded statistic alone, the runner-up may look better. */
  private static Optional<String> ranking(TuningResult tuning) {
    return tuning
        .runnerUp()
        .filter(rival -> rival.p99Ns() <= LatencyHistogram.LONGEST_NS)
        .map(rival ->
            "Its median block has a p99 of %s, the runner-up's %s."
                .formatted(Quantities.time(tuning.best().p99Ns()), Quantities.time(rival.p99Ns())));
  }

  /** Returns each bounded statistic that all blocks have; none if that is only the p99. */
  private List<Time> boundedTimes(VerifiedSetting setting) {
    List<LoadTestResult> blocks = PooledLatency.measured(setting.blocks());
    List<Slo.Statistic> bounded =
        requirement().bounds().statistics().stream()
            .filter(each -> blocks.stream().allMatch(block -> each.of(block.response()) != null))
            .toList();
    return blocks.isEmpty() || bounded.equals(List.of(Slo.Statistic.P99))
        ? List.of()
        : bounded.stream().map(each -> time(setting, each)).toList();
  }

  private static Time time(VerifiedSetting setting, Slo.Statistic statistic) {
    Interval ns = setting.rangeNs(statistic);
    long valueNs = setting.ns(statistic);
    return ns.bounded() && ns.high() <= LatencyHistogram.LONGEST_NS
        ? new Time(statistic.label(), valueNs, Math.round(ns.low()), Math.round(ns.high()))
        : new Time(statistic.label(), valueNs, null, null);
  }

  private Optional<Slo.Term> p99Limit() {
    return requirement().terms().filter(term -> term.statistic() == Slo.Statistic.P99).findFirst();
  }

  private Requirement requirement() {
    return space.requirement();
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

  private TunedSetting verified(VerifiedSetting verified, Place place) {
    Time p99 = time(verified, Slo.Statistic.P99);
    Optional<Double> margin =
        verified.tightest().map(term -> 100 * (1 - verified.shareOfLimit(term)));
    return setting(verified.candidate(), place, problem(verified), p99.ns())
        .promiseBroken(
            verified.brokenPromise() != null || losses.broken(verified.candidate()).isPresent())
        .ratePerSecond(verified.finalist().ratePerSecond())
        .p50Ns(measured(verified.ns(Slo.Statistic.P50)))
        .p99LowNs(p99.lowNs())
        .p99HighNs(p99.highNs())
        .blocks(verified.blocks().size())
        .disturbedBlocks(verified.disturbed())
        .marginPercent(margin.filter(Double::isFinite).orElse(null))
        .times(boundedTimes(verified))
        .build();
  }

  private TunedSetting ruledOut(RuledOut out) {
    return setting(out.candidate(), Place.RULED_OUT, out.reason(), out.p99Ns()).build();
  }

  private TunedSetting looser(Candidate candidate, LoadTestResult trial) {
    return setting(candidate, Place.LOOSER, trial.problem(), trial.response().p99Ns())
        .ratePerSecond(trial.ratePerSecond())
        .build();
  }

  /** Returns what is known of every setting; {@code p99Ns} is null if it was not loaded. */
  private TunedSettingBuilder setting(Candidate candidate, Place place, String reason, Long p99Ns) {
    LossBound loss = candidate.promisedLoss(requirement());
    return TunedSettingBuilder.builder()
        .setting(candidate.title())
        .place(place)
        .inUse(candidate.inUse())
        .options(candidate.settings())
        .reason(reason)
        .p99Ns(measured(p99Ns))
        .blocks(p99Ns == null ? 0 : 1)
        .shards(candidate.log().shards() == 1 ? null : candidate.log().shards())
        .mayLoseNs(loss.nsOrNull())
        .mayLoseBytes(loss.bytesOrNull())
        .knownFlaws(
            LossLabels.knownFlaws(losses.logs().rows(candidate.log().name()).toList()).orElse(null))
        .lossKnown(losses.inWords(candidate, requirement().crash()))
        .promiseBroken(losses.broken(candidate).isPresent())
        .replication(candidate.log().replication().map(on -> on.in(null).label()).orElse(null));
  }

  /** Returns advice on how to decide an inconclusive result. */
  private String openAnswer(VerifiedSetting best) {
    if (best.isOnlyPlanTooHigh()) {
      return TuneWords.planTooHigh(planNs(best));
    }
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

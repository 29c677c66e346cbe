package org.ackmark.results.judge.baseline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.ForkAdvice;
import org.ackmark.results.judge.compare.GateReplay;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.compare.SeriesComparison;
import org.ackmark.results.judge.compare.SetupChange;
import org.ackmark.results.judge.compare.UnpairedComparison;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.store.StoredRun;
import tools.jackson.databind.JsonNode;

/**
 * A series of runs, with the gate's verdict on its last one. The gate's exit code, its summary and
 * the history all come from here. Immutable.
 */
public final class JudgedSeries {
  private final Baseline series;
  private final Baseline before;
  private final StoredRun run;
  private final Margins margins;
  private final AcceptCommand acceptance;
  private final GateReplay replay;

  /**
   * Judges the last run of a series by those before it.
   *
   * @param acceptance gives the command that accepts a run
   */
  public JudgedSeries(Baseline series, Margins margins, AcceptCommand acceptance) {
    this.series = series;
    this.before = series.until(series.runs().size() - 1);
    this.run = series.runs().getLast();
    this.margins = margins;
    this.acceptance = acceptance;
    this.replay = new GateReplay(series.runs(), series.accepted(), margins);
  }

  public Baseline series() {
    return series;
  }

  public GateReplay replay() {
    return replay;
  }

  /** Returns the runs by which the last one is judged. */
  Baseline before() {
    return before;
  }

  /** Returns the verdict on the speed; it says nothing about the guarantee. */
  public GateResult result() {
    JsonNode rates = run.run().profile().path("ratesPerSecond");
    if (rates.isArray() && rates.isEmpty()) {
      return GateResult.failed(
          run.run().profileName(),
          run.environment(),
          "a search tries other rates in each run; repeat ackmark load with --rate");
    }
    if (!before.runs().isEmpty() && (isJudgedAsSeries() || GateReplay.hasForks(run))) {
      Comparison comparison = compared();
      return GateResult.of(
          run.run().profileName(),
          run.environment(),
          List.of(isJudgedAsSeries() ? comparison : withAdvice(comparison)));
    }
    GateResult forming =
        GateResult.unable(
            run.run().profileName(),
            run.environment(),
            before.runs().isEmpty()
                ? "this is the first run of its series"
                : Phrases.joined(
                    "; ", "the baseline " + before.forming(), change(), slowdown().orElse(null)));
    // A failed benchmark fails the gate even if nothing can be compared.
    return run.failure()
        .map(why ->
            GateResult.failed(
                forming.profileName(), run.environment(), why + "; " + forming.problem()))
        .orElse(forming);
  }

  /** Before the noise is known, JMH's forks can open a regression, which then stays open. */
  private boolean isJudgedAsSeries() {
    return before.isValid()
        || replay.hasVerdictBefore(before.runs().size())
        || (GateReplay.hasForks(run) && isAccepted());
  }

  private boolean isAccepted() {
    return series.accepted().stream().anyMatch(it -> it.run() == before.runs().size());
  }

  /** Compares the last run with the others, even if they are too few for a verdict. */
  Comparison compared() {
    if (isJudgedAsSeries()) {
      return SeriesComparison.of(replay, acceptance.of(run));
    }
    List<StoredRun> first = List.of(replay.firstResults(before.runs().size()));
    return UnpairedComparison.of(first, List.of(run), margins);
  }

  private Comparison withAdvice(Comparison forks) {
    List<String> notes = new ArrayList<>(forks.notes());
    // More forks would not help for long, because a valid baseline counts each run as one value.
    notes.replaceAll(
        it -> it.startsWith(ForkAdvice.MORE_FORKS) ? "the baseline " + before.forming() : it);
    // A failed run never moves the reference, so only a person can replace a lucky first one.
    if (forks.outcome() == Outcome.REGRESSED) {
      notes.add(
          "the reference is only one run: measure its commit again to see whether it was lucky");
    }
    if (forks.outcome().fails() && run.failure().isEmpty()) {
      notes.add(Comparison.TO_ACCEPT + ": " + acceptance.of(run));
    }
    return forks.withNotes(notes);
  }

  /** Warns if the last run is worse than the reference, even if that is no verdict. */
  Optional<String> slowdown() {
    if (before.runs().isEmpty() || isAccepted()) {
      return Optional.empty();
    }
    // While a baseline forms, the rule takes a fast first run for luck.
    boolean keepsReference =
        before.isValid()
            || GateReplay.hasForks(run)
            || !before.accepted().isEmpty()
            || change() != null;
    String advice =
        keepsReference
            ? "which keeps its reference unless you accept this one: " + acceptance.of(run)
            : "whose first run may have been lucky; to insist on its speed: "
                + acceptance.of(before.runs().getFirst())
                + " --benchmark all";
    return compared().judged().stream()
        .filter(it -> it.exceedsMargin() && it.verdict() != ChangeKind.SAME)
        .findFirst()
        .map(effect ->
            "%s is worse than the baseline (%s %s)%s"
                .formatted(
                    effect.point().variant(),
                    effect.metric(),
                    Quantities.change(effect.effectPercent()),
                    acceptance.takesAnyRun() ? ", " + advice : ""));
  }

  private String change() {
    return SetupChange.sentence("its last run", before.runs().getLast(), run).orElse(null);
  }
}

package org.ackmark.results.baseline;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.ci.GateResult;
import org.ackmark.results.compare.ChangeKind;
import org.ackmark.results.compare.Comparison;
import org.ackmark.results.compare.Effect;
import org.ackmark.results.compare.GateReplay;
import org.ackmark.results.compare.JmhComparison;
import org.ackmark.results.compare.Margin;
import org.ackmark.results.compare.Margins;
import org.ackmark.results.compare.Outcome;
import org.ackmark.results.compare.SeriesComparison;
import org.ackmark.results.compare.SessionComparison;
import org.ackmark.results.compare.SetupChange;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.text.Shell;

/**
 * Judges a run by a stored baseline. It only reads, and throws a {@code ResultsException} if the
 * baseline can't be read. Not thread-safe.
 *
 * @param options for the command that accepts a run, so that the same benchmarks fail there
 */
public record BaselineGate(BaselineStore store, String name, String options) {
  /** The name of a baseline unless the user gives one. */
  public static final String MAIN = "main";

  public BaselineGate(Path root, String name) {
    this(new BaselineStore(root), name, "");
  }

  /**
   * Returns the verdict. A run passes only against a valid baseline, but can fail an expired one.
   */
  public GateResult judge(StoredRun run, Margins margins, Instant now) {
    JsonNode rates = run.run().profile().path("ratesPerSecond");
    if (rates.isArray() && rates.isEmpty()) {
      return GateResult.failed(
          run.run().profileName(),
          run.environment(),
          "a search tries other rates in each run; repeat ackmark load with --rate");
    }
    Baseline baseline = store.of(run, name).map(found -> found.forJudging(run)).orElse(null);
    if (baseline == null) {
      return unable(run, store.whyNewSeries(run, name).orElse(null), missing(run));
    }
    boolean accepted =
        baseline.accepted().stream().anyMatch(it -> it.run() == baseline.runs().size());
    List<StoredRun> level =
        accepted ? List.of() : baseline.runs().subList(baseline.first(), baseline.runs().size());
    if (baseline.state(now) == Baseline.State.FORMING
        && GateReplay.hasForks(run)
        && !level.isEmpty()) {
      Comparison forks = compared(baseline, run, margins);
      return GateResult.of(
          run.run().profileName(),
          run.environment(),
          List.of(withPatience(withRemedy(forks, run), baseline.sentence(now))));
    }
    if (baseline.state(now) == Baseline.State.FORMING) {
      return unable(
          run,
          store.whyNewSeries(run, name).orElse(null),
          "the baseline " + baseline.sentence(now),
          change(baseline, run),
          level.isEmpty() ? null : loss(baseline, run, margins).orElse(null));
    }

    Comparison comparison = compared(baseline, run, margins);
    boolean fails = comparison.outcome().compareTo(Outcome.INCONCLUSIVE) < 0;
    return fails || baseline.state(now) == Baseline.State.VALID
        ? GateResult.of(run.run().profileName(), run.environment(), List.of(comparison))
        : unable(run, "the baseline " + baseline.sentence(now), change(baseline, run));
  }

  /** Returns the benchmarks that fail in this run, or else those that are under suspicion. */
  public List<Point> toAccept(StoredRun run, Margins margins) {
    List<Effect> judged =
        store
            .of(run, name)
            .map(it -> it.withoutAcceptanceOf(run).forJudging(run))
            .filter(it -> it.first() < it.runs().size())
            .map(it -> compared(it, run, margins).judged())
            .orElse(List.of());
    List<Point> failed =
        judged.stream()
            .filter(it -> it.outcome().compareTo(Outcome.INCONCLUSIVE) < 0)
            .map(Effect::point)
            .toList();
    return !failed.isEmpty()
        ? failed
        : judged.stream()
            .filter(it -> it.exceedsMargin() && it.verdict() != ChangeKind.SAME)
            .map(Effect::point)
            .toList();
  }

  /** Returns a warning if a promoted run is worse than the level, by the default margin. */
  public Optional<String> caveat(StoredRun run) {
    Margins margins = Margins.all(Margin.DEFAULT);
    return store
        .of(run, name)
        .map(baseline -> baseline.forJudging(run))
        .filter(baseline -> baseline.first() < baseline.runs().size())
        .flatMap(baseline -> loss(baseline, run, margins));
  }

  /** A failed run never moves the reference, so only a person can replace a lucky first one. */
  private Comparison withRemedy(Comparison forks, StoredRun run) {
    if (forks.outcome() != Outcome.REGRESSED) {
      return forks;
    }
    List<String> notes = new ArrayList<>(forks.notes());
    notes.add(
        "the reference is only one run: measure its commit again to see whether it was lucky");
    notes.add("to accept this run as the new reference: " + acceptance(run));
    return forks.withNotes(notes);
  }

  /** More forks would not help for long, because a valid baseline counts each run as one value. */
  private static Comparison withPatience(Comparison forks, String forming) {
    return forks.withNotes(
        forks.notes().stream()
            .map(it -> it.startsWith(JmhComparison.MORE_FORKS) ? "the baseline " + forming : it)
            .toList());
  }

  private Comparison compared(Baseline baseline, StoredRun run, Margins margins) {
    if (SessionComparison.enough(baseline.runs())) {
      return SeriesComparison.of(
          baseline.runs(), baseline.accepted(), run, margins, acceptance(run));
    }
    // Without a known noise only JMH's forks give a verdict, but the user must hear of a loss.
    List<StoredRun> first = List.of(baseline.firstResults());
    return run.fromJmh()
        ? JmhComparison.of(first, List.of(run), margins)
        : SessionComparison.of(first, List.of(run), margins);
  }

  private Optional<String> loss(Baseline baseline, StoredRun run, Margins margins) {
    // While a baseline forms, the rule takes a fast first run for luck.
    boolean keepsLevel =
        SessionComparison.enough(baseline.runs())
            || GateReplay.hasForks(run)
            || !baseline.accepted().isEmpty()
            || change(baseline, run) != null;
    String advice =
        keepsLevel
            ? "which keeps its reference unless you accept this one: " + acceptance(run)
            : "whose first run may have been lucky; to insist on its speed: "
                + acceptance(baseline.runs().getFirst())
                + " --benchmark all";
    return compared(baseline, run, margins).judged().stream()
        .filter(it -> it.exceedsMargin() && it.verdict() != ChangeKind.SAME)
        .findFirst()
        .map(effect ->
            "%s is worse than the baseline (%s %s), %s"
                .formatted(
                    effect.point().variant(),
                    effect.metric(),
                    Quantities.change(effect.effectPercent()),
                    advice));
  }

  private static String change(Baseline baseline, StoredRun run) {
    return baseline.runs().isEmpty()
        ? null
        : SetupChange.sentence("its last run", baseline.runs().getLast(), run).orElse(null);
  }

  private String missing(StoredRun run) {
    return "there is no baseline '%s' in %s for this machine (%s) and profile (%s %s); add a run with ackmark baseline promote"
        .formatted(
            name,
            store.root,
            run.environment().fingerprint(),
            run.run().profileName(),
            run.profileHash());
  }

  /** A failed benchmark fails the gate even if nothing can be compared. */
  private static GateResult unable(StoredRun run, String... reasons) {
    String profile = run.run().profileName();
    String problem = Phrases.joined("; ", reasons);
    return run.failure()
        .map(why -> GateResult.failed(profile, run.environment(), why + "; " + problem))
        .orElseGet(() -> GateResult.unable(profile, run.environment(), problem));
  }

  private String acceptance(StoredRun run) {
    return "ackmark baseline promote %s --to %s%s --accept"
        .formatted(
            Shell.word(run.source()),
            Shell.word(store.root),
            (name.equals(MAIN) ? "" : " --name " + name) + options);
  }
}

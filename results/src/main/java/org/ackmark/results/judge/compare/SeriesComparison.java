package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.stats.Nights;
import org.ackmark.results.stats.Standing;
import org.ackmark.results.stats.Standing.State;
import org.ackmark.results.store.StoredRun;

/**
 * Judges a run by a series of earlier runs with a {@link GateReplay}, also across a change of
 * machine or profile. Pure.
 */
public final class SeriesComparison {
  private final List<StoredRun> series;
  private final List<Acceptance> accepted;
  private final StoredRun candidate;
  private final GateReplay replay;
  private final List<RunLabel> labels;
  private final RunValues candidateValues;
  private final RunValues runBefore;
  private final Map<Point, BenchmarkSeries> benchmarks;
  private final List<StoredRun> base;
  private final RunSamples samples;
  private final Family family = new Family(Design.SESSIONS);

  private SeriesComparison(GateReplay replay) {
    List<StoredRun> stored = replay.runs.subList(0, replay.runs.size() - 1);
    this.replay = replay;
    this.labels = RunLabel.of(replay.runs);
    this.accepted = replay.accepted;
    this.candidate = replay.runs.getLast();
    this.candidateValues = new RunValues("candidate", List.of(candidate));
    this.series =
        IntStream.range(0, stored.size())
            .mapToObj(it -> withoutRemovedPoints(stored.get(it), it))
            .toList();
    this.runBefore = new RunValues("base", List.of(stored.getLast()));
    this.benchmarks = replay.judgedLast();
    Set<StoredRun> chosen = Collections.newSetFromMap(new IdentityHashMap<>());
    benchmarks.values().forEach(it -> chosen.addAll(it.reference()));
    boolean judgesAll =
        Stream.concat(series.stream(), Stream.of(candidate))
            .flatMap(run -> run.observations().stream())
            .allMatch(it -> benchmarks.containsKey(it.point()));
    this.base =
        judgesAll && !chosen.isEmpty()
            ? IntStream.range(0, series.size())
                .filter(it -> chosen.contains(stored.get(it)))
                .mapToObj(series::get)
                .toList()
            : series;
    this.samples = new RunSamples(base, List.of(candidate), replay.roundedMargins);
  }

  /**
   * Compares the last run of a series with at least one run before it.
   *
   * @param acceptance the command that accepts the last run as the new reference
   */
  public static Comparison of(GateReplay replay, String acceptance) {
    return new SeriesComparison(replay).compared(acceptance);
  }

  private Comparison compared(String acceptance) {
    String noVerdict = samples.obstacleInSeries();
    // The profile of JMH is only the list of its benchmarks, and its settings have their own note.
    List<String> notes = candidate.fromJmh() ? new ArrayList<>() : changes();
    if (noVerdict != null) {
      Comparison shown = UnpairedComparison.assembled(samples, Design.TWO_RUNS, noVerdict);
      return shown
          .withEffects(shown.effects().stream().map(this::failedIfLongUnmeasured).toList())
          .withFirstNotes(samples.notes())
          .withLastNotes(notes);
    }
    List<Effect> judged =
        samples.contrast().points().stream()
            .map(this::judged)
            .map(this::failedIfLongUnmeasured)
            .map(this::withAgeOfFailure)
            .toList();
    SuiteNotes.moved(benchmarks.values()).ifPresent(notes::add);
    notes.add(SuiteNotes.guarded(judged));
    long failed = judged.stream().filter(e -> e.outcome().fails()).count();
    if (failed > 0 && candidate.failure().isEmpty()) {
      String what =
          failed == 1 ? "what failed" : "all that failed (add --benchmark NAME to choose)";
      notes.add(Comparison.TO_ACCEPT + " of " + what + ": " + acceptance);
    }
    List<Effect> others = family.shown(samples.contrast().effects(false, this::secondary), false);
    return samples
        .assembly()
        .comparison(Design.SESSIONS, judged, others, List.of(), null)
        .withFirstNotes(samples.notes())
        .withLastNotes(notes);
  }

  private List<String> changes() {
    StoredRun oldest = base.getFirst();
    StoredRun last = series.getLast();
    String reference = "the reference of " + RunLabel.day(oldest.run());
    List<String> notes = new ArrayList<>();
    SetupChange.sentence(reference, oldest, candidate).ifPresent(notes::add);
    if (!SetupChange.between(oldest, last).isEmpty()) {
      SetupChange.sentence("the last run", last, candidate).ifPresent(notes::add);
    }
    if (!last.environment().fingerprint().equals(candidate.environment().fingerprint())) {
      notes.add(
          "compared across the change with the baseline of %s; if that is another machine, give each its own --name"
              .formatted(last.environment().fingerprint()));
    }
    return notes;
  }

  private Effect judged(Point point) {
    Metric metric = primary(point);
    BenchmarkSeries own = benchmarks.get(point);
    if (own == null) {
      int first = Acceptance.firstRun(accepted, point);
      return shown(
              samples.unknown(
                  point, metric, since(first, point), candidateValues.sessions(point, metric)))
          .withVerdict(ChangeKind.INCONCLUSIVE);
    }
    Standing found = own.standing(series.size()).orElseThrow();
    LogEffect e = estimate(point, found);
    if (found.state() == State.ACCEPTED) {
      return shown(e)
          .withVerdict(ChangeKind.SAME)
          .withNote("this run was accepted as the new reference");
    }
    boolean fails = found.state() == State.FAILED;
    SeriesNotes notes = new SeriesNotes(own, labels::get);
    String doubt = Phrases.joined("; ", doubt(e, found), notes.luckyFirstRun().orElse(null));
    List<Slowdown> steps = fails ? notes.steps() : List.of();
    String moved =
        notes
            .movedReference()
            .filter(_ -> own.referenceJustMoved() || found.loss() > own.margin)
            .orElse(null);
    ChangeKind passed = found.state() == State.IMPROVED ? ChangeKind.IMPROVED : ChangeKind.SAME;
    return shown(e)
        .with()
        .pAdjusted(Math.min(1, e.estimate().p() * benchmarks.size()))
        .noisePercent(100 * Math.expm1(found.noise().deviation()))
        .detectablePercent(
            e.margin().blind() || found.noise().degrees() == 0
                ? null
                : 100 * Math.expm1(found.limit()))
        .verdict(
            fails
                ? ChangeKind.REGRESSED
                : e.gaps().allowed(doubt.isEmpty() ? passed : ChangeKind.INCONCLUSIVE))
        .newFailure(fails ? steps.stream().anyMatch(Slowdown::isNew) : null)
        .note(
            e.gaps()
                .with(
                    fails ? Slowdown.sentence(steps) : doubt.isEmpty() ? null : doubt,
                    notes.loneReference().filter(_ -> fails).orElse(null),
                    notes.relapse().orElse(null),
                    moved,
                    notes.widenedLimit().orElse(null)))
        .build();
  }

  /**
   * A missing or failed benchmark is new if all of its measurements succeeded in the run before.
   */
  private Effect withAgeOfFailure(Effect e) {
    if (e.failure() == null) {
      return e;
    }
    return e.withNewFailure(e.failsAnew() || runBefore.coverage().lacking(e.point()) == null);
  }

  /** Returns why a benchmark that has not failed can't pass; null if it can. */
  private static String doubt(LogEffect e, Standing found) {
    if (e.margin().blind()) {
      return Margin.WHY_BLIND;
    }
    if (found.noise().degrees() == 0) {
      return "its noise is not known yet: promote this run";
    }
    if (found.state() == State.RECOVERING) {
      return "it was slow before, and this run may be lucky: promote it, and three good runs in a"
          + " row will end the regression";
    }
    if (found.state() == State.SUSPECT) {
      return "worse than usual, but the next runs must confirm it: promote this one";
    }
    return found.state() == State.UNCERTAIN
        ? "a slowdown beyond the margin is neither shown nor ruled out; a margin of %s %% would pass"
            .formatted((long) Math.ceil(100 * Math.expm1(found.interval().high())))
        : null;
  }

  /** A lasting loss is shown as the median of the runs that prove it. */
  private LogEffect estimate(Point point, Standing found) {
    Metric metric = primary(point);
    int sign = GateReplay.sign(metric);
    return samples
        .effect(point, metric)
        .estimated(
            Math.exp(sign * found.level()),
            Math.exp(sign * (found.level() + found.loss())),
            found.judgedRuns(),
            Estimate.ofSeries(found, sign));
  }

  private LogEffect secondary(Point point, Metric metric) {
    List<StoredRun> reference =
        benchmarks.containsKey(point) ? benchmarks.get(point).reference() : List.of();
    return samples.byRun(point, metric, new RunValues("base", reference));
  }

  /**
   * Jobs tolerate an inconclusive night, so nobody would notice that nothing is judged any more.
   */
  private Effect failedIfLongUnmeasured(Effect e) {
    if (!e.primary() || e.candidate() != null || e.failure() != null) {
      return e;
    }
    List<StoredRun> latest =
        series.subList(Math.max(0, series.size() - Nights.LONG + 1), series.size());
    boolean lacking =
        latest.size() == Nights.LONG - 1
            && since(series.size() - latest.size(), e.point()).length == 0
            && latest.getFirst().observations().stream()
                .anyMatch(it -> it.point().equals(e.point()));
    return lacking ? e.withFailure("no valid value in the last " + Nights.LONG + " runs") : e;
  }

  /** Returns a benchmark's stored values from a run on. */
  private double[] since(int run, Point point) {
    return Arrays.stream(replay.values.byRun(point, primary(point)), run, series.size())
        .filter(Double::isFinite)
        .toArray();
  }

  /** A benchmark is not missing if a new profile no longer has it, or its removal was accepted. */
  private StoredRun withoutRemovedPoints(StoredRun run, int index) {
    Set<Point> kept = candidateValues.coverage().points();
    if (run.observations().stream().allMatch(it -> kept.contains(it.point()))) {
      return run;
    }
    boolean sameProfile = run.profileHash().equals(candidate.profileHash());
    List<Observation> shared =
        run.observations().stream()
            .filter(it ->
                kept.contains(it.point())
                    || (sameProfile && Acceptance.firstRun(accepted, it.point()) <= index))
            .toList();
    return run.with(shared);
  }

  private Metric primary(Point point) {
    return candidate.run().primaryMetric(point);
  }

  private Effect shown(LogEffect log) {
    return family.shown(List.of(log), true).getFirst();
  }
}

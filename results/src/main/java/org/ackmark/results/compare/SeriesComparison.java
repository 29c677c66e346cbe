package org.ackmark.results.compare;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.ackmark.results.Metric;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.compare.SessionComparison.Estimate;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.stats.NightlyNoise;
import org.ackmark.results.text.Phrases;

/**
 * Compares a run with the {@link Reference} of a series of earlier runs, also across a change of
 * machine or profile. Pure: nothing is remembered but the runs, so any margin can be applied later.
 *
 * <p>A benchmark that the run alone leaves inconclusive is judged again:
 *
 * <ol>
 *   <li>It passes if only the better end of its interval lies beyond the margin.
 *   <li>It has regressed if it and the mean of the last three runs are worse than the margin
 *       allows, and that mean differs from the reference significantly. This finds a drift.
 *   <li>After ten inconclusive runs in a row, their mean must pass. Otherwise it fails, since the
 *       job has guarded nothing for that long.
 * </ol>
 */
public final class SeriesComparison {
  private static final int DRIFT_RUNS = 3;

  /** With a noise of 3 %, seven would fail 1 in 100 steady benchmarks each month. */
  private static final int MAX_INCONCLUSIVE = 10;

  private final List<StoredRun> series;
  private final int first;
  private final StoredRun candidate;
  private final Margins margins;
  private final RunValues values;
  private final RunValues candidateValues;
  private final Map<Point, List<Integer>> references = new HashMap<>();
  private final List<StoredRun> base;
  private final SessionComparison sessions;
  private final Family family = new Family(Design.SESSIONS);
  private final Map<Integer, Set<Point>> passedInRun = new HashMap<>();

  private SeriesComparison(
      List<StoredRun> series, int first, StoredRun candidate, Margins margins) {
    this.series = series;
    this.first = first;
    this.candidate = candidate;
    this.margins = margins;
    this.candidateValues = new RunValues("the candidate", List.of(candidate));
    List<StoredRun> shared = series.stream().map(this::withoutRemovedPoints).toList();
    this.values = new RunValues("the base", shared);
    for (Point point : values.coverage().points()) {
      Metric metric = primary(point);
      double[] all = values.byRun(point, metric);
      references.put(
          point, Reference.of(all, first, margins.of(point, metric), metric.higherIsBetter()));
    }
    List<StoredRun> chosen =
        references.values().stream()
            .flatMap(List::stream)
            .distinct()
            .sorted()
            .map(shared::get)
            .toList();
    this.base = chosen.isEmpty() ? shared.subList(first, shared.size()) : chosen;
    this.sessions = new SessionComparison(base, List.of(candidate), margins);
  }

  /**
   * Compares a run with a series of the same method version.
   *
   * @param series at least three runs, oldest first, without the candidate
   * @param first the index of the run whose level a person accepted last, or 0
   * @param acceptance the command that accepts the candidate's level
   */
  public static Comparison of(
      List<StoredRun> series, int first, StoredRun candidate, Margins margins, String acceptance) {
    return new SeriesComparison(series, first, candidate, margins).compared(acceptance);
  }

  private Comparison compared(String acceptance) {
    String noVerdict = sessions.obstaclesInSeries();
    List<String> notes = changes();
    if (noVerdict != null) {
      return sessions.withoutVerdict(Design.TWO_RUNS, List.of(), noVerdict, notes);
    }
    List<Effect> alone = alone();
    List<Effect> judged = alone.stream().map(e -> withEarlierRuns(e, alone.size())).toList();
    boolean acceptable =
        judged.stream().anyMatch(e -> e.verdict() == ChangeKind.REGRESSED || e.failure() != null);
    if (acceptable && candidate.failure().isEmpty()) {
      notes.add("to accept this run as the new level: " + acceptance);
    }
    return sessions.withVerdict(judged, (point, metric) -> effect(point, metric, 1), notes);
  }

  private List<String> changes() {
    StoredRun oldest = base.getFirst();
    StoredRun last = series.getLast();
    String reference =
        "the reference of " + oldest.run().startedAt().atZone(ZoneOffset.UTC).toLocalDate();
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

  /** Judges each benchmark by the candidate alone. */
  private List<Effect> alone() {
    List<LogEffect> primaries =
        sessions.contrast().effects(true, (point, metric) -> effect(point, metric, 1));
    double[] adjusted = Family.adjusted(primaries);
    return IntStream.range(0, adjusted.length)
        .mapToObj(i -> alone(primaries.get(i), adjusted[i]))
        .toList();
  }

  private Effect alone(LogEffect e, double adjusted) {
    double margin = e.margin().log();
    ChangeKind verdict = e.change(adjusted);
    String why = e.note();
    if (noWorse(e)) {
      verdict = -loss(e) > margin && worstLoss(e) < 0 ? ChangeKind.IMPROVED : ChangeKind.SAME;
    } else if (verdict != ChangeKind.REGRESSED) {
      verdict = ChangeKind.INCONCLUSIVE;
      why = e.samples() == 0 ? why : doubt(e);
    }
    return judged(
        e, e.samples() == 0 ? null : adjusted, verdict, e.gaps().with(why), e.gaps().failure());
  }

  private static String doubt(LogEffect e) {
    String margin = Margin.range(e.margin().percent());
    if (e.margin().blind()) {
      return "a margin of %s is too wide to detect a 20 %% slowdown: calibrate again, or set --margin"
          .formatted(margin);
    }
    return worstLoss(e) > e.margin().log()
        ? "a loss beyond the margin of %s is neither shown nor ruled out".formatted(margin)
        : null;
  }

  private Effect withEarlierRuns(Effect effect, int benchmarks) {
    if (effect.outcome() != Outcome.INCONCLUSIVE) {
      return effect;
    }
    Point point = effect.point();
    LogEffect own = effect(point, primary(point), 1);
    boolean beyond = loss(own) > own.margin().log();
    LogEffect recent = effect(point, primary(point), DRIFT_RUNS);
    double adjusted = Math.min(1, recent.p() * benchmarks); // Bonferroni
    if (beyond && loss(recent) > own.margin().log() && adjusted <= Rules.STANDARD.alpha()) {
      String note = "a lasting loss, shown as the mean of the last " + DRIFT_RUNS + " runs";
      return judged(recent, adjusted, ChangeKind.REGRESSED, note, null);
    }
    if (!inconclusiveBefore(point)) {
      return effect;
    }
    LogEffect all = effect(point, primary(point), MAX_INCONCLUSIVE);
    if (noWorse(all)) {
      String note = "shown as the mean of the latest runs, of which each alone is inconclusive";
      return beyond
          ? effect
          : judged(all, Math.min(1, all.p() * benchmarks), ChangeKind.SAME, note, null);
    }
    String failure =
        "inconclusive in %s runs in a row, so a regression could go unnoticed: find the cause, widen --margin, or accept the level"
            .formatted(MAX_INCONCLUSIVE);
    return judged(
        own,
        effect.pAdjusted(),
        effect.verdict(),
        Phrases.joined("; ", failure, effect.note()),
        failure);
  }

  /** Returns whether the benchmark passed in none of the latest runs, although it could have. */
  private boolean inconclusiveBefore(Point point) {
    for (int run = series.size() - 1; run > series.size() - MAX_INCONCLUSIVE; run--) {
      if (run <= first
          || !SessionComparison.enough(series.subList(0, run))
          || series.get(run).observations().stream().noneMatch(o -> o.point().equals(point))
          || passedInRun.computeIfAbsent(run, this::passed).contains(point)) {
        return false;
      }
    }
    return true;
  }

  private Set<Point> passed(int run) {
    return new SeriesComparison(series.subList(0, run), first, series.get(run), margins)
        .alone().stream()
            .filter(e -> e.outcome() == Outcome.SAME || e.outcome() == Outcome.IMPROVED)
            .map(Effect::point)
            .collect(Collectors.toSet());
  }

  /** Compares the reference with the mean of so many latest runs, the candidate being the last. */
  private LogEffect effect(Point point, Metric metric, int runs) {
    double[] all = values.byRun(point, metric);
    List<Integer> reference = references.getOrDefault(point, List.of());
    double[] known = Reference.known(all);
    double[] own = candidateValues.sessions(point, metric);
    double[] before = Reference.at(all, reference);
    if (before.length == 0 || own.length == 0 || known.length < SessionComparison.MIN_RUNS) {
      double[] measured = Reference.known(Arrays.copyOfRange(all, first, all.length));
      return sessions.none(point, metric, before.length == 0 ? measured : before, own);
    }
    int from = Math.max(all.length - runs + 1, reference.getLast() + 1);
    double[] earlier = Reference.known(Arrays.copyOfRange(all, from, all.length));
    double[] after = DoubleStream.concat(Arrays.stream(earlier), Arrays.stream(own)).toArray();
    if (after.length < Math.min(runs, DRIFT_RUNS)) {
      return sessions.none(point, metric, before, after);
    }
    NightlyNoise noise = NightlyNoise.of(known, margins.of(point, metric).log());
    double change = Reference.mean(after) - Reference.mean(before);
    Estimate estimate =
        new Estimate(
            change,
            noise.interval(change, before.length, after.length),
            noise.pValue(change, before.length, after.length),
            noise.deviation());
    return sessions.effect(point, metric, before, after, estimate);
  }

  /** A benchmark that a new profile no longer has is not missing. */
  private StoredRun withoutRemovedPoints(StoredRun run) {
    Set<Point> kept = candidateValues.coverage().points();
    List<Observation> shared =
        run.observations().stream().filter(o -> kept.contains(o.point())).toList();
    return shared.size() == run.observations().size()
            || run.profileHash().equals(candidate.profileHash())
        ? run
        : new StoredRun(run.path(), run.run(), run.environment(), shared, run.torn());
  }

  private Metric primary(Point point) {
    return candidate.run().primaryMetric(point.variant());
  }

  private static boolean noWorse(LogEffect e) {
    return e.gaps().complete() && !e.margin().blind() && worstLoss(e) <= e.margin().log();
  }

  private static double loss(LogEffect e) {
    return e.metric().higherIsBetter() ? -e.center() : e.center();
  }

  private static double worstLoss(LogEffect e) {
    return e.metric().higherIsBetter() ? -e.interval().low() : e.interval().high();
  }

  private Effect judged(
      LogEffect log, Double adjusted, ChangeKind verdict, String note, String failure) {
    Effect e = family.shown(List.of(log), true).getFirst();
    return e.with()
        .pAdjusted(adjusted)
        .verdict(verdict)
        .moreSamples(null)
        .note(note)
        .failure(failure)
        .build();
  }
}

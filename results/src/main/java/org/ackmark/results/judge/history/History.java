package org.ackmark.results.judge.history;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.ackmark.results.judge.baseline.Baselines;
import org.ackmark.results.judge.baseline.CpuPool;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Terms;
import org.ackmark.results.stats.ChangePoints;
import org.ackmark.results.store.StoredRun;

/**
 * The performance history of a directory of benchmark runs, as time series. Immutable.
 *
 * @param series one time series per benchmark of each baseline, in order of first appearance
 * @param leftOut the runs and benchmarks that were excluded
 * @param latest the gate's verdict on the latest run of each baseline that has one. Since 1.9
 * @param unknownOrder says which runs may be in the wrong order; absent if none. Since 1.9
 */
public record History(
    List<Series> series, List<LeftOut> leftOut, List<LatestRun> latest, String unknownOrder) {
  private static final double FALSE_CHANGES = 0.05;

  public History {
    series = List.copyOf(series);
    leftOut = List.copyOf(leftOut);
    latest = List.copyOf(latest);
  }

  /**
   * Reads a directory of runs or of baselines. Unusable data is left out with a reason: a run that
   * was interrupted or cannot be read, the arms of a comparison, a point without the metric.
   *
   * @param metric the metric; null for the one that the profile declares for each variant
   * @param margins gives the gate's margins for the series that ends with a run
   * @throws ResultsException if there is no such directory, or no run in it
   */
  public static History read(Path folder, Metric metric, Function<StoredRun, Margins> margins) {
    return HistoryReader.read(folder, metric, margins);
  }

  /** Returns the history that ends with the run which a gate has judged, stored or not. */
  public static History of(Baselines source, CpuPool pool, GateResult result) {
    return HistoryReader.of(source, pool, result);
  }

  /** Returns a history without runs, for a gate that has read no series. */
  public static History withoutRuns(GateResult result) {
    return new History(List.of(), List.of(), List.of(LatestRun.of(null, null, result)), null);
  }

  /** Returns the series that have an open regression: new ones first, then the largest. */
  public List<Series> regressions() {
    return series.stream()
        .filter(it -> it.openSince() != null)
        .sorted(
            Comparator.comparing((Series it) -> !it.failsAnew())
                .thenComparingDouble(it -> -Math.abs(Math.log1p(it.openPercent() / 100))))
        .toList();
  }

  /** Returns the series whose benchmark failed in the latest run, or is missing from it. */
  public List<Series> failures() {
    return series.stream().filter(it -> it.failure() != null).toList();
  }

  /** Returns a copy with the change points above a relative size: 0.05 is 5 %, 0 is any. */
  public History searched(double minMagnitude) {
    // Each value of each series is a chance of a false change (Bonferroni).
    double maxPValue = Math.min(ChangePoints.MAX_P_VALUE, FALSE_CHANGES / values());
    return with(series.parallelStream().map(it -> it.searched(maxPValue, minMagnitude)).toList());
  }

  public int values() {
    return series.stream().mapToInt(one -> one.sessions().size()).sum();
  }

  public History annotated(List<Annotation> annotations) {
    return with(series.stream().map(one -> one.annotated(annotations)).toList());
  }

  public History only(Collection<String> variants) {
    return with(series.stream().filter(one -> variants.contains(one.point().variant())).toList());
  }

  public List<String> variants() {
    return series.stream().map(one -> one.point().variant()).distinct().toList();
  }

  private enum Needed implements Evidence {
    ENOUGH_RUNS
  }

  /** Returns whether changes could be detected. A change is a result, not a failure. */
  public Verdict judged() {
    int longest = series.stream().mapToInt(one -> one.validSessions().size()).max().orElse(0);
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case ENOUGH_RUNS ->
                  Gap.unless(
                      longest >= Series.MIN_RUNS,
                      "detecting a change requires a series of %s comparable runs; the longest has %s"
                          .formatted(Series.MIN_RUNS, longest),
                      "repeat the run");
            },
        changes());
  }

  private String changes() {
    List<Change> changes = series.stream().flatMap(one -> one.changes().stream()).toList();
    long searched = series.stream().filter(Series::enough).count();
    long worse = changes.stream().filter(Change::worse).count();
    return "%s in %s series%s%s"
        .formatted(
            Quantities.count(changes.size(), "change"),
            searched,
            changes.isEmpty()
                ? ""
                : ": " + worse + " worse, " + (changes.size() - worse) + " better",
            searched == series.size()
                ? ""
                : "; " + (series.size() - searched) + " more " + Terms.cell(Terms.INCONCLUSIVE));
  }

  private History with(List<Series> series) {
    return new History(series, leftOut, latest, unknownOrder);
  }
}

package org.ackmark.results.compare;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.ackmark.results.Metric;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.Run;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.jmh.JmhRun;
import org.ackmark.results.jmh.JmhSettings;
import org.ackmark.results.stats.Interval;
import org.ackmark.results.stats.SessionSpread;

/**
 * Compares result files of JMH by Student's t test on logarithms. Each fork is one sample. If the
 * base has enough files to show the noise between runs, each file is one sample instead. Pure.
 */
public final class JmhComparison {
  /** With two forks on each side, the interval would rest on two degrees of freedom. */
  private static final int MIN_FORKS = 3;

  private static final int JMH_DEFAULT_FORKS = 5;

  private final JmhForks base;
  private final JmhForks candidate;
  private final Margins margins;
  private final boolean byFile;

  private JmhComparison(List<StoredRun> base, List<StoredRun> candidate, Margins margins) {
    this.base = new JmhForks("base", base);
    this.candidate = new JmhForks("candidate", candidate);
    this.margins = margins;
    this.byFile = base.size() >= SessionComparison.MIN_RUNS;
  }

  /** Compares runs, each side oldest first. Copies of a file count once. */
  public static Comparison of(List<StoredRun> base, List<StoredRun> candidate, Margins margins) {
    Set<String> seen = new HashSet<>();
    List<StoredRun> candidates = candidate.stream().filter(r -> seen.add(r.identity())).toList();
    List<StoredRun> others = base.stream().filter(r -> seen.add(r.identity())).toList();
    if (others.isEmpty()) {
      return new JmhComparison(base, candidates, margins)
          .comparison(
              Design.TWO_RUNS, "base and candidate are the same results; specify different files");
    }
    JmhComparison files = new JmhComparison(others, candidates, margins);
    return files.comparison(files.byFile ? Design.SESSIONS : Design.TWO_RUNS, null);
  }

  /** Shows the effect of a change of environment, without a verdict. */
  public static Comparison across(
      List<StoredRun> base, List<StoredRun> candidate, Margins margins) {
    return new JmhComparison(base, candidate, margins)
        .comparison(
            Design.ENVIRONMENTS,
            "environments are compared: differences are attributed to the environment, not a"
                + " regression");
  }

  private Comparison comparison(Design design, String noVerdict) {
    Set<Point> points = new LinkedHashSet<>(base.latestPoints());
    points.addAll(candidate.points());
    List<LogEffect> estimates = points.stream().map(point -> estimate(point, points)).toList();
    Family family = new Family(design);
    List<Effect> effects =
        noVerdict == null ? family.judged(estimates) : family.shown(estimates, true);
    Run run = candidate.latest().run();
    List<String> changes = changes(points);
    boolean across = design == Design.ENVIRONMENTS;
    return Comparison.of(run, design, base.side(), candidate.side())
        .blocks(candidate.side().runs().size())
        .effects(byFile ? effects : effects.stream().map(JmhComparison::inForks).toList())
        .environment(across ? changes : List.of())
        .verdict(
            noVerdict == null
                ? Overall.of(effects, List.of(), run, Optional.empty()).verdict()
                : null)
        .noVerdict(noVerdict)
        .notes(notes(effects, across ? List.of() : changes))
        .build();
  }

  private LogEffect estimate(Point point, Set<Point> all) {
    Metric metric = point.jmhMetric().orElseThrow();
    double[] before = byFile ? base.files(point) : base.forks(point);
    double[] after = byFile ? candidate.files(point) : candidate.forks(point);
    Gaps gaps = new Gaps(candidate.lacking(point), baseLacks(point, before.length));
    Margin margin = margins.of(point, metric);
    if (before.length == 0 || after.length == 0) {
      return LogEffect.none(distinct(point, all), metric, before, after, margin, null, gaps);
    }
    int samples = Math.min(before.length, after.length);
    boolean enough = byFile ? before.length >= SessionComparison.MIN_RUNS : samples >= MIN_FORKS;
    return new LogEffect(
        distinct(point, all),
        metric,
        Math.exp(Reference.mean(before)),
        Math.exp(Reference.mean(after)),
        samples,
        Reference.mean(after) - Reference.mean(before),
        enough
            ? SessionSpread.effect(before, after, Rules.STANDARD.confidence())
            : Interval.unbounded(),
        enough ? SessionSpread.pValue(before, after) : 1,
        Math.hypot(
                Spread.standardDeviation(before), Spread.standardDeviation(byFile ? before : after))
            / Math.sqrt(2),
        margin,
        null,
        gaps);
  }

  private String baseLacks(Point point, int values) {
    if (!byFile || values == 0) {
      return base.lacking(point);
    }
    return values < SessionComparison.MIN_RUNS
        ? "only %s of the base's runs have this benchmark, and %s are needed"
            .formatted(values, SessionComparison.MIN_RUNS)
        : null;
  }

  /** Adds the package to the name if another package has a benchmark of the same name. */
  private static Point distinct(Point point, Set<Point> all) {
    boolean ambiguous =
        all.stream()
            .anyMatch(other ->
                other.variant().equals(point.variant())
                    && !other.benchmark().equals(point.benchmark()));
    return ambiguous ? point.withJmhPackage() : point;
  }

  private List<String> changes(Set<Point> points) {
    return points.stream()
        .filter(point -> base.points().contains(point) && candidate.points().contains(point))
        .flatMap(
            point -> JmhSettings.changes(base.settings(point), candidate.settings(point)).stream())
        .distinct()
        .toList();
  }

  private List<String> notes(List<Effect> effects, List<String> changes) {
    List<String> notes = new ArrayList<>();
    JmhSettings.note(changes).ifPresent(notes::add);
    notes.add(
        JmhRun.CAVEAT
            + (byFile
                ? "; the verdict assumes one machine"
                : "; n counts forks, which do not show the noise between runs, so the verdict"
                    + " assumes one quiet machine or interleaved runs"));
    if (byFile) {
      return notes;
    }
    if (!base.hasRawData() || !candidate.hasRawData()) {
      notes.add("a result without raw data counts as one fork; do not set jmh.json.rawData=false");
    }
    effects.stream()
        .map(JmhComparison::neededForks)
        .filter(Objects::nonNull)
        .max(Integer::compare)
        .ifPresent(
            forks -> notes.add("for a verdict, run JMH with -f " + forks + " on both sides"));
    return notes;
  }

  private static boolean hasTooFewForks(Effect e) {
    return e.verdict() != null && e.failure() == null && e.samples() > 0 && e.samples() < MIN_FORKS;
  }

  /** Returns null if more forks are not needed, or would not help. */
  private static Integer neededForks(Effect e) {
    if (hasTooFewForks(e)) {
      return JMH_DEFAULT_FORKS;
    }
    return e.moreSamples() == null ? null : Integer.valueOf(e.samples() + e.moreSamples());
  }

  /** Removes the advice to make more runs, because the samples are forks. */
  private static Effect inForks(Effect e) {
    return e.with()
        .detectablePercent(e.samples() < MIN_FORKS ? null : e.detectablePercent())
        .moreSamples(null)
        .note(
            hasTooFewForks(e)
                ? "a verdict needs %s forks on each side, and one side has %s"
                    .formatted(MIN_FORKS, Quantities.count(e.samples(), "fork"))
                : e.note())
        .build();
  }
}

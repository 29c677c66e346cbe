package org.ackmark.results.compare;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.ackmark.results.Metric;
import org.ackmark.results.Point;
import org.ackmark.results.Run;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.jmh.JmhRun;
import org.ackmark.results.jmh.JmhSettings;
import org.ackmark.results.stats.Interval;
import org.ackmark.results.stats.SessionSpread;
import org.ackmark.results.summary.Groups;

/**
 * Compares result files of JMH by Student's t test on logarithms. Each fork is one sample. If the
 * base has enough files to show the noise between runs, each file is one sample instead. Too few
 * forks are judged by {@link ForkNoise}. Pure.
 */
public final class JmhComparison {
  /** Begins the note that advises more forks. */
  public static final String MORE_FORKS = "for a finer verdict, run JMH with -f ";

  /** With two forks on each side, the interval would rest on two degrees of freedom. */
  private static final int MIN_FORKS = 3;

  private static final int JMH_DEFAULT_FORKS = 5;

  /** With JMH's defaults, this is over half an hour for each benchmark. */
  private static final int MAX_ADVISED_FORKS = 20;

  private final JmhForks base;
  private final JmhForks candidate;
  private final Margins margins;
  private final boolean byFile;
  private final double confidence;

  private JmhComparison(
      List<StoredRun> base,
      List<StoredRun> candidate,
      Margins margins,
      double confidence,
      ToIntFunction<Point> askedIn) {
    this.confidence = confidence;
    this.base = new JmhForks("base", base, askedIn);
    this.candidate = new JmhForks("candidate", candidate, askedIn);
    this.margins = margins.forRounding(List.of(base.getLast(), candidate.getLast()));
    this.byFile = base.size() >= SessionComparison.MIN_RUNS;
  }

  /** Compares runs, each side oldest first. Copies of a file count once. */
  public static Comparison of(List<StoredRun> base, List<StoredRun> candidate, Margins margins) {
    return of(base, candidate, margins, Rules.STANDARD.confidence(), _ -> Integer.MAX_VALUE);
  }

  /**
   * Compares for those who look at the results more than once.
   *
   * @param confidence that of each interval
   * @param askedIn the number of runs, from the first, that were asked for a benchmark
   */
  static Comparison of(
      List<StoredRun> base,
      List<StoredRun> candidate,
      Margins margins,
      double confidence,
      ToIntFunction<Point> askedIn) {
    Set<String> seen = new HashSet<>();
    List<StoredRun> candidates = candidate.stream().filter(r -> seen.add(r.identity())).toList();
    List<StoredRun> others = base.stream().filter(r -> seen.add(r.identity())).toList();
    if (others.isEmpty()) {
      return new JmhComparison(base, candidates, margins, confidence, askedIn)
          .comparison(
              Design.TWO_RUNS, "base and candidate are the same results; specify different files");
    }
    JmhComparison files = new JmhComparison(others, candidates, margins, confidence, askedIn);
    return files.comparison(files.byFile ? Design.SESSIONS : Design.TWO_RUNS, null);
  }

  /** Shows the effect of a change of environment, without a verdict. */
  public static Comparison across(
      List<StoredRun> base, List<StoredRun> candidate, Margins margins) {
    return new JmhComparison(
            base, candidate, margins, Rules.STANDARD.confidence(), _ -> Integer.MAX_VALUE)
        .comparison(
            Design.ENVIRONMENTS,
            "environments are compared: differences are attributed to the environment, not a"
                + " regression");
  }

  private Comparison comparison(Design design, String noVerdict) {
    Set<Point> points = new LinkedHashSet<>(base.latestPoints());
    points.addAll(candidate.points());
    ForkNoise noise = new ForkNoise(points.stream().mapToDouble(this::changeOfFewForks));
    Map<String, List<String>> methods =
        Groups.by(List.copyOf(points), Point::variant, Point::benchmark);
    List<LogEffect> estimates =
        points.stream().map(it -> estimate(it, distinct(it, methods), noise)).toList();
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

  private double changeOfFewForks(Point point) {
    double[] before = base.forks(point);
    double[] after = candidate.forks(point);
    return few(Math.min(before.length, after.length))
        ? Spread.mean(after) - Spread.mean(before)
        : 0;
  }

  private LogEffect estimate(Point point, Point named, ForkNoise noise) {
    Metric metric = point.jmhMetric().orElseThrow();
    double[] before = byFile ? base.files(point) : base.forks(point);
    double[] after = byFile ? candidate.files(point) : candidate.forks(point);
    Gaps gaps = new Gaps(candidate.lacking(point), baseLacks(point, before.length));
    Margin margin = margins.of(point, metric);
    if (before.length == 0 || after.length == 0) {
      return LogEffect.none(named, metric, before, after, margin, null, gaps);
    }
    int samples = Math.min(before.length, after.length);
    boolean enough = byFile ? before.length >= SessionComparison.MIN_RUNS : samples >= MIN_FORKS;
    double change = Spread.mean(after) - Spread.mean(before);
    return new LogEffect(
        named,
        metric,
        Math.exp(Spread.mean(before)),
        Math.exp(Spread.mean(after)),
        samples,
        change,
        enough
            ? SessionSpread.effect(before, after, confidence)
            : byFile ? Interval.unbounded() : noise.interval(point, change, before, after),
        enough
            ? SessionSpread.pValue(before, after)
            : byFile ? 1 : noise.pValue(point, change, before, after),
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
  private static Point distinct(Point point, Map<String, List<String>> methods) {
    return Set.copyOf(methods.get(point.variant())).size() > 1 ? point.withJmhPackage() : point;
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
    String machine = byFile ? "one machine" : "one quiet machine, and n counts forks";
    notes.add(JmhRun.CAVEAT + "; the verdict assumes " + machine);

    List<Effect> open =
        effects.stream()
            .filter(e -> e.verdict() == ChangeKind.INCONCLUSIVE && e.samples() > 0)
            .toList();
    if (byFile || open.isEmpty()) {
      return notes;
    }
    open.stream()
        .filter(e -> few(e.samples()))
        .limit(1)
        .map(e -> ForkNoise.factor(e.point(), effects.size()))
        .forEach(it -> notes.add("with so few forks, noise explains up to a factor of " + it));
    int forks = open.stream().mapToInt(JmhComparison::neededForks).max().orElseThrow();
    int most = Math.max(MAX_ADVISED_FORKS, open.getFirst().samples());
    String raw = base.hasRawData() && candidate.hasRawData() ? "" : " -rf json (with raw data)";
    String options = forks > most ? most + raw + " and longer iterations (-w, -r)" : forks + raw;
    notes.add(MORE_FORKS + options + " on both sides");
    return notes;
  }

  private static boolean few(int forks) {
    return forks > 0 && forks < MIN_FORKS;
  }

  private static int neededForks(Effect e) {
    int more = Objects.requireNonNullElse(e.moreSamples(), MAX_ADVISED_FORKS);
    return few(e.samples()) ? JMH_DEFAULT_FORKS : e.samples() + more;
  }

  /** Removes the advice to make more runs, because the samples are forks. */
  private static Effect inForks(Effect e) {
    return e.with()
        .detectablePercent(e.samples() < MIN_FORKS ? null : e.detectablePercent())
        .moreSamples(null)
        .build();
  }
}

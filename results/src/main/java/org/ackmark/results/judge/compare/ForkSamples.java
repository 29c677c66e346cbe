package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Status;
import org.ackmark.results.stats.Interval;
import org.ackmark.results.stats.SessionSpread;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhRun;
import org.ackmark.results.store.jmh.JmhSettings;

/**
 * Reduces result files of JMH to samples, for Student's t test on logarithms. Each fork is one
 * sample. If the base has enough files to show the noise between runs, each file is one sample
 * instead. Too few forks are judged by {@link ForkNoise}. Not thread-safe.
 */
final class ForkSamples implements UnpairedSamples {
  /** With two forks on each side, the interval would rest on two degrees of freedom. */
  private static final int MIN_FORKS = 3;

  private final RunValues base;
  private final RunValues candidate;
  private final Set<Point> points = new LinkedHashSet<>();
  private final Margins margins;
  private final boolean byFile;
  private final double confidence;
  private final ToIntFunction<Point> askedIn;

  /**
   * Takes the files of each side, the oldest first.
   *
   * @param confidence that of each interval; higher for those who look more than once
   * @param askedIn the number of runs, from the first, that were asked for a benchmark
   */
  ForkSamples(
      List<StoredRun> base,
      List<StoredRun> candidate,
      Margins margins,
      double confidence,
      ToIntFunction<Point> askedIn) {
    this.base = new RunValues("base", base);
    this.candidate = new RunValues("candidate", candidate);
    this.margins = margins.forRounding(List.of(base.getLast(), candidate.getLast()));
    this.byFile = base.size() >= UnpairedComparison.MIN_RUNS;
    this.confidence = confidence;
    this.askedIn = askedIn;
    // The earlier files of a baseline may hold benchmarks that were deleted since.
    Stream.concat(Stream.of(base.getLast()), candidate.stream())
        .flatMap(file -> file.observations().stream())
        .forEach(fork -> points.add(fork.point()));
  }

  @Override
  public Assembly assembly() {
    return Assembly.of(base, candidate);
  }

  @Override
  public Design design() {
    return byFile ? Design.SESSIONS : Design.TWO_RUNS;
  }

  /** JMH records no machine, and any two of its files can be compared. */
  @Override
  public String obstacle(boolean acrossEnvironments) {
    return null;
  }

  /** A benchmark of JMH has only its primary metric. */
  @Override
  public List<LogEffect> effects(boolean primaries, boolean forVerdict) {
    if (!primaries) {
      return List.of();
    }
    ForkNoise noise = new ForkNoise(points.stream().mapToDouble(this::changeOfFewForks));
    Map<String, List<String>> methods =
        Groups.by(List.copyOf(points), Point::variant, Point::benchmark);
    return points.stream().map(it -> effect(it, distinct(it, methods), noise)).toList();
  }

  private double changeOfFewForks(Point point) {
    Metric metric = point.jmhMetric().orElseThrow();
    double[] before = base.blocks(point, metric);
    double[] after = candidate.blocks(point, metric);
    return few(Math.min(before.length, after.length))
        ? Spread.mean(after) - Spread.mean(before)
        : 0;
  }

  private LogEffect effect(Point point, Point named, ForkNoise noise) {
    Metric metric = point.jmhMetric().orElseThrow();
    double[] before = byFile ? base.sessions(point, metric) : base.blocks(point, metric);
    double[] after = byFile ? candidate.sessions(point, metric) : candidate.blocks(point, metric);
    Gaps gaps = new Gaps(lacking(candidate, point), baseLacks(point, before.length));
    LogEffect effect = LogEffect.of(named, metric, margins.of(point, metric), gaps);
    int samples = Math.min(before.length, after.length);
    return samples == 0
        ? effect.unknown(before, after, null)
        : effect.estimated(
            Math.exp(Spread.mean(before)),
            Math.exp(Spread.mean(after)),
            samples,
            estimate(point, before, after, noise));
  }

  private Estimate estimate(Point point, double[] before, double[] after, ForkNoise noise) {
    double change = Spread.mean(after) - Spread.mean(before);
    double ofCandidate = Spread.standardDeviation(byFile ? before : after);
    double deviation = Math.hypot(Spread.standardDeviation(before), ofCandidate) / Math.sqrt(2);
    if (byFile && before.length < UnpairedComparison.MIN_RUNS) {
      return new Estimate(change, Interval.unbounded(), 1, deviation);
    }
    if (!byFile && few(Math.min(before.length, after.length))) {
      Interval interval = noise.interval(point, change, before, after);
      return new Estimate(change, interval, noise.pValue(point, change, before, after), deviation);
    }
    Interval interval = SessionSpread.effect(before, after, confidence);
    return new Estimate(change, interval, SessionSpread.pValue(before, after), deviation);
  }

  private String baseLacks(Point point, int values) {
    if (!byFile || values == 0) {
      return lacking(base, point);
    }
    return values < UnpairedComparison.MIN_RUNS
        ? "only %s of the base's runs have this benchmark, and %s are needed"
            .formatted(values, UnpairedComparison.MIN_RUNS)
        : null;
  }

  /** Describes the missing results of a benchmark; null if there are none. */
  private String lacking(RunValues side, Point point) {
    List<List<Observation>> files = side.observations(point);
    long without = files.stream().limit(askedIn.applyAsInt(point)).filter(List::isEmpty).count();
    if (without > 0) { // JMH leaves a benchmark that failed at once out of its file
      return "the %s has no result of this benchmark%s"
          .formatted(
              side.name(), without == files.size() ? "" : " in " + without + " of its files");
    }
    return files.stream()
        .flatMap(List::stream)
        .filter(fork -> fork.status() != Status.OK)
        .findFirst()
        .map(fork -> "in the " + side.name() + ", " + fork.why())
        .orElse(null);
  }

  /** Adds the package to the name if another package has a benchmark of the same name. */
  private static Point distinct(Point point, Map<String, List<String>> methods) {
    return Set.copyOf(methods.get(point.variant())).size() > 1 ? point.withJmhPackage() : point;
  }

  @Override
  public Comparison explained(Comparison assembled) {
    List<String> changes = candidate.changedSettings(base, points);
    boolean across = assembled.design() == Design.ENVIRONMENTS;
    List<String> notes = new ArrayList<>();
    JmhSettings.note(across ? List.of() : changes).ifPresent(notes::add);
    String machine = byFile ? "one machine" : "one quiet machine, and n counts forks";
    notes.add(JmhRun.CAVEAT + "; the verdict assumes " + machine);
    Comparison noted = assembled.withEnvironment(across ? changes : List.of()).withLastNotes(notes);
    if (byFile) {
      return noted;
    }
    boolean raw =
        Stream.concat(base.stored().stream(), candidate.stored().stream())
            .allMatch(file -> JmhRun.hasRawData(file.run()));
    return noted
        .withLastNotes(ForkAdvice.notes(assembled.effects(), raw))
        .withEffects(assembled.effects().stream().map(ForkSamples::inForks).toList());
  }

  static boolean few(int forks) {
    return forks > 0 && forks < MIN_FORKS;
  }

  /** Removes the advice to make more runs, because the samples are forks. */
  private static Effect inForks(Effect e) {
    return e.with()
        .detectablePercent(e.samples() < MIN_FORKS ? null : e.detectablePercent())
        .moreSamples(null)
        .build();
  }
}

package org.ackmark.results.compare;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.Arm;
import org.ackmark.results.Metric;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.Run;
import org.ackmark.results.RunStatus;
import org.ackmark.results.environment.Environment;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.stats.Interval;
import org.ackmark.results.stats.RankSum;
import org.ackmark.results.stats.SessionSpread;
import org.ackmark.results.verdict.Gap;

/**
 * Compares candidate benchmark runs with base runs that were made at other times. Each run
 * (session) contributes one value, its median. Student's t test then checks whether candidate and
 * base differ by more than the usual run-to-run variation. Pure.
 *
 * <p>If the variation between runs cannot be estimated, a rank-sum confidence interval is computed
 * from the individual measurements instead. Such a comparison gets no verdict, because results vary
 * far more between runs than within a run.
 */
public final class SessionComparison {
  /** The minimum number of runs for estimating the spread between sessions. */
  public static final int MIN_RUNS = 3;

  /** The minimum number of distinct days, since neighbours and thermal states change by the day. */
  public static final int MIN_DAYS = 2;

  private final List<StoredRun> base;
  private final List<StoredRun> candidate;
  private final List<StoredRun> both;
  private final RunValues baseValues;
  private final RunValues candidateValues;
  private final Contrast contrast;
  private final Margins margins;
  private final String broken; // why a candidate failed as a whole; null if none did

  SessionComparison(List<StoredRun> base, List<StoredRun> candidate, Margins margins) {
    if (base.isEmpty() || candidate.isEmpty()) {
      throw new IllegalArgumentException(
          "base=%s runs, candidate=%s runs, a comparison needs at least one run on each side"
              .formatted(base.size(), candidate.size()));
    }
    this.base = List.copyOf(base);
    this.candidate = List.copyOf(candidate);
    this.both = Stream.concat(base.stream(), candidate.stream()).toList();
    this.baseValues = new RunValues("the base", base);
    this.candidateValues = new RunValues("the candidate", candidate);
    this.contrast =
        new Contrast(candidate.getFirst().run(), candidateValues.coverage(), baseValues.coverage());
    this.margins = margins;
    this.broken =
        candidate.stream()
            .map(StoredRun::failedAsAWhole)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
  }

  /** Compares the runs. A run counts once, and a candidate is no part of its own base. */
  public static Comparison of(List<StoredRun> base, List<StoredRun> candidate, Margins margins) {
    Set<Run> seen = new HashSet<>();
    List<StoredRun> candidates = candidate.stream().filter(each -> seen.add(each.run())).toList();
    List<StoredRun> others = base.stream().filter(each -> seen.add(each.run())).toList();
    return others.isEmpty()
        ? new SessionComparison(base, candidates, margins)
            .withoutVerdict(
                Design.TWO_RUNS,
                List.of(),
                "every run of the base is also a candidate; specify different runs",
                List.of())
        : new SessionComparison(others, candidates, margins).compared();
  }

  /** Shows the effect of a change of environment, without a verdict. */
  public static Comparison across(
      List<StoredRun> base, List<StoredRun> candidate, List<String> differences, Margins margins) {
    SessionComparison comparison = new SessionComparison(base, candidate, margins);
    List<String> obstacles = methodAndProfile(comparison.both);
    String why =
        obstacles.isEmpty()
            ? "environments are compared: differences are attributed to the environment, not a"
                + " regression"
            : String.join("; ", obstacles);
    return comparison.withoutVerdict(Design.ENVIRONMENTS, differences, why, List.of());
  }

  /** Returns whether there are enough runs, of enough days, to estimate the noise between runs. */
  public static boolean enough(List<StoredRun> runs) {
    return runs.size() >= MIN_RUNS && days(runs) >= MIN_DAYS;
  }

  /** Returns the number of distinct UTC days on which the runs started. */
  public static long days(List<StoredRun> runs) {
    return runs.stream()
        .map(run -> run.run().startedAt().atZone(ZoneOffset.UTC).toLocalDate())
        .distinct()
        .count();
  }

  private Comparison compared() {
    List<String> reasons = new ArrayList<>(methodAndProfile(both));
    reasons.addAll(sessions());
    reasons.addAll(unmeasured());
    Environment before = base.getLast().environment();
    Environment after = candidate.getLast().environment();
    List<String> changed = // another fingerprint is among the reasons
        SetupChange.sentence("the base", before, after)
            .filter(_ -> before.fingerprint().equals(after.fingerprint()))
            .stream()
            .toList();
    if (!reasons.isEmpty()) {
      return withoutVerdict(Design.TWO_RUNS, List.of(), String.join("; ", reasons), changed);
    }
    List<LogEffect> primaries = contrast.effects(true, this::bySession);
    return withVerdict(new Family(Design.SESSIONS).judged(primaries), this::bySession, changed);
  }

  /** Returns what rules out a verdict even where machine and profile may differ; else null. */
  String obstaclesInSeries() {
    List<String> reasons = new ArrayList<>(methodAndProfile(candidate));
    reasons.addAll(unmeasured());
    return reasons.isEmpty() ? null : String.join("; ", reasons);
  }

  private List<String> unmeasured() {
    List<String> reasons = new ArrayList<>();
    both.stream()
        .filter(r -> r.run().status() == RunStatus.INTERRUPTED)
        .forEach(r -> reasons.add("run " + r.run().id() + " was interrupted"));
    if (contrast.points().stream().noneMatch(this::held)) {
      boolean disjoint = contrast.points().stream().noneMatch(this::observedByBoth);
      reasons.add(
          disjoint
              ? "base and candidate have no benchmark in common"
              : "no benchmark has valid results for both base and candidate");
    }
    return reasons;
  }

  Contrast contrast() {
    return contrast;
  }

  /** Completes the judged primary metrics with the others, which {@code others} estimates. */
  Comparison withVerdict(List<Effect> judged, Contrast.Estimator others, List<String> notes) {
    return comparison(Design.SESSIONS, judged, others, List.of(), null, notes);
  }

  /** Only shows the blocks. */
  Comparison withoutVerdict(
      Design design, List<String> differences, String why, List<String> notes) {
    List<Effect> shown = new Family(design).shown(contrast.effects(true, this::byBlock), true);
    return comparison(design, shown, this::byBlock, differences, why, notes);
  }

  private Comparison comparison(
      Design design,
      List<Effect> primaries,
      Contrast.Estimator others,
      List<String> differences,
      String noVerdict,
      List<String> lastNotes) {

    List<Effect> effects = new ArrayList<>(primaries);
    Run run = candidate.getFirst().run();
    Overall overall = Overall.of(effects, List.of(), run, wrongBuild());
    effects.addAll(new Family(design).shown(contrast.effects(false, others), false));
    List<String> notes = notes();
    if (overall.advice() != null) {
      notes.add(overall.advice());
    }

    notes.addAll(lastNotes);
    return Comparison.of(run, design, side("base", base), side("candidate", candidate))
        .blocks(candidate.size())
        .effects(effects)
        .environment(differences)
        .verdict(noVerdict == null ? overall.verdict() : null)
        .noVerdict(noVerdict)
        .notes(notes)
        .build();
  }

  private Optional<Gap> wrongBuild() {
    return Gap.unless(
        candidate.stream().allMatch(each -> each.run().arms(Arm.Role.CANDIDATE).isEmpty()),
        "the candidate run measured several builds, and only its base build was compared",
        "compare that run by itself, without a baseline");
  }

  private static Side side(String name, List<StoredRun> runs) {
    return new Side(
        name,
        runs.stream().map(r -> r.run().id()).toList(),
        runs.stream()
            .map(r -> r.run().measuredGit())
            .filter(git -> git != null)
            .map(Run.Git::commit)
            .distinct()
            .toList());
  }

  private boolean observedByBoth(Point point) {
    return baseValues.coverage().points().contains(point)
        && candidateValues.coverage().points().contains(point);
  }

  private boolean held(Point point) {
    Metric metric = contrast.run().primaryMetric(point);
    return baseValues.has(point, metric) && candidateValues.has(point, metric);
  }

  private List<String> notes() {
    List<String> notes = new ArrayList<>(contrast.notes());
    for (Point point : contrast.points()) {
      if (!observedByBoth(point)) {
        boolean inBase = baseValues.coverage().points().contains(point);
        notes.add(
            "only the %s has results for ".formatted(inBase ? "base" : "candidate")
                + point.title());
      }
    }
    both.stream()
        .filter(r -> r.run().status() == RunStatus.FAILED)
        .forEach(r -> notes.add("run " + r.run().id() + " failed: " + r.run().reason()));
    return notes;
  }

  private Gaps gaps(Point point, Metric metric) {
    Coverage coverage = candidateValues.coverage();
    String lacking = coverage.lacking(point);
    Gaps ran = new Gaps(lacking != null ? lacking : broken, coverage.disturbed(point));
    // The slowest blocks are the ones with too few values for a percentile.
    int valid = candidateValues.validBlocks(point);
    int lost = valid - candidateValues.blocks(point, metric).length;
    return lost == 0 || lost == valid ? ran : ran.lacking(metric, lost, valid);
  }

  /** An effect in logarithms, with its interval, its p value and the deviation of one sample. */
  record Estimate(double center, Interval interval, double p, double deviation) {}

  private LogEffect bySession(Point point, Metric metric) {
    return bySession(point, metric, baseValues);
  }

  LogEffect bySession(Point point, Metric metric, RunValues reference) {
    double[] before = reference.sessions(point, metric);
    double[] after = candidateValues.sessions(point, metric);
    return before.length < MIN_RUNS || after.length == 0
        ? none(point, metric, before, after)
        : effect(point, metric, before, after, betweenSessions(before, after));
  }

  private Estimate betweenSessions(double[] before, double[] after) {
    Interval interval = SessionSpread.effect(before, after, Rules.STANDARD.confidence());
    double center = (interval.low() + interval.high()) / 2;
    return new Estimate(
        center, interval, SessionSpread.pValue(before, after), Spread.standardDeviation(before));
  }

  private LogEffect byBlock(Point point, Metric metric) {
    double[] before = baseValues.blocks(point, metric);
    double[] after = candidateValues.blocks(point, metric);
    return before.length == 0 || after.length == 0
        ? none(point, metric, before, after)
        : effect(point, metric, before, after, betweenBlocks(before, after));
  }

  private Estimate betweenBlocks(double[] before, double[] after) {
    return new Estimate(
        RankSum.shift(before, after),
        RankSum.shiftInterval(before, after, Rules.STANDARD.confidence()),
        RankSum.pValue(before, after),
        Spread.standardDeviation(before));
  }

  /** Returns why there is nothing to compare although the candidate ran. */
  private String missing(Point point, Metric metric, double[] before, double[] after) {
    if (after.length == 0) {
      return "the candidate has no " + metric.label();
    }
    Coverage coverage = baseValues.coverage();
    String why = new Gaps(coverage.lacking(point), coverage.disturbed(point)).with();
    return why != null
        ? why
        : "only %s base runs measured %s, but %s runs are needed"
            .formatted(before.length, metric.label(), MIN_RUNS);
  }

  /** Returns an effect for which there are too few values. */
  LogEffect none(Point point, Metric metric, double[] before, double[] after) {
    Gaps gaps = gaps(point, metric);
    String why = gaps.complete() ? missing(point, metric, before, after) : null;
    return LogEffect.none(point, metric, before, after, margins.of(point, metric), why, gaps);
  }

  private LogEffect effect(
      Point point, Metric metric, double[] before, double[] after, Estimate estimate) {
    int samples = Math.min(before.length, after.length);
    return effect(point, metric, Spread.median(before), Spread.median(after), samples, estimate);
  }

  LogEffect effect(
      Point point, Metric metric, double before, double after, int samples, Estimate estimate) {
    return new LogEffect(
        point,
        metric,
        Math.exp(before),
        Math.exp(after),
        samples,
        estimate.center,
        estimate.interval,
        estimate.p,
        estimate.deviation,
        margins.of(point, metric),
        null,
        gaps(point, metric));
  }

  /** Returns the reasons that rule out any comparison, such as different methods or profiles. */
  private static List<String> methodAndProfile(List<StoredRun> runs) {
    List<String> reasons = new ArrayList<>();
    difference(runs, "method version", r -> String.valueOf(r.run().methodVersion()))
        .forEach(reasons::add);
    difference(runs, "profile", r -> r.run().profileName() + " " + r.profileHash())
        .map(reason -> reason + " (see the profile in each run's run.json)")
        .forEach(reasons::add);
    runs.stream()
        .filter(r -> !r.run().claimsFigures())
        .findFirst()
        .ifPresent(r ->
            reasons.add(
                "run %s shows only that each log works: its profile '%s' is too short to measure anything"
                    .formatted(r.run().id(), r.run().profileName())));
    return reasons;
  }

  /** Returns further reasons that rule out a verdict: different machines, or too few sessions. */
  private List<String> sessions() {
    List<String> reasons = new ArrayList<>();
    difference(both, "fingerprint of the machine", r -> r.environment().fingerprint())
        .map(reason -> reason + " (compare --across environment shows what differs)")
        .forEach(reasons::add);
    if (!enough(base)) {
      reasons.add(
          "the base has %s on %s; a verdict needs at least %s runs on %s days, to estimate the noise between runs"
              .formatted(
                  Quantities.count(base.size(), "run"),
                  Quantities.count(days(base), "day"),
                  MIN_RUNS,
                  MIN_DAYS));
    }
    return reasons;
  }

  private static Stream<String> difference(
      List<StoredRun> runs, String what, Function<StoredRun, String> fact) {
    List<String> all = runs.stream().map(fact).distinct().toList();
    return all.size() == 1
        ? Stream.empty()
        : Stream.of("the " + what + " is not the same: " + String.join(", ", all));
  }
}

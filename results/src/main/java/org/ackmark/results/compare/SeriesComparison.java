package org.ackmark.results.compare;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.DoubleStream;
import org.ackmark.results.Metric;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.compare.SessionComparison.Estimate;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.stats.NightlyNoise;

/**
 * Compares a run with the {@link Reference} of a series of earlier runs, also across a change of
 * machine or profile. Pure: nothing is remembered but the runs, so any margin can be applied later.
 *
 * <p>A benchmark passes only by the run itself. If that is inconclusive and worse than the margin,
 * the mean of the latest runs can still show a regression. This finds a drift, and a step that one
 * noisy run can't prove. Noise alone fails nothing.
 */
public final class SeriesComparison {
  /** The numbers of latest runs whose mean is tried. */
  private static final List<Integer> WINDOWS = List.of(2, 3, 10);

  /**
   * A job asks again every night, so p values are corrected for so many nights of the whole suite
   * (Bonferroni). That lasts for a month, since only losses fail and nights share their reference.
   */
  private static final int NIGHTS = 10;

  /** In deviations. With two, a lucky first run would choose other lucky runs as its reference. */
  private static final double AGREEMENT = 3;

  /** In deviations of the suite. A few runs can't tell a smaller step from their own noise. */
  private static final double MIN_STEP = 8;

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
  private final double[] deviations; // of each benchmark with enough runs, ascending

  private SeriesComparison(
      List<StoredRun> series, int first, StoredRun candidate, Margins margins) {
    this.series = series;
    this.first = first;
    this.candidate = candidate;
    this.margins = margins;
    this.candidateValues = new RunValues("the candidate", List.of(candidate));
    List<StoredRun> shared = series.stream().map(this::withoutRemovedPoints).toList();
    this.values = new RunValues("the base", shared);
    List<Point> known =
        values.coverage().points().stream()
            .filter(it -> values.sessions(it, primary(it)).length >= SessionComparison.MIN_RUNS)
            .toList();
    this.deviations = known.stream().mapToDouble(this::ownDeviation).sorted().toArray();
    known.forEach(point -> references.put(point, reference(point)));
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
      Comparison shown = sessions.withoutVerdict(Design.TWO_RUNS, List.of(), noVerdict, notes);
      return shown.withEffects(shown.effects().stream().map(this::failedIfLongUnmeasured).toList());
    }
    Contrast.Estimator alone = (point, metric) -> effect(point, metric, 1);
    List<Effect> judged =
        sessions.contrast().effects(true, alone).stream()
            .map(this::judged)
            .map(this::failedIfLongUnmeasured)
            .toList();
    boolean acceptable =
        judged.stream().anyMatch(e -> e.verdict() == ChangeKind.REGRESSED || e.failure() != null);
    if (acceptable && candidate.failure().isEmpty()) {
      notes.add("to accept this run as the new level: " + acceptance);
    }
    return sessions.withVerdict(judged, alone, notes);
  }

  private List<String> changes() {
    StoredRun oldest = base.getFirst();
    StoredRun last = series.getLast();
    String reference = "the reference of " + day(oldest);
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

  private Effect judged(LogEffect own) {
    ChangeKind verdict = verdict(own);
    if (verdict == ChangeKind.REGRESSED) {
      return regressed(own, own.note());
    }
    if (verdict != ChangeKind.INCONCLUSIVE || own.samples() == 0) {
      return shown(own, own.note());
    }
    if (worse(own.metric()) * own.center() > own.margin().log()) {
      for (int runs : WINDOWS) {
        LogEffect recent = effect(own.point(), own.metric(), runs);
        if (verdict(recent) == ChangeKind.REGRESSED) {
          return regressed(
              recent, "a lasting loss, shown as the mean of the last " + runs + " runs");
        }
      }
    }
    return shown(own, doubt(own));
  }

  /**
   * A lucky first run gives the same values as a loss just after it. Both must fail: the benchmark
   * would otherwise stay inconclusive, and so unguarded, for good.
   */
  private Effect regressed(LogEffect e, String note) {
    List<Integer> reference = references.getOrDefault(e.point(), List.of());
    if (reference.size() != 1) {
      return shown(e, note);
    }
    String doubt =
        "the reference is only the run of %s: measure its commit again to see whether it was lucky"
            .formatted(day(series.get(reference.getFirst())));
    return shown(e, note == null ? doubt : note + "; " + doubt);
  }

  private static LocalDate day(StoredRun run) {
    return LocalDate.ofInstant(run.run().startedAt(), ZoneOffset.UTC);
  }

  /**
   * Jobs tolerate an inconclusive night, so nobody would notice that nothing is judged any more.
   */
  private Effect failedIfLongUnmeasured(Effect e) {
    if (!e.primary() || e.base() == null || e.candidate() != null || e.failure() != null) {
      return e;
    }
    double[] all = values.byRun(e.point(), primary(e.point()));
    boolean lacking = since(Math.max(0, all.length - WINDOWS.getLast() + 1), all).length == 0;
    return lacking ? e.withFailure("no valid value in the last " + WINDOWS.getLast() + " runs") : e;
  }

  private ChangeKind verdict(LogEffect e) {
    ChangeKind verdict = e.gaps().allowed(e.change(adjusted(e)));
    return e.margin().blind() && verdict != ChangeKind.REGRESSED
        ? ChangeKind.INCONCLUSIVE
        : verdict;
  }

  private double adjusted(LogEffect e) {
    return Math.min(1, e.p() * NIGHTS * Math.max(1, deviations.length));
  }

  private static String doubt(LogEffect e) {
    String margin = Margin.range(e.margin().percent());
    if (e.margin().blind()) {
      return "a margin of %s is too wide to detect a 20 %% slowdown: calibrate again, or set --margin"
          .formatted(margin);
    }
    return switch (e.change(0)) { // by the interval alone
      case REGRESSED -> "worse than the margin, but perhaps by chance: promote the run and repeat";
      case INCONCLUSIVE ->
          "a loss beyond the margin of %s is neither shown nor ruled out".formatted(margin);
      case SAME, IMPROVED -> null;
    };
  }

  /** Compares the reference with the mean of so many latest runs, the candidate being the last. */
  private LogEffect effect(Point point, Metric metric, int runs) {
    double[] all = values.byRun(point, metric);
    double[] own = candidateValues.sessions(point, metric);
    int from = Math.max(0, all.length - runs + 1);
    List<Integer> reference = references.getOrDefault(point, List.of());
    double[] before = Reference.at(all, reference.stream().filter(run -> run < from).toList());
    double[] known = since(0, all, own);
    double[] after = since(from, all, own);
    int earlier = known.length - after.length;
    if (before.length == 0 || own.length == 0 || earlier < SessionComparison.MIN_RUNS) {
      return sessions.none(point, metric, before.length == 0 ? since(first, all) : before, own);
    }
    NightlyNoise noise = noise(point, metric, known, after.length);
    double level = Reference.mean(before);
    double change = Reference.mean(after) - level;
    // The test leaves out the worst of several runs, so that one outlier is no lasting loss.
    DoubleStream losses = Arrays.stream(after).map(it -> worse(metric) * (it - level)).sorted();
    double lasting =
        Math.max(0, losses.limit(after.length - 1L).average().orElse(Math.abs(change)));
    Estimate estimate =
        new Estimate(
            change,
            noise.interval(change, before.length, after.length),
            noise.pValue(lasting, before.length, after.length),
            noise.deviation());
    return sessions.effect(point, metric, before, after, estimate);
  }

  /** Returns the known values of a series from a run on, followed by the candidate's. */
  private static double[] since(int run, double[] all, double... own) {
    return Reference.known(
        DoubleStream.concat(Arrays.stream(all, run, all.length), Arrays.stream(own)).toArray());
  }

  private List<Integer> reference(Point point) {
    Metric metric = primary(point);
    double[] all = values.byRun(point, metric);
    double deviation = noise(point, metric, Reference.known(all), 0).deviation();
    double agreement = Math.max(margins.of(point, metric).log(), AGREEMENT * deviation);
    return Reference.of(all, first, agreement, metric.higherIsBetter());
  }

  private double ownDeviation(Point point) {
    double margin = margins.of(point, primary(point)).log();
    return NightlyNoise.of(values.sessions(point, primary(point)), 0, margin).deviation();
  }

  /** The suite's noise is its upper quartile: cautious, but not raised by a few wild benchmarks. */
  private NightlyNoise noise(Point point, Metric metric, double[] known, int judged) {
    int others = metric == primary(point) ? deviations.length - 1 : 0;
    double suite = others == 0 ? 0 : deviations[3 * others / 4];
    double minStep = Math.max(margins.of(point, metric).log(), MIN_STEP * suite);
    return NightlyNoise.of(known, judged, minStep).among(others, suite);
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
    return candidate.run().primaryMetric(point);
  }

  /** Returns the sign of a change for the worse. */
  private static int worse(Metric metric) {
    return metric.higherIsBetter() ? -1 : 1;
  }

  private Effect shown(LogEffect log, String note) {
    Effect e = family.shown(List.of(log), true).getFirst();
    return e.with()
        .pAdjusted(log.samples() == 0 ? null : adjusted(log))
        .verdict(verdict(log))
        .note(log.gaps().with(note))
        .build();
  }
}

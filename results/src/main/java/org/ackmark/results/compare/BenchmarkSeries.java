package org.ackmark.results.compare;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ackmark.results.Run;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.stats.BenchmarkTrack;
import org.ackmark.results.stats.Standing;

/** One benchmark in a series of runs, and the sentences that name those runs. Not thread-safe. */
final class BenchmarkSeries {
  /** No first run is faster than the next ones by this factor through luck. */
  private static final double MAX_LUCK = 2;

  private static final int YOUNG_RUNS = 10;

  final BenchmarkTrack track;
  final double margin;
  final boolean blind;
  private final List<StoredRun> series;
  private final double[] costs;
  private final int[] measured;
  private final List<Acceptance> accepted;
  private final Standing[] standings;

  /**
   * Creates it before its first run is added.
   *
   * @param costs the cost in each run of the series; NaN if it has none
   * @param accepted those that cover this benchmark
   */
  BenchmarkSeries(
      List<StoredRun> series, double[] costs, List<Acceptance> accepted, Margin margin) {
    this.series = series;
    this.costs = costs.clone();
    this.measured = IntStream.range(0, costs.length).filter(this::has).toArray();
    this.accepted = new ArrayList<>(accepted);
    this.margin = margin.log();
    this.blind = margin.blind();
    this.track = new BenchmarkTrack(margin.log());
    this.standings = new Standing[costs.length];
    if (measured.length > 2 && firstRunWasNoLuck()) {
      track.trustFirstRun();
    }
  }

  private boolean firstRunWasNoLuck() {
    double loss = Math.min(costs[measured[1]], costs[measured[2]]) - costs[measured[0]];
    return loss > Math.log(MAX_LUCK)
        || (loss > margin
            && !SetupChange.between(series.get(measured[0]), series.get(measured[1])).isEmpty());
  }

  boolean has(int run) {
    return !Double.isNaN(costs[run]);
  }

  void add(int run) {
    track.add(run, costs[run]);
  }

  /** Ends a run that was judged. An accepted run without a value hands that on to the next one. */
  void end(int run) {
    boolean inherits = false;
    while (!accepted.isEmpty() && accepted.getFirst().run() <= run) {
      Acceptance next = accepted.removeFirst();
      inherits = next.run() < run;
      track.accept(next.benchmarks().isEmpty());
    }
    standings[run] = inherits ? null : track.standing().orElse(null);
  }

  /** Returns what the gate says of a run; empty if it has no value, or too few runs precede it. */
  Optional<Standing> standing(int run) {
    return Optional.ofNullable(standings[run]);
  }

  /** Returns the reference of the last run. */
  List<StoredRun> reference() {
    return track.referenceRuns().stream().map(series::get).toList();
  }

  /** Returns the rise of the cost in one run; an age of 1 is the last. */
  double step(int age) {
    int index = measured.length - age;
    return index < 1 ? 0 : costs[measured[index]] - costs[measured[index - 1]];
  }

  String dayOf(int age) {
    return day(series.get(measured[measured.length - age]).run());
  }

  /** Says where a loss began. */
  String firstBadRun(Standing standing) {
    Run good = series.get(standing.lastGood()).run();
    Run bad = series.get(standing.firstBad()).run();
    String commits =
        good.measuredGit() == null || bad.measuredGit() == null
            ? ""
            : " (commits %.8s..%.8s)"
                .formatted(good.measuredGit().commit(), bad.measuredGit().commit());
    String doubt =
        reference().size() > 1
            ? ""
            : "; the reference is only the run of %s: measure its commit again to see whether it was lucky"
                .formatted(day(reference().getFirst().run()));
    return "the first bad run is %s, or an unpromoted one after %s%s%s"
        .formatted(name(bad), name(good), commits, doubt);
  }

  /**
   * A loss in the second run looks like luck in the first, so a young series says what it assumes.
   */
  String luck(Standing standing) {
    boolean outvoted =
        track.referenceRuns().contains(measured[0])
            && standing.level() - costs[measured[0]] > standing.limit();
    return outvoted && measured.length <= YOUNG_RUNS
        ? "the first run, %s, was better and counts as luck; if it was not, accept it for this benchmark"
            .formatted(name(series.get(measured[0]).run()))
        : null;
  }

  /** A job may give every run the same id. */
  private static String name(Run run) {
    return run.id().contains(day(run)) ? run.id() : run.id() + " of " + day(run);
  }

  static String day(Run run) {
    return LocalDate.ofInstant(run.startedAt(), ZoneOffset.UTC).toString();
  }
}

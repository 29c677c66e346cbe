package org.ackmark.results.compare;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.ackmark.results.Run;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.stats.Nights;

/**
 * One benchmark's values in a series of runs, and the sentences that name those runs. Immutable.
 *
 * @param runs those that have a value, oldest first; the last one is the candidate
 * @param costs their values, as {@link Nights} defines them
 */
@SuppressWarnings("ArrayRecordComponent") // never changed or compared
record BenchmarkSeries(List<StoredRun> runs, double[] costs, Nights nights) {
  /** No first run is faster than the next ones by this factor through luck. */
  private static final double MAX_LUCK = 2;

  private static final int YOUNG_RUNS = 10;

  /**
   * Returns empty if too few runs have a value.
   *
   * @param all the cost in each run of the series; NaN if it has none
   */
  static Optional<BenchmarkSeries> of(
      List<StoredRun> series, double[] all, List<Acceptance> accepted, Margin margin) {
    int[] measured = IntStream.range(0, all.length).filter(it -> !Double.isNaN(all[it])).toArray();
    if (measured.length <= SessionComparison.MIN_RUNS || Double.isNaN(all[all.length - 1])) {
      return Optional.empty();
    }
    List<StoredRun> runs = IntStream.of(measured).mapToObj(series::get).toList();
    double[] costs = IntStream.of(measured).mapToDouble(it -> all[it]).toArray();
    NavigableSet<Integer> restarts = new TreeSet<>();
    if (firstLoss(costs) > Math.log(MAX_LUCK)
        || (firstLoss(costs) > margin.log()
            && !SetupChange.between(runs.get(0), runs.get(1)).isEmpty())) {
      restarts.add(0);
    }
    int run = 0;
    for (Acceptance each : accepted) {
      run = (int) IntStream.of(measured).filter(it -> it < each.run()).count();
      restarts.add(each.benchmarks().isEmpty() ? run : Nights.beginning(costs, run, margin.log()));
    }
    return run >= costs.length - 1
        ? Optional.empty()
        : Optional.of(
            new BenchmarkSeries(
                runs, costs, new Nights(costs, List.copyOf(restarts), margin.log())));
  }

  private static double firstLoss(double[] costs) {
    return Math.min(costs[1], costs[2]) - costs[0];
  }

  List<StoredRun> reference() {
    return runs.subList(nights.reference().from(), nights.reference().to());
  }

  /** Returns the rise of the cost in one run; an age of 1 is the last. */
  double step(int age) {
    return costs[costs.length - age] - costs[costs.length - age - 1];
  }

  /** Says where a loss began. */
  String firstBadRun(int badRuns) {
    Run good = runs.get(runs.size() - badRuns - 1).run();
    Run bad = runs.get(runs.size() - badRuns).run();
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
  String luck(double limit) {
    boolean outvoted =
        nights.reference().from() == 0 && nights.reference().level() - costs[0] > limit;
    return outvoted && runs.size() <= YOUNG_RUNS
        ? "the first run, %s, was better and counts as luck; if it was not, accept it for this benchmark"
            .formatted(name(runs.getFirst().run()))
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

package org.ackmark.results.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.ackmark.results.stats.Standing.State;

/**
 * Follows one benchmark through its runs, as the nightly gate does. The {@link NightlyRule} finds a
 * regression, and an {@link OpenRegression} keeps it failing. Not thread-safe.
 *
 * <p>Once it is fixed or accepted, its failed runs are forgotten, so that they move neither the
 * reference nor the limit. Only a spike stays, as a part of the noise.
 *
 * <p>Further runs refine the level of a young reference in either direction. Its best value so far
 * is the one that is shown and that a pass needs, so no slow run lowers it. That value may have
 * been lucky, so a failure must be proven against the refined level.
 */
public final class BenchmarkTrack {
  private final double margin;
  private final List<Integer> runs = new ArrayList<>();
  private final NavigableSet<Integer> restarts = new TreeSet<>();
  private double[] costs = new double[Nights.LONG]; // of those runs
  private Nights.Reference reference = new Nights.Reference(0, 0, 0);
  private double bestLevel = Double.POSITIVE_INFINITY; // since the last acceptance
  private Nights nights; // null while there are too few runs
  private Standing standing; // null like the nights
  private OpenRegression open; // null if there is none
  private int firstBad; // of that regression, as an index of the costs, like the next
  private int firstFailed;

  /** Takes the largest rise of the cost that is irrelevant. */
  public BenchmarkTrack(double margin) {
    this.margin = margin;
  }

  /** Adds a run with a higher number than all before. {@link #judge} must follow. */
  public void add(int run, double cost) {
    costs = runs.size() < costs.length ? costs : Arrays.copyOf(costs, 2 * costs.length);
    costs[runs.size()] = cost;
    runs.add(run);
    standing = open == null ? null : open.judge(cost);
    if (open != null && open.hasEnded()) {
      boolean isNoise = open.isSpike() && firstFailed - reference.from() >= Nights.LONG;
      close(firstBad, isNoise ? firstBad : runs.size() - open.goodRuns());
    }
    nights =
        runs.size() > Nights.LASTING
            ? new Nights(costsFrom(0), List.copyOf(restarts), margin)
            : null;
  }

  /** Judges the latest run, given all benchmarks that it has measured. */
  public static void judge(Collection<BenchmarkTrack> suite) {
    NightlyRule rule =
        new NightlyRule(suite.stream().map(it -> it.nights).filter(Objects::nonNull).toList());
    suite.stream()
        .filter(it -> it.nights != null && it.open == null)
        .forEach(it -> it.judged(rule.judge(it.nights)));
  }

  private void judged(NightlyRule.Judgement found) {
    int judgedRuns = Math.max(1, found.failingRuns());
    int began = runs.size() - found.badRuns();
    // A sudden large loss did not begin with the slightly slow runs before it.
    while (found.failingRuns() == 1
        && costs[began] - nights.reference().level() < nights.loss() / 2) {
      began++;
    }
    State state =
        found.failingRuns() > 0
            ? State.FAILED
            : found.suspect() ? State.SUSPECT : found.improved() ? State.IMPROVED : State.PASSED;
    reference = nights.reference();
    bestLevel = Math.min(bestLevel, reference.level());
    standing =
        new Standing(
            state,
            reference.level(),
            reference.to() - reference.from(),
            found.limit(),
            found.noise(),
            nights.loss(judgedRuns, 0.5),
            judgedRuns,
            runs.get(began),
            runs.get(began - 1));
    if (state == State.FAILED) {
      open(Math.min(began, runs.size() - judgedRuns), runs.size() - 1);
    }
  }

  /** Keeps the first run as the reference, although the next ones are slower. */
  public void trustFirstRun() {
    restarts.add(0);
  }

  /** Fails the latest run by other evidence, which compared it with the first or accepted run. */
  public void failAgainstFirstRun() {
    int first = restarts.isEmpty() ? 0 : restarts.last();
    int last = runs.size() - 1;
    if (open == null && last > first) {
      restarts.add(first);
      reference = new Nights.Reference(first, first + 1, costs[first]);
      standing =
          new Standing(
              State.FAILED,
              costs[first],
              1,
              margin,
              new NightlyNoise(0, 0, 0),
              costs[last] - costs[first],
              1,
              runs.get(last),
              runs.get(last - 1));
      open(last, last);
    }
  }

  /**
   * Makes the latest run the new reference.
   *
   * @param alone whether similar runs just before it stay out of that reference
   */
  public void accept(boolean alone) {
    if (open != null) {
      close(firstFailed, runs.size() - 1);
    }
    int last = runs.size() - 1;
    bestLevel = Double.POSITIVE_INFINITY;
    restarts.add(alone ? last : Nights.beginning(costsFrom(0), last, margin));
    if (standing != null) {
      standing =
          new Standing(
              State.ACCEPTED,
              costs[last],
              standing.referenceRuns(),
              standing.limit(),
              standing.noise(),
              0,
              1,
              standing.firstBad(),
              standing.lastGood());
    }
  }

  /** Returns what the gate says of the latest run; empty if there are too few. */
  public Optional<Standing> standing() {
    return Optional.ofNullable(standing)
        .map(it -> it.against(Math.min(bestLevel, it.level()), margin));
  }

  /** Returns the runs of the reference by which the latest run was judged. */
  public List<Integer> referenceRuns() {
    return List.copyOf(runs.subList(reference.from(), reference.to()));
  }

  /** Returns the first run of that reference if an improvement has set it; otherwise empty. */
  public OptionalInt improvedSince() {
    return standing != null && reference.from() > (restarts.isEmpty() ? 0 : restarts.last())
        ? OptionalInt.of(runs.get(reference.from()))
        : OptionalInt.empty();
  }

  private void open(int bad, int failed) {
    firstBad = Math.max(bad, reference.to());
    double usual = nights == null ? 0 : nights.usualLoss(runs.size() - firstBad);
    double best =
        Arrays.stream(costs, Math.max(reference.from(), firstBad - NightlyNoise.MAX_RUNS), firstBad)
            .min()
            .orElseThrow();
    open =
        new OpenRegression(standing, costsFrom(firstBad), margin, usual, standing.level() - best);
    firstFailed = failed;
  }

  /** Ends the regression, and forgets the runs between these indices. */
  private void close(int from, int end) {
    System.arraycopy(costs, end, costs, from, runs.size() - end);
    runs.subList(from, end).clear();
    open = null;
  }

  private double[] costsFrom(int index) {
    return Arrays.copyOfRange(costs, index, runs.size());
  }
}

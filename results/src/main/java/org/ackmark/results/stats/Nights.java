package org.ackmark.results.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Quartiles;

/**
 * The runs of one benchmark, and the level that the last one must keep. A <i>cost</i> is the
 * logarithm of a time, or that of a rate with the opposite sign, so higher is worse. Immutable.
 *
 * <p>The level is that of the first runs, the <i>reference</i>. Only an acceptance or a lasting
 * improvement begins a new one, so a slow drift adds up.
 */
public final class Nights {
  /** So many runs in a row are a level, even if they lie within the noise. */
  public static final int LONG = 10;

  /** So many runs in a row are no outliers. */
  public static final int LASTING = 3;

  private static final int MEDIUM = 5;

  public final double margin;
  public final int size;
  final NightlyNoise noise;
  private final double[] costs;
  private final int accepted;
  private final Reference reference;
  private final int firstBad;

  /** The runs from {@code from} to before {@code to}, and their usual cost. */
  public record Reference(int from, int to, double level) {}

  /**
   * Examines at least four costs, oldest first.
   *
   * @param restarts the indices at which accepted levels begin, ascending, and before the last run
   * @param margin the largest rise of the cost that is irrelevant
   */
  public Nights(double[] costs, List<Integer> restarts, double margin) {
    Checks.values("costs", costs, LASTING + 1);
    this.costs = costs.clone();
    this.size = costs.length;
    this.margin = margin;
    List<Integer> ends = new ArrayList<>();
    Reference begun = new Reference(0, 2, quantile(0, 2, 1)); // the better one may be lucky
    for (int restart : restarts) {
      var _ = followed(begun, restart, ends);
      ends.add(restart);
      begun = reference(restart, restart + 1);
    }
    this.accepted = begun.from;
    this.reference = followed(begun, size - 1, ends);
    double halfway = Math.max(margin, loss(LASTING, 0.5)) / 2;
    int first = size - 1;
    while (first > reference.to && costs[first - 1] - reference.level > halfway) {
      first--;
    }
    this.firstBad = first;
    ends.add(first);
    if (size - first >= LASTING && loss() > halfway) {
      ends.add(size);
    }
    this.noise = NightlyNoise.of(costs, ends);
  }

  /** Returns the reference after the runs before {@code end}, and notes where each level ended. */
  private Reference followed(Reference begun, int end, List<Integer> ends) {
    Reference now = begun;
    for (int run = now.to; run < end; run = Math.max(run + 1, now.to)) {
      int better = costs[run] < now.level - margin ? betterRuns(now, run, end) : 0;
      if (better > 0) {
        ends.add(run);
        now = reference(run, run + better);
      } else if (run == now.to && !isComplete(now) && !beginsLoss(now, run)) {
        now = reference(now.from, run + 1);
      }
    }
    return now;
  }

  /**
   * Returns how many runs show an improvement, or 0. A speed that came and went before needs more.
   */
  private int betterRuns(Reference now, int run, int end) {
    int count = 0;
    while (count < LONG && run + count < end && costs[run + count] < now.level - margin) {
      count++;
    }
    int from = Math.max(now.from, run - 2 * LONG);
    if (count >= LASTING
        && run - from >= MEDIUM
        && quantile(run, run + LASTING, 1) < sorted(from, run)[1] - large()) {
      return LASTING;
    }
    if (count >= MEDIUM && quantile(run, run + MEDIUM, 1) < quantile(from, run, 0.25) - margin) {
      return MEDIUM;
    }
    return count == LONG ? LONG : 0;
  }

  /** Against the very first runs, which may be lucky, runs that scatter must be further off. */
  private boolean beginsLoss(Reference now, int run) {
    if (costs[run] <= now.level + margin) {
      return false;
    }
    double middle = quantile(run, run + LONG, 0.75) - quantile(run, run + LONG, 0.25);
    double scatter =
        now.to - now.from >= MEDIUM
            ? 0
            : Math.min(Math.min(2 * range(run, run + LASTING), 4 * middle), 3 * margin);
    return quantile(run, run + LONG, 0.2) > now.level + margin
        && quantile(run, run + LONG, 0.5) > now.level + scatter;
  }

  /** More runs would absorb a drift that begins early, so only a noisy benchmark gets them. */
  private boolean isComplete(Reference now) {
    return now.to - now.from >= (range(now.from, now.to) < margin / 2 ? MEDIUM : LONG);
  }

  private Reference reference(int from, int to) {
    return new Reference(from, to, Quartiles.midmean(sorted(from, to)));
  }

  public Reference reference() {
    return reference;
  }

  /** Returns the index from which on the runs are nearer to the latest ones than to the level. */
  int firstBad() {
    return firstBad;
  }

  /** Returns where a level begins that is accepted with this run: it alone may have been lucky. */
  public static int beginning(double[] costs, int run, double margin) {
    if (run < LASTING || run >= costs.length) {
      return run;
    }
    double before = Quartiles.midmean(Arrays.copyOfRange(costs, Math.max(0, run - LONG), run - 2));
    int first = run;
    while (run - first + 1 < LASTING
        && Math.abs(costs[first - 1] - costs[run]) < (costs[run] - before) / 2
        && costs[run] - costs[first - 1] < margin) {
      first--;
    }
    return first;
  }

  /** Returns how far each of so many latest runs lies from their usual cost. */
  double[] offsets(int runs) {
    double usual = reference(size - runs, size).level;
    return minus(Arrays.copyOfRange(costs, size - runs, size), usual);
  }

  private static double[] minus(double[] copy, double level) {
    for (int i = 0; i < copy.length; i++) {
      copy[i] -= level;
    }
    return copy;
  }

  /** Returns how far the last run is above the level. */
  public double loss() {
    return costs[size - 1] - reference.level;
  }

  /** Returns a quantile of the losses of so many latest runs. */
  public double loss(int runs, double share) {
    return quantile(size - runs, size, share) - reference.level;
  }

  /** Returns the losses of the latest bad runs, ascending. */
  double[] badLosses() {
    return minus(sorted(Math.max(firstBad, size - LONG), size), reference.level);
  }

  /**
   * Returns the largest loss that was usual before the bad and so many latest runs, such as that of
   * a second speed.
   */
  double usualLoss(int latest) {
    int end = Math.clamp(size - latest, reference.to, firstBad);
    double[] before = sorted(Math.max(reference.from, end - NightlyNoise.MAX_RUNS), end);
    return before[(int) (NightlyNoise.USUAL * before.length)] - reference.level;
  }

  /** Returns the distance from the best to the worst run, shortly before the bad ones. */
  double range() {
    return range(Math.max(accepted, firstBad - LONG - MEDIUM), firstBad);
  }

  double worstOfReference() {
    return quantile(reference.from, reference.to, 1) - reference.level;
  }

  private double range(int from, int to) {
    double[] part = sorted(from, to);
    return part[part.length - 1] - part[0];
  }

  /** Returns the smallest change that is far beyond the margin: a third, if that is 10 %. */
  double large() {
    return margin + 2 * Math.min(margin, Math.log(1.1));
  }

  private double quantile(int from, int to, double share) {
    return Quartiles.quantile(sorted(from, to), share);
  }

  private double[] sorted(int from, int to) {
    double[] part = Arrays.copyOfRange(costs, from, Math.min(to, size));
    Arrays.sort(part);
    return part;
  }
}

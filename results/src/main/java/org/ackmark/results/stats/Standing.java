package org.ackmark.results.stats;

import org.ackmark.results.model.Labelled;

/**
 * What the nightly gate says of one benchmark in one run. Costs are those of {@link Nights}, and
 * runs are indices in the series. Immutable.
 *
 * @param level the cost of the reference
 * @param referenceRuns the number of its runs
 * @param limit how far runs may lie above that level
 * @param loss how far they do: the median of the {@code judgedRuns} latest ones
 * @param firstBad the run with which that loss began
 * @param lastGood the benchmark's run before that one
 */
public record Standing(
    State state,
    double level,
    int referenceRuns,
    double limit,
    NightlyNoise noise,
    double loss,
    int judgedRuns,
    int firstBad,
    int lastGood) {
  public enum State implements Labelled {
    PASSED,
    IMPROVED,
    /** It is no worse than usual, but the noise leaves room for a loss beyond the margin. */
    UNCERTAIN,
    /** It is worse than usual, and the next runs must decide. */
    SUSPECT,
    FAILED,
    /** It has failed before, and this good run may be luck. */
    RECOVERING,
    /** A person has made this run the new reference. */
    ACCEPTED;

    /** Returns whether the benchmark has a regression that is neither fixed nor accepted. */
    public boolean isOpen() {
      return this == FAILED || this == RECOVERING;
    }

    /** Returns whether nothing points to a regression. That alone is no pass. */
    public boolean isUsual() {
      return this == PASSED || this == IMPROVED || this == UNCERTAIN;
    }
  }

  /** Returns the 95 % confidence interval of the loss. */
  public Interval interval() {
    return noise.interval(loss, weight());
  }

  public double pValue() {
    return noise.pValue(loss, weight());
  }

  private double weight() {
    return Math.sqrt(1.0 / referenceRuns + 1.0 / judgedRuns);
  }

  /** Measures it from a better level, and lets it pass only if the margin is then ruled out. */
  Standing against(double best, double margin) {
    double gap = level - best;
    boolean doubtful = state.isUsual() && interval().high() + gap > margin;
    return new Standing(
        doubtful ? State.UNCERTAIN : state,
        best,
        referenceRuns,
        limit + gap,
        noise,
        loss + gap,
        judgedRuns,
        firstBad,
        lastGood);
  }

  Standing then(State next, double itsLimit, double itsLoss) {
    return new Standing(
        next, level, referenceRuns, itsLimit, noise, itsLoss, 1, firstBad, lastGood);
  }
}

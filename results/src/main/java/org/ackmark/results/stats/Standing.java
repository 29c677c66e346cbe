package org.ackmark.results.stats;

import org.ackmark.results.Labelled;

/**
 * What the nightly gate says of one benchmark in one run. Costs are those of {@link Nights}, and
 * runs are indices in the series. Immutable.
 *
 * @param level the cost of the reference
 * @param limit how far runs may lie above that level
 * @param loss how far they do: the median of the {@code judgedRuns} latest ones
 * @param firstBad the run with which that loss began
 * @param lastGood the benchmark's run before that one
 */
public record Standing(
    State state,
    double level,
    double limit,
    NightlyNoise noise,
    double loss,
    int judgedRuns,
    int firstBad,
    int lastGood) {
  public enum State implements Labelled {
    PASSED,
    IMPROVED,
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
  }

  Standing then(State next, double itsLimit, double itsLoss) {
    return new Standing(next, level, itsLimit, noise, itsLoss, 1, firstBad, lastGood);
  }
}

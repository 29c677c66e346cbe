package org.ackmark.bench.load;

import static org.ackmark.bench.load.LoadPlan.roundedRate;

import java.util.OptionalLong;

/**
 * Finds the highest target rate at which a log passes a load test. It bisects until the highest
 * rate that passed and the lowest rate that failed are within 5 % of each other. It then tests the
 * rate that passed a second time. If this second test fails, the rate is lowered in steps of 5 %
 * until the log passes twice at the same rate.
 *
 * <p>The search assumes that, apart from noise, a log that sustains a rate also sustains all lower
 * rates.
 */
final class Search implements Rates {
  private static final double RESOLUTION = 1.05;

  /** The search ends at rates this many times below or above the first guess. */
  private static final long WIDEST = 256;

  private static final int MAX_STEPS_DOWN = 6;
  private static final int PASSES_NEEDED = 2;

  /** Half of this rate is the lowest at which the longest window has a p99. */
  private static final long LOWEST_WITH_P99 = 40;

  private final long firstGuess;
  private final long lowest; // it gives up when this rate fails
  private final long step; // passed only in the short windows of a curve; 0 for none
  private long passed; // highest rate that passed; 0 for none
  private long failed; // lowest rate that failed; 0 for none
  private long rate;
  private int passes; // of the candidate, during confirmation
  private int stepsDown;
  private boolean confirming;
  private boolean ended;

  /** Creates a search that begins at half of the capacity. */
  Search(long capacityPerSecond) {
    this.firstGuess = roundedRate(capacityPerSecond / 2.0);
    this.lowest = Math.max(1, firstGuess / WIDEST);
    this.step = 0;
  }

  /** Creates a search between two steps of a curve; 0 if no step passed, or none failed. */
  Search(long capacityPerSecond, long passed, long failed) {
    this.firstGuess = roundedRate(capacityPerSecond / 2.0);
    this.lowest = Math.max(LOWEST_WITH_P99, firstGuess / WIDEST);
    this.step = passed;
    this.passed = passed;
    this.failed = failed;
    decide();
  }

  @Override
  public OptionalLong next() {
    if (ended) {
      return OptionalLong.empty();
    }
    rate = candidate();
    return OptionalLong.of(rate);
  }

  private long candidate() {
    if (confirming) {
      return rate;
    }
    if (passed == 0 && failed == 0) {
      return firstGuess;
    }
    if (passed == 0) {
      return roundedRate(failed / 2.0);
    }
    return failed == 0
        ? roundedRate(passed * 2.0)
        : roundedRate(Math.sqrt((double) passed * failed));
  }

  @Override
  public void ended(boolean pass) {
    if (confirming) {
      confirmed(pass);
      return;
    }
    if (pass) {
      passed = rate;
    } else {
      failed = rate;
    }
    decide();
  }

  private void decide() {
    ended = passed == 0 && failed <= lowest;
    if (isNarrow()) {
      confirming = true;
      rate = passed;
      passes = passed == step ? 0 : 1;
    }
  }

  /** Returns whether the bracket is narrow enough to confirm its lower end. */
  private boolean isNarrow() {
    if (passed == 0) {
      return false;
    }
    if (failed == 0) {
      return passed >= WIDEST * firstGuess;
    }
    long between = roundedRate(Math.sqrt((double) passed * failed));
    return failed <= passed * RESOLUTION || between <= passed || between >= failed;
  }

  private void confirmed(boolean pass) {
    if (pass) {
      passes++;
      ended = passes == PASSES_NEEDED;
      return;
    }
    passes = 0;
    stepsDown++;
    long lower = roundedRate(rate / RESOLUTION);
    ended = stepsDown > MAX_STEPS_DOWN || lower == rate;
    rate = lower;
  }

  @Override
  public OptionalLong found() {
    return passes == PASSES_NEEDED ? OptionalLong.of(rate) : OptionalLong.empty();
  }
}

package org.ackmark.results.crash;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.ackmark.results.Checks;

/**
 * What was found after all crashes of one kind. Spreads are over the distinct states; one that lost
 * nothing counts as 0. Immutable.
 *
 * @param independentRuns recorded runs that the states come from: states of one run are alike
 * @param statesTried crash states that a log was recovered from
 * @param statesDistinct how many of them differed
 * @param acknowledgedRecords acknowledged before the crash
 * @param statesLosing states in which an acknowledged record was lost
 * @param lostRecords acknowledged records that were lost
 * @param lostBytes their bytes
 * @param lossWindowNs from the oldest lost acknowledgement to the newest; absent where time means
 *     nothing
 * @param lossAgeNs from the oldest lost acknowledgement to the crash; absent where time means
 *     nothing
 * @param holes states with a record missing before one that was there
 * @param phantoms states with a record that had never been written, or had been cut off before
 * @param wrongBytes states with a record of other bytes than were written
 * @param refusedStarts states that recovery refused
 * @param lateStarts those of the refused states whose recovery did not end in time; 0 if absent
 * @param tornTails those of the states with wrong bytes in which all acknowledged records were
 *     right; 0 if absent
 * @param recoveryNs time until the log served again
 * @param runsLostWhole runs of which a state lost about all, so that the amount tells only how long
 *     the run was; absent in older results, and where the test itself decided when the log synced
 */
public record CrashOutcome(
    int independentRuns,
    long statesTried,
    long statesDistinct,
    Spread acknowledgedRecords,
    long statesLosing,
    Spread lostRecords,
    Spread lostBytes,
    Spread lossWindowNs,
    Spread lossAgeNs,
    long holes,
    long phantoms,
    long wrongBytes,
    long refusedStarts,
    Long lateStarts,
    Long tornTails,
    Spread recoveryNs,
    Integer runsLostWhole) {
  /** With no event in n independent trials its probability is below 3/n, with 95 % confidence. */
  private static final double RULE_OF_THREE = 3;

  /** A loss is called none only after so many runs. */
  public static final int MIN_RUNS = 2;

  /** A loss is called none only after so many distinct states. */
  public static final int MIN_STATES = 30;

  /** From so many runs on that bound says something: fewer than 1 in 10. */
  private static final int RUNS_FOR_A_BOUND = 30;

  public CrashOutcome {
    Checks.atLeast(1, "independentRuns", independentRuns);
    Checks.atLeast(1, "statesDistinct", statesDistinct);
    Checks.atLeast(statesDistinct, "statesTried", statesTried);
    Checks.present("acknowledgedRecords", acknowledgedRecords);
    Checks.atLeast(0, "statesLosing", statesLosing);
    Checks.present("lostRecords", lostRecords);
    Checks.present("lostBytes", lostBytes);
    Checks.atLeast(0, "holes", holes);
    Checks.atLeast(0, "phantoms", phantoms);
    tornTails = tornTails == null ? 0 : tornTails;
    Checks.atLeast(0, "tornTails", tornTails);
    Checks.atLeast(tornTails, "wrongBytes", wrongBytes);
    lateStarts = lateStarts == null ? 0 : lateStarts;
    Checks.atLeast(0, "lateStarts", lateStarts);
    Checks.atLeast(lateStarts, "refusedStarts", refusedStarts);
    Checks.present("recoveryNs", recoveryNs);
    if (runsLostWhole != null) {
      Checks.atLeast(0, "runsLostWhole", runsLostWhole);
    }
    if ((statesLosing == 0) != (lostRecords.max() == 0)) {
      throw new IllegalArgumentException(
          "statesLosing=" + statesLosing + " with lostRecords.max=" + lostRecords.max());
    }
  }

  public boolean lostNothing() {
    return statesLosing == 0;
  }

  /** Whether the largest loss is only the length of a run. */
  public boolean lostAWholeRun() {
    return runsLostWhole != null && runsLostWhole > 0;
  }

  /** Whether no loss in so many runs and distinct states says anything about a log. */
  public static boolean isTelling(int runs, long states) {
    return runs >= MIN_RUNS && states >= MIN_STATES;
  }

  @JsonIgnore
  public boolean isTelling() {
    return isTelling(independentRuns, statesDistinct);
  }

  /** Whether it rests on enough runs for {@link #lossProbabilityBound} to be worth a word. */
  @JsonIgnore
  public boolean isBounding() {
    return lostNothing() && independentRuns >= RUNS_FOR_A_BOUND;
  }

  /** States in which recovery went wrong, which no guarantee allows. */
  public long damaged() {
    return holes + phantoms + wrongBytes + refusedStarts;
  }

  /**
   * What the probability of a run whose crash loses something is below, with 95 % confidence.
   *
   * @throws IllegalStateException if something was lost
   */
  public double lossProbabilityBound() {
    if (!lostNothing()) {
      throw new IllegalStateException("statesLosing=" + statesLosing);
    }
    return Math.min(1, RULE_OF_THREE / independentRuns);
  }
}

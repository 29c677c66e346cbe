package org.ackmark.results.judge.crash;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.ackmark.results.model.Checks;

/**
 * The data loss of one log, aggregated over all tested crashes of one kind. A crash state is one
 * possible content of the disk after a crash. The loss statistics count each distinct crash state
 * once, including the states in which nothing was lost. Immutable.
 *
 * @param independentRuns recorded runs that the states come from; states of one run are correlated
 * @param statesTried crash states that a log was recovered from
 * @param statesDistinct the number of distinct states among those tried
 * @param acknowledgedRecords records acknowledged before the crash
 * @param statesLosing states in which an acknowledged record was lost
 * @param lostRecords acknowledged records that were lost
 * @param lostBytes bytes of the lost records
 * @param lossWindowNs time from the oldest lost acknowledgement to the newest; absent where time is
 *     not meaningful
 * @param lossAgeNs time from the oldest lost acknowledgement to the crash; absent where time is not
 *     meaningful
 * @param holes states in which a record is missing before a recovered one
 * @param phantoms states with a record that was never written, or that log truncation had removed
 *     before the crash
 * @param wrongBytes states with a record whose bytes differ from those written
 * @param refusedStarts states in which recovery failed
 * @param lateStarts states in which recovery timed out, which are included in {@code
 *     refusedStarts}; 0 if absent
 * @param tornTails states with wrong bytes in which all acknowledged records were intact; 0 if
 *     absent
 * @param recoveryNs the time until the log was available again. It does not reflect disk speed,
 *     because recovery reads from the page cache or from an in-memory device
 * @param runsLostWhole the number of runs in which a crash lost nearly all records, so that the
 *     amount lost reflects only the length of the run. Absent in older results, and if the test
 *     rather than the log decided when to sync
 * @param methodVersion version of the method that timed the losses. Absent in older results, which
 *     subtracted a delay from each time span
 * @param coverage what the log did in these runs. Absent for a program, and before schema 1.6
 */
@RecordBuilder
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
    Integer runsLostWhole,
    Integer methodVersion,
    Coverage coverage)
    implements CrashOutcomeBuilder.With {
  /** The version of the method by which {@code crash} and {@code systems} measure losses. */
  public static final int METHOD_VERSION = 5;

  /** With no event in n independent trials its probability is below 3/n, with 95 % confidence. */
  private static final double RULE_OF_THREE = 3;

  /** The minimum number of runs for reporting a loss of "none". */
  public static final int MIN_RUNS = 2;

  /** The minimum number of distinct states for reporting a loss of "none". */
  public static final int MIN_STATES = 30;

  /** From this many runs on, the bound is useful: fewer than 1 run in 10. */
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
    Checks.atLeast(0, "runsLostWhole", runsLostWhole);
    if ((statesLosing == 0) != (lostRecords.max() == 0)) {
      throw new IllegalArgumentException(
          "statesLosing=" + statesLosing + " with lostRecords.max=" + lostRecords.max());
    }
  }

  public boolean lostNothing() {
    return statesLosing == 0;
  }

  /** Returns whether the largest loss only reflects the length of a run. */
  public boolean lostAWholeRun() {
    return runsLostWhole != null && runsLostWhole > 0;
  }

  /**
   * Returns whether this many runs and distinct states are enough to report that nothing is lost.
   */
  public static boolean isConclusive(int runs, long states) {
    return runs >= MIN_RUNS && states >= MIN_STATES;
  }

  @JsonIgnore
  public boolean isConclusive() {
    return isConclusive(independentRuns, statesDistinct);
  }

  /**
   * Returns whether there are enough runs for {@link #lossProbabilityBound} to be worth showing.
   */
  @JsonIgnore
  public boolean isBounding() {
    return lostNothing() && independentRuns >= RUNS_FOR_A_BOUND;
  }

  /** Returns the number of states in which recovery went wrong. No guarantee allows these. */
  public long damaged() {
    return holes + phantoms + wrongBytes + refusedStarts;
  }

  /** Returns the number of states with a loss or a fault. */
  public long failing() {
    return statesLosing + damaged();
  }

  /** Returns the states to show beside {@link #failing}, which also counts repeated states. */
  public long checked() {
    return failing() == 0 ? statesDistinct : statesTried;
  }

  /**
   * Returns the 95 % upper confidence bound on the probability that a run's crash loses data.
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

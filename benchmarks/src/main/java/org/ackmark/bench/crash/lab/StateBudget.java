package org.ackmark.bench.crash.lab;

import java.util.function.BooleanSupplier;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.verdict.Gap;

/**
 * Limits how long one log is crash-tested. Testing stops after a given number of distinct
 * post-crash disk states or after a given time, whichever comes first. On a busy machine, the time
 * may run out before enough states have been tested for a meaningful result. The time is then
 * extended, unless the budget was created by {@link #ofTime}.
 *
 * @param clock how the time is counted
 * @param timeIsUp whether the time of the whole command has run out, which ends any test
 */
public record StateBudget(long states, long timeNs, Clock clock, BooleanSupplier timeIsUp) {
  /** How the time of a simulation is counted. */
  public enum Clock {
    /** By CPU time, so that a busy machine tests about as much as an idle one. */
    CPU,
    /** By elapsed time, for a command that has a time limit of its own. */
    ELAPSED,
    /** By elapsed time, which is not even extended for a verdict. */
    STRICT
  }

  public static final Gap OUT_OF_TIME =
      new Gap("the time ran out before a verdict was reached", "increase --time");
  public static final Gap NO_STATE =
      new Gap(
          "the sample was too small to include this kind of crash", "increase --states or --time");
  public static final Gap INTERRUPTED =
      new Gap("the test was interrupted", "continue it with --resume");

  /**
   * A subject may have too few distinct states. The search ends after this multiple of the time and
   * this many runs, so that a slow machine alone never ends it.
   */
  private static final int MAX_TIMES = 12;

  private static final int MAX_RUNS = 2 * CrashOutcome.MIN_STATES;

  public StateBudget(long states, long timeNs) {
    this(states, timeNs, Clock.CPU, () -> false);
  }

  public StateBudget {
    if (states < 1 || timeNs < 1) {
      throw new IllegalArgumentException("states=" + states + " timeNs=" + timeNs);
    }
  }

  /** Returns a budget of a fixed time, even on a busy machine. */
  public static StateBudget ofTime(long timeNs) {
    return new StateBudget(Long.MAX_VALUE, timeNs, Clock.STRICT, () -> false);
  }

  /** Returns a budget of elapsed time, which is extended only as far as a verdict needs. */
  public static StateBudget ofElapsedTime(long timeNs) {
    return new StateBudget(Long.MAX_VALUE, timeNs, Clock.ELAPSED, () -> false);
  }

  /** Returns a budget of a number of states, without a time limit. */
  public static StateBudget ofStates(long states) {
    return new StateBudget(states, Long.MAX_VALUE);
  }

  /** Returns the same budget with no more states than a verdict needs. */
  public StateBudget forAVerdict() {
    return new StateBudget(Math.min(states, CrashOutcome.MIN_STATES), timeNs, clock, timeIsUp);
  }

  public StateBudget until(BooleanSupplier deadline) {
    return new StateBudget(states, timeNs, clock, deadline);
  }

  public boolean isTimeUp() {
    return timeIsUp.getAsBoolean();
  }

  public boolean allowsAVerdict() {
    return states >= CrashOutcome.MIN_STATES;
  }

  /** Returns whether the budget is spent, for a tally that began at {@code startNs}. */
  public boolean spent(CrashTally tally, long startNs) {
    return spentAfter(tally, System.nanoTime() - startNs);
  }

  public boolean spentAfter(CrashTally tally, long tookNs) {
    boolean futile = tookNs / MAX_TIMES >= timeNs && tally.runsBegun() >= MAX_RUNS;
    return isTimeUp()
        || (tally.distinct() >= states && (!allowsAVerdict() || tally.isTelling()))
        || tookNs >= timeNs && (clock == Clock.STRICT || tally.isTelling() || futile);
  }
}

package org.ackmark.results.judge.crash;

import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;

/**
 * Formats a log's measured and allowed data loss as short labels, such as {@code none} or {@code
 * unbounded}. Pure.
 */
public final class LossLabels {

  /**
   * Shown if a simulated log lost commits within its limit. Its bytes would understate the loss.
   */
  public static final String BOUNDED = "bounded";

  /** Shown if more was lost than allowed. Capitals stand out without colour. */
  public static final String BROKEN = "BROKEN";

  /** Shown if the log has known flaws, and no other has shown. */
  public static final String FLAWED = "flawed";

  /** Shown if nothing was lost in as many crashes as {@link CrashOutcome#isConclusive} requires. */
  public static final String NONE = Terms.NO_LOSS;

  /**
   * Shown if nothing limits the loss, so that its amount only reflects how often the test made the
   * log sync.
   */
  public static final String UNBOUNDED = Terms.UNBOUNDED_LOSS;

  /** Shown if the amount only reflects the length of the run. */
  public static final String ALL_OF_RUN = "all of run";

  /** The long form of {@link #ALL_OF_RUN}, for sentences. */
  public static final String ALL_OF_THE_RUN = "all of the run";

  public static final String ALL_OF_RUN_MEANING =
      "At least 3/4 of a run's commits were lost. No limit was seen, so a longer run may lose"
          + " more.";

  /** Shown if nothing was lost, but in too few crashes to be conclusive. */
  public static final String TOO_FEW = "too few";

  /** Explains why a log that passed its crash test is shown as {@link #UNBOUNDED}. */
  public static final String SYNCS_DROPPED = "this directory drops syncs: run ackmark doctor";

  private LossLabels() {}

  /**
   * Returns the loss of the worst state as a time, or in bytes if there is no time. An amount that
   * depends on the length of the test is not shown, because it would rank logs by chance.
   *
   * @throws IllegalArgumentException if the row has no verdict
   */
  public static String lost(CrashRow row) {
    return switch (row.verdict()) {
      case BROKEN -> row.fails() ? BROKEN : FLAWED;
      case KEPT ->
          row.knownFlaws() != null ? FLAWED : isScaledDown(row) ? BOUNDED : amount(row.outcome());
      case NO_PROMISE -> isUnbounded(row) ? UNBOUNDED : amount(row.outcome());
      case NOT_JUDGED, SKIPPED ->
          throw new IllegalArgumentException("verdict=" + row.verdict() + ": " + row.reason());
    };
  }

  /**
   * Returns the worst loss and the number of states: {@code nothing in 51 crash states}.
   *
   * @throws IllegalArgumentException if the row has no verdict
   */
  public static String found(CrashRow row) {

    long states = row.outcome().statesDistinct();
    return worst(row) + " in " + Quantities.count(states, "crash state");
  }

  private static String worst(CrashRow row) {
    if (row.knownFlaws() != null) {
      return "data to " + row.knownFlawsInWords() + ",";
    }
    if (row.outcome().lostNothing()) {
      return "nothing";
    }
    if (isUnbounded(row)) {
      return "an unbounded amount";
    }
    if (!row.broken() && row.outcome().lostAWholeRun()) {
      return ALL_OF_THE_RUN;
    }
    if (row.broken()) {
      return "more than its guarantee allows";
    }
    return isScaledDown(row) ? "no more than its scaled-down limit" : "up to " + lost(row);
  }

  /** Returns whether the loss was bounded by a smaller limit than the one that the log states. */
  public static boolean isScaledDown(CrashRow row) {
    return row.crashClass() == CrashClass.SIMULATED
        && row.verdict() == CrashVerdict.KEPT
        && !row.outcome().lostNothing();
  }

  /** Returns whether the log lost commits without a limit, in a test that cannot size the loss. */
  public static boolean isUnbounded(CrashRow row) {
    return row.verdict() == CrashVerdict.NO_PROMISE
        && !row.outcome().lostNothing()
        && row.outcome().runsLostWhole() == null;
  }

  /** Formats the worst loss. A single lost record spans no time, so it is given in bytes. */
  private static String amount(CrashOutcome outcome) {
    if (outcome.lostNothing()) {
      return outcome.isConclusive() ? NONE : TOO_FEW;
    }
    if (outcome.lostAWholeRun()) {
      return ALL_OF_RUN;
    }
    boolean timed = outcome.lossWindowNs() != null && outcome.lossWindowNs().max() > 0;
    return timed
        ? timeSpan(outcome.lossWindowNs().max(), outcome.methodVersion() == null)
        : Quantities.size(outcome.lostBytes().max());
  }

  /** Formats the time span of a loss, as a lower bound if an older method understated it. */
  public static String timeSpan(long ns, boolean understated) {
    return (understated ? ">" : "") + Quantities.time(ns);
  }
}

package org.ackmark.results.judge.crash;

/**
 * What can be said of the worst loss in the crash tests of a log or a system. {@link LossLabels}
 * words it. Immutable.
 *
 * @param amount in the unit of its kind; 0 for a kind without one
 */
public record WorstLoss(Kind kind, long amount) {
  /** An amount that depends on the length of a test would rank logs by chance, so it has none. */
  public enum Kind {
    /** Nothing was lost in as many crashes as {@link CrashOutcome#isConclusive} requires. */
    NONE,
    /** Nothing was lost, but in too few crashes. */
    TOO_FEW,
    NANOSECONDS,
    /** An older method understated the time. */
    MORE_NANOSECONDS,
    BYTES,
    COMMITS,
    /** The loss was within a smaller limit than the one that the log states. */
    SCALED_DOWN,
    /** The amount only reflects the length of a run. */
    WHOLE_RUN,
    /** Nothing limits the loss, and the test could not size it. */
    UNBOUNDED,
    /** The log has known flaws, and no other has shown. */
    FLAWED,
    BROKEN,
    /** Only an unacknowledged commit was wrong. */
    TORN,
    TOO_SLOW,
    NO_START,
    DAMAGED
  }

  public WorstLoss(Kind kind) {
    this(kind, 0);
  }

  public static WorstLoss ofTime(long ns, boolean understated) {
    return new WorstLoss(understated ? Kind.MORE_NANOSECONDS : Kind.NANOSECONDS, ns);
  }

  /** Returns the result of tests that lost nothing. */
  public static WorstLoss ofNothing(int runs, long states) {
    return new WorstLoss(CrashOutcome.isConclusive(runs, states) ? Kind.NONE : Kind.TOO_FEW);
  }

  /**
   * Returns the worst loss of a row.
   *
   * @throws IllegalArgumentException if the row has no verdict
   */
  public static WorstLoss of(CrashRow row) {
    if (!row.hasVerdict()) {
      throw new IllegalArgumentException("verdict=" + row.verdict() + ": " + row.reason());
    }
    CrashOutcome outcome = row.outcome();
    if (row.knownFlaws() != null || row.broken()) {
      return new WorstLoss(row.fails() ? Kind.BROKEN : Kind.FLAWED);
    }
    if (outcome.lostNothing()) {
      return ofNothing(outcome.independentRuns(), outcome.statesDistinct());
    }
    if (row.verdict() == CrashVerdict.KEPT && row.crashClass() == CrashClass.SIMULATED) {
      return new WorstLoss(Kind.SCALED_DOWN);
    }
    if (row.verdict() == CrashVerdict.NO_PROMISE && outcome.runsLostWhole() == null) {
      return new WorstLoss(Kind.UNBOUNDED);
    }
    if (outcome.lostAWholeRun()) {
      return new WorstLoss(Kind.WHOLE_RUN);
    }
    // A single lost record spans no time.
    return outcome.lossWindowNs() != null && outcome.lossWindowNs().max() > 0
        ? ofTime(outcome.lossWindowNs().max(), outcome.methodVersion() == null)
        : new WorstLoss(Kind.BYTES, outcome.lostBytes().max());
  }
}

package org.ackmark.bench.crash.lab;

import java.util.EnumSet;
import java.util.Set;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.verdict.Gap;

/**
 * Decides what becomes of the runs of one trial in which a delay decided a verdict. Such a run is
 * discarded and repeated. It stays in the tallies if it also proves a violation, or if it was the
 * last attempt; no row of the trial can pass then. Thread-safe.
 */
public final class DelayedRuns {
  static final int MAX_ATTEMPTS = 8;

  /** Why there is no verdict, and the remedy. */
  public static final Gap GAP =
      new Gap(
          "Ackmark was paused or short of processor time, so it cannot tell whether the loss"
              + " exceeded the allowed time",
          "repeat the test on a quieter machine");

  private final Set<CrashClass> violated = EnumSet.noneOf(CrashClass.class); // guarded by this
  private boolean runIsUndecided; // guarded by this, as is all below
  private boolean runViolates;
  private boolean tallied; // whether an undecided run has stayed in the tallies
  private int attempts; // undecided runs in a row

  /** Notes a state of the current run. */
  public synchronized void add(StateVerdict verdict, CrashedLog log, CrashClass crash) {
    runIsUndecided |= verdict.isUndecided(log, crash);
    if (verdict.breaks(log, crash)) {
      runViolates = true;
      violated.add(crash);
    }
  }

  /** Ends the current run. Returns whether it was removed from the tallies, to be repeated. */
  public synchronized boolean endRun(CrashTally... tallies) {
    attempts = runIsUndecided && !runViolates ? attempts + 1 : 0;
    boolean repeat = attempts > 0 && !hasGivenUp();
    if (repeat) {
      for (CrashTally tally : tallies) {
        tally.discardRun();
      }
    }
    tallied |= runIsUndecided && !repeat;
    runIsUndecided = false;
    runViolates = false;
    return repeat;
  }

  public synchronized boolean hasGivenUp() {
    return attempts >= MAX_ATTEMPTS;
  }

  /** Returns the row, without its verdict if that depends on a delay. */
  public synchronized CrashRow qualify(CrashRow row) {
    boolean open = tallied || runIsUndecided || attempts > 0;
    return open && !(row.knownFlaws() == null && violated.contains(row.crashClass()))
        ? row.notJudged(GAP)
        : row;
  }
}

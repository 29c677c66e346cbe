package org.ackmark.results.judge.answer;

import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.Losses;

/** Finds the crash test on which a recommendation of a log can rest. Pure. */
public final class CrashEvidence {
  /** Earlier methods subtracted the machine's delays from the time that was lost. */
  private static final int FIRST_METHOD_WITH_WHOLE_TIMES = 3;

  private CrashEvidence() {}

  /** Returns whether a test of this kind of crash, or of a worse one, was judged and passed. */
  public static boolean exists(Losses losses, String variant, CrashClass crash) {
    return losses
        .rows(variant)
        .filter(row -> row.judged().passed() && !mayUnderstateTime(row))
        .anyMatch(row -> covers(row, crash));
  }

  /** A simulation includes every kind of crash. A real power loss can hide a lesser loss. */
  private static boolean covers(CrashRow row, CrashClass crash) {
    return row.crashClass() == crash
        || row.crashClass() == CrashClass.SIMULATED
        || (row.crashClass() == CrashClass.POWER && row.outcome().lostNothing());
  }

  private static boolean mayUnderstateTime(CrashRow row) {
    Integer method = row.outcome().methodVersion();
    return (method == null || method < FIRST_METHOD_WITH_WHOLE_TIMES)
        && !row.outcome().lostNothing()
        && row.outcome().lossWindowNs() != null
        && row.log().mayLose(row.crashClass()).nsOrNull() != null;
  }
}

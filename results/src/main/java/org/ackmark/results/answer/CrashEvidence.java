package org.ackmark.results.answer;

import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.Losses;

/** Finds the crash test on which a recommendation of a log can rest. Pure. */
public final class CrashEvidence {
  private CrashEvidence() {}

  /** Returns whether a test of this kind of crash, or of a worse one, was judged and passed. */
  public static boolean exists(Losses losses, String variant, CrashClass crash) {
    return losses.results().stream()
        .flatMap(result -> result.rows().stream())
        .filter(row -> row.log().variant().equals(variant))
        .filter(row -> row.judged().passed())
        .anyMatch(row -> covers(row, crash));
  }

  /** A simulation includes every kind of crash. A real power loss can hide a lesser loss. */
  private static boolean covers(CrashRow row, CrashClass crash) {
    return row.crashClass() == crash
        || row.crashClass() == CrashClass.SIMULATED
        || (row.crashClass() == CrashClass.POWER && row.outcome().lostNothing());
  }
}

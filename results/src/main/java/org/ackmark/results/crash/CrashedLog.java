package org.ackmark.results.crash;

import org.ackmark.results.Checks;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Parameters;

/**
 * The log that crashed and what it promises. Immutable.
 *
 * @param variant name of the variant, or of the foreign log
 * @param guarantee what an acknowledged write survives
 * @param knobs the settings that say when it syncs, with the names that they have in observations;
 *     not those that say where bytes lie, such as the size of a segment
 * @param codeVersion changes exactly when the code that keeps the log does
 * @param statedWindowNs where acknowledged writes may be lost: the longest time, from the oldest
 *     such write to the newest; absent if it states none
 * @param statedWindowBytes the same in bytes; absent if it states none
 */
public record CrashedLog(
    String variant,
    Guarantee guarantee,
    Parameters knobs,
    String codeVersion,
    Long statedWindowNs,
    Long statedWindowBytes) {
  public CrashedLog {
    Checks.text("variant", variant);
    Checks.present("guarantee", guarantee);
    Checks.text("codeVersion", codeVersion);
    Checks.atLeast(1, "statedWindowNs", statedWindowNs);
    Checks.atLeast(1, "statedWindowBytes", statedWindowBytes);
    knobs = knobs == null ? Parameters.none() : knobs;
  }

  /** Whether it says how much it may lose where it may lose something. */
  public boolean statesWindow() {
    return statedWindowNs != null || statedWindowBytes != null;
  }

  /** Returns the stated limit on losses in crashes that the guarantee does not cover. */
  public LossBound window() {
    return LossBound.of(statedWindowNs, statedWindowBytes);
  }

  /** Returns the loss that the log allows itself in a kind of crash. */
  public LossBound mayLose(CrashClass crash) {
    return LossBound.promised(guarantee, window(), crash);
  }
}

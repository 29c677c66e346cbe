package org.ackmark.results.judge.crash;

import io.soabase.recordbuilder.core.RecordBuilder;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;

/**
 * Identifies the log in a crash test, with its settings and durability guarantee. Immutable.
 *
 * @param variant name of the variant or of the third-party log
 * @param guarantee what an acknowledged write survives
 * @param knobs the settings that decide when it syncs, named as in observations; layout settings
 *     such as the segment size are excluded
 * @param codeVersion a hash that changes exactly when the log's code changes
 * @param statedWindowNs the stated limit on lost acknowledged writes, as the time from the oldest
 *     to the newest; absent if none is stated
 * @param statedWindowBytes the stated limit in bytes; absent if none is stated
 * @param command true for a command that is judged by a check; otherwise absent
 */
@RecordBuilder
public record CrashedLog(
    String variant,
    Guarantee guarantee,
    Parameters knobs,
    String codeVersion,
    Long statedWindowNs,
    Long statedWindowBytes,
    Boolean command)
    implements CrashedLogBuilder.With {
  /** The knob in which an observation of a third-party log stores its {@link #codeVersion}. */
  public static final String CODE_VERSION = Observation.CODE_VERSION;

  /** A knob of every third-party log, also in runs without {@link #CODE_VERSION}. */
  public static final String RIVAL = Observation.RIVAL;

  /** The knob of a third-party log under Ackmark's store: whether it keeps all its records. */
  public static final String GROWS = "logGrows";

  /** The knob with the loss window that an adapter or a driver declares. Since 1.11. */
  public static final String LOSS_WINDOW = "lossWindowNs";

  /** The setting of an observation that names the commit policy of a built-in log. */
  public static final String POLICY = "policy";

  public CrashedLog {
    Checks.text("variant", variant);
    Checks.present("guarantee", guarantee);
    Checks.text("codeVersion", codeVersion);
    Checks.atLeast(1, "statedWindowNs", statedWindowNs);
    Checks.atLeast(1, "statedWindowBytes", statedWindowBytes);
    knobs = knobs == null ? Parameters.none() : knobs;
  }

  /** Returns whether it has a check in place of records and a recovery. */
  public boolean hasCheck() {
    return command != null && command;
  }

  /** Returns the stated limit on losses in crashes that the guarantee does not cover. */
  public LossBound window() {
    return LossBound.of(statedWindowNs, statedWindowBytes);
  }

  /** Returns the loss that the log's guarantee allows in a kind of crash. */
  public LossBound mayLose(CrashClass crash) {
    return LossBound.promised(guarantee, window(), crash);
  }
}

package org.ackmark.results.table;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Quantities;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashOutcome;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.CrashVerdict;
import org.ackmark.results.crash.CrashedLog;

/** What a log lost and what it may lose, in a word or two. Pure. */
public final class LossWords {
  public static final String MEANING =
      "What a loss of power took in the worst case tried, from the oldest lost commit to the"
          + " newest. >: nothing limits it. all: it has no files, so it was not tested.";

  public static final String SIMULATED_MEANING =
      "Power cuts on a model of a disk that may drop, tear and reorder whatever was not synced. The"
          + " logs are scaled down and time is not simulated, so the amounts are not those of this"
          + " disk. bounded: it lost commits, but kept its scaled-down limit of bytes; its limit of"
          + " time was not tested.";

  /** Where a simulated log lost commits within its limit. Its bytes would understate the loss. */
  public static final String BOUNDED = "bounded";

  /** Where more was lost than was promised: it stands out without colour too. */
  public static final String BROKEN = "BROKEN";

  public static final String NONE = "none";

  /** Where nothing was lost in too few crashes to say so. */
  public static final String TOO_FEW = "too few";

  private LossWords() {}

  /**
   * What the worst state lost: a time, or bytes where there is none; where nothing limits it, more
   * than that.
   *
   * @throws IllegalArgumentException if the row does not tell it
   */
  public static String lost(CrashRow row) {
    return switch (row.verdict()) {
      case BROKEN -> BROKEN;
      case KEPT -> isScaledDown(row) ? BOUNDED : amount(row.outcome());
      case NO_PROMISE -> (row.outcome().lostNothing() ? "" : ">") + amount(row.outcome());
      case NOT_JUDGED, SKIPPED ->
          throw new IllegalArgumentException("verdict=" + row.verdict() + ": " + row.reason());
    };
  }

  /**
   * What the worst state lost, and of how many: {@code nothing in 51 crash states}.
   *
   * @throws IllegalArgumentException if the row does not tell it
   */
  public static String found(CrashRow row) {
    String simulated = row.crashClass() == CrashClass.SIMULATED ? "simulated " : "";
    long states = row.outcome().statesDistinct();
    return worst(row) + " in " + Quantities.count(states, simulated + "crash state");
  }

  private static String worst(CrashRow row) {
    if (row.outcome().lostNothing()) {
      return "nothing";
    }
    return isScaledDown(row)
        ? "up to " + amount(row.outcome()) + " (scaled down)"
        : "up to " + lost(row);
  }

  /** Returns whether the loss was bounded by a smaller limit than the one that the log states. */
  static boolean isScaledDown(CrashRow row) {
    return row.crashClass() == CrashClass.SIMULATED
        && row.verdict() == CrashVerdict.KEPT
        && !row.outcome().lostNothing();
  }

  /** One lost record has no beginning and end that lie apart. */
  private static String amount(CrashOutcome outcome) {
    if (outcome.lostNothing()) {
      return outcome.isTelling() ? NONE : TOO_FEW;
    }
    boolean timed = outcome.lossWindowNs() != null && outcome.lossWindowNs().max() > 0;
    return timed
        ? Quantities.time(outcome.lossWindowNs().max())
        : Quantities.size(outcome.lostBytes().max());
  }

  /** What it may lose when the power fails. */
  public static String allowed(CrashedLog log) {
    if (log.guarantee() == Guarantee.POWER_LOSS) {
      return "nothing";
    }
    List<String> bounds = new ArrayList<>();
    if (log.statedWindowNs() != null) {
      bounds.add(Quantities.exactTime(log.statedWindowNs()));
    }
    if (log.statedWindowBytes() != null) {
      bounds.add(Quantities.size(log.statedWindowBytes()));
    }
    return bounds.isEmpty() ? "anything" : String.join(", ", bounds);
  }
}

package org.ackmark.results.tradeoff;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Comparator;
import org.ackmark.results.Labelled;
import org.ackmark.results.Quantities;
import org.ackmark.results.crash.Coverage;
import org.ackmark.results.crash.LossLabels;
import org.ackmark.results.text.Phrases;

/**
 * The acknowledged writes that one log loses in one kind of failure. Immutable.
 *
 * @param extent the most that it can lose by its design
 * @param maxNs the time from the oldest lost write to the newest; null unless that is bounded
 * @param maxCommits the number of lost writes; null unless that is bounded
 * @param check whether a test of this very log and quorum confirms the extent
 * @param crashes how many crashes that test tried
 * @param caveat a clause that qualifies the extent; null if there is none
 * @param coverage what the log did in the test that confirms it; null if that is unknown
 */
@RecordBuilder
public record RowLoss(
    Extent extent,
    Long maxNs,
    Long maxCommits,
    Check check,
    long crashes,
    String caveat,
    Coverage coverage)
    implements RowLossBuilder.With {
  /** The safest first. */
  public static final Comparator<RowLoss> ORDER =
      Comparator.comparing(RowLoss::extent)
          .thenComparing(RowLoss::maxNs, Comparator.nullsLast(Comparator.naturalOrder()))
          .thenComparing(RowLoss::maxCommits, Comparator.nullsLast(Comparator.naturalOrder()));

  /** How much is lost, the least first. */
  public enum Extent implements Labelled {
    NONE,
    BOUNDED,
    UNBOUNDED,
    ALL
  }

  /** What a test says about the extent, the best first. */
  public enum Check implements Labelled {
    CONFIRMED,
    UNTESTED,
    /** It is broken, but only by flaws that the user has accepted. */
    FLAWED,
    BROKEN
  }

  /** Returns whether the design loses nothing, and no test contradicts that. */
  public boolean nothing() {
    return extent == Extent.NONE && check != Check.BROKEN && check != Check.FLAWED;
  }

  /** Returns whether the loss is confirmed, and limited both in time and in commits. */
  public boolean confirmsBothLimits() {
    return check == Check.CONFIRMED && maxNs != null && maxCommits != null;
  }

  /** Returns the text of its cell, such as {@code none} or {@code 20 ms/4096}. */
  public String label() {
    return switch (check) {
      case BROKEN -> LossLabels.BROKEN;
      case FLAWED -> LossLabels.FLAWED;
      case UNTESTED -> "untested";
      case CONFIRMED ->
          extent == Extent.BOUNDED
              ? Phrases.joined(
                  "/",
                  maxNs == null ? null : Quantities.exactTime(maxNs),
                  maxCommits == null ? null : roundedUp(maxCommits))
              : extent.label();
    };
  }

  private static String roundedUp(long count) {
    return count < 100_000
        ? Long.toString(count)
        : count < 10_000_000
            ? Math.ceilDiv(count, 1_000) + "k"
            : Math.ceilDiv(count, 1_000_000) + "M";
  }
}

package org.ackmark.results.judge.tradeoff;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Comparator;
import java.util.Optional;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.model.Labelled;
import org.ackmark.results.model.Terms;

/**
 * The acknowledged writes that one log loses in one kind of failure. Immutable.
 *
 * @param extent the most that it can lose by its design
 * @param maxNs the time from the oldest lost write to the newest; null unless that is bounded
 * @param maxCommits the number of lost writes; null unless that is bounded
 * @param maxBytes the size of the lost writes; null unless that is bounded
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
    Long maxBytes,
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

  /** Returns whether a test confirms that the loss is limited. */
  public boolean confirmsLimit() {
    return check == Check.CONFIRMED && extent == Extent.BOUNDED;
  }

  /** Returns whether a replica that lags can exceed {@code maxNs}, which its cell then omits. */
  public boolean exceedsTime() {
    return LossEvidence.TIME_OF_EACH.equals(caveat) && maxBytes != null;
  }

  /** Returns what qualifies its cell; empty if nothing does. */
  public Optional<String> footnote() {
    return Optional.ofNullable(caveat).filter(_ -> !exceedsTime());
  }

  /** Returns the text of its cell, such as {@code none} or {@code 20 ms/4 MiB}. */
  public String label() {
    return switch (check) {
      case BROKEN -> LossLabels.BROKEN;
      case FLAWED -> LossLabels.FLAWED;
      case UNTESTED -> "untested";
      case CONFIRMED ->
          switch (extent) {
            case NONE -> Terms.NO_LOSS;
            case BOUNDED -> LossBound.of(null, exceedsTime() ? null : maxNs, maxBytes).cell();
            case UNBOUNDED -> Terms.UNBOUNDED_LOSS;
            case ALL -> Terms.TOTAL_LOSS;
          };
    };
  }
}

package org.ackmark.results.judge.answer;

import java.util.List;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.stats.RatioFamily;

/** One of Ackmark's rows against another under the same load. Both have a rate. Immutable. */
record Rivalry(Tradeoff own, Tradeoff other) {
  /** Returns whether Ackmark's row promises no less, and both were checked alike. */
  boolean isFair() {
    return own.unchecked() == other.unchecked()
        && own.point().guarantee().compareTo(other.point().guarantee()) >= 0;
  }

  PairedRatio ratio() {
    return own.nearestRatioTo(other);
  }

  static List<PairedRatio> ratios(List<Rivalry> all) {
    return all.stream().map(Rivalry::ratio).toList();
  }

  /** Returns whether the two differ. An unreliable rival is shown, but never called slower. */
  boolean isClearIn(RatioFamily family) {
    return other.hasReliableRate() && family.differs(ratio());
  }
}

package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.ackmark.bench.load.LoadPlan;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.stats.RatioFamily;

/**
 * Finds the highest commit rate at which the best log configuration meets the latency objective.
 * {@code ackmark tune} uses this class when {@code --rate} is omitted. While time remains, it
 * raises the rate after a test that meets the objective, and lowers the rate after any other test.
 * Not thread-safe; single use.
 */
final class HighestRate {
  private static final double UP = 1.2;
  private static final double FAR_UP = 1.6;

  /** A setting that uses less than this share of a bound is far from its highest rate. */
  private static final double LITTLE = 0.25;

  private static final double DOWN = 0.7;

  private static final int MAX_STEPS = 8;

  private final List<VerifiedSetting> tried;
  private VerifiedSetting found;
  private long met; // 0 for none
  private long unmet; // lowest rate that is not verified to meet the bounds; 0 for none

  private int steps;

  /** Creates a search that begins with the best of the finalists. */
  HighestRate(VerifiedSetting first, List<VerifiedSetting> finalists) {
    tried = new ArrayList<>(finalists);
    found = first;
    note(first);
  }

  /** Verifies a setting at its rate. Blocks until it is done. */
  interface Verifier {
    VerifiedSetting verify(Finalist finalist) throws IOException, InterruptedException;
  }

  /** Verifies one more rate. Returns false if no rate is left to try. */
  boolean step(Verifier verifier) throws IOException, InterruptedException {
    if (found.brokenPromise() != null
        || found.failure().isPresent()
        || !found.sharedStalls().isEmpty()
        || isNarrow()
        || steps++ == MAX_STEPS) {
      return false;
    }
    VerifiedSetting next = verifier.verify(new Finalist(found.candidate(), rate()));
    note(next);
    tried.add(next);
    VerifiedSetting better = next.outcome().compareTo(found.outcome()) <= 0 ? next : found;
    found = SharedStalls.addedTo(better, tried);
    return true;
  }

  private void note(VerifiedSetting verified) {
    long rate = verified.finalist().ratePerSecond();
    if (verified.outcome() == Outcome.MET) {
      met = rate;
    } else {
      unmet = rate;
    }
  }

  private boolean isNarrow() {
    return met == 0 ? unmet <= 1 : unmet != 0 && unmet <= RatioFamily.TOLERANCE * met;
  }

  private long rate() {
    if (met == 0) {
      return LoadPlan.roundedRate(DOWN * unmet);
    }
    return LoadPlan.roundedRate(unmet == 0 ? up() * met : Math.sqrt((double) met * unmet));
  }

  private double up() {
    return found.tightest().filter(term -> found.shareOfLimit(term) < LITTLE).isPresent()
        ? FAR_UP
        : UP;
  }

  /** Returns the setting at the highest rate that it meets, or else its best result. */
  VerifiedSetting found() {
    return found;
  }

  /** Returns the lowest higher rate that was tried and not verified; empty if there is none. */
  OptionalLong unverifiedRate() {
    return found.outcome() != Outcome.MET || unmet == 0
        ? OptionalLong.empty()
        : OptionalLong.of(unmet);
  }
}

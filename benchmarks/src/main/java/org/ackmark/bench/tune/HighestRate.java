package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.OptionalLong;
import org.ackmark.bench.load.Search;
import org.ackmark.results.Objective.Outcome;

/**
 * Without a rate: verifies the best setting at other rates too, higher ones as long as it meets the
 * bounds, lower ones as long as it does not, until the time is up. For one thread, once.
 */
final class HighestRate {
  private static final double UP = 1.2;
  private static final double FAR_UP = 1.6;

  /** A setting that uses less than this share of a bound is far from its highest rate. */
  private static final double LITTLE = 0.25;

  private static final double DOWN = 0.7;

  /** Rates that are nearer to each other are one. */
  private static final double RESOLUTION = 1.08;

  private static final int MAX_STEPS = 8;

  private VerifiedSetting found;
  private long met; // 0 for none
  private long unmet; // the lowest that is not surely within the bounds; 0 for none

  private int steps;

  HighestRate(VerifiedSetting first) {
    found = first;
    note(first);
  }

  /** Verifies a setting at its rate. Blocks until it is done. */
  interface Verifier {
    VerifiedSetting verify(Finalist entrant) throws IOException, InterruptedException;
  }

  /** One more rate; false if there is none worth a try. */
  boolean step(Verifier verifier) throws IOException, InterruptedException {
    if (found.brokenPromise() != null
        || found.failure().isPresent()
        || isNarrow()
        || steps++ == MAX_STEPS) {
      return false;
    }
    VerifiedSetting next = verifier.verify(new Finalist(found.candidate(), rate()));
    note(next);
    found = next.outcome().compareTo(found.outcome()) <= 0 ? next : found;
    return true;
  }

  private void note(VerifiedSetting verified) {
    long rate = verified.entrant().ratePerSecond();
    if (verified.outcome() == Outcome.MET) {
      met = rate;
    } else {
      unmet = rate;
    }
  }

  private boolean isNarrow() {
    return met == 0 ? unmet <= 1 : unmet != 0 && unmet <= RESOLUTION * met;
  }

  private long rate() {
    if (met == 0) {
      return Search.rounded(DOWN * unmet);
    }
    return Search.rounded(unmet == 0 ? up() * met : Math.sqrt((double) met * unmet));
  }

  private double up() {
    return found.tightest().filter(term -> found.shareOfLimit(term) < LITTLE).isPresent()
        ? FAR_UP
        : UP;
  }

  /** The setting at the highest rate that it surely holds, or nearest to that. */
  VerifiedSetting found() {
    return found;
  }

  /** The lowest rate above it that was verified and is not surely held; empty for none. */
  OptionalLong tooMany() {
    return met == 0 || unmet == 0 ? OptionalLong.empty() : OptionalLong.of(unmet);
  }
}

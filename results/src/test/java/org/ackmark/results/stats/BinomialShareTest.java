package org.ackmark.results.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BinomialShareTest {
  private static final double SURE = 0.95;

  /** The expected values come from R's binom.test. */
  @ParameterizedTest
  @CsvSource({"0, 10, 0, 0.3084971", "10, 10, 0.6915029, 1", "7, 20, 0.1539092, 0.5921885"})
  void shouldComputeTheExactInterval(int hits, int trials, double low, double high) {
    Interval interval = new BinomialShare(hits, trials).interval(SURE);
    assertEquals(low, interval.low(), 1e-6);
    assertEquals(high, interval.high(), 1e-6);
  }

  @ParameterizedTest
  @CsvSource({"0.01", "0.3", "0.97"})
  void shouldCoverTheTrueShareAsOftenAsStated(double share) {
    SplittableRandom random = new SplittableRandom(11);
    int held = 0;
    for (int round = 0; round < 1_000; round++) {
      held += drawn(share, 200, random).interval(SURE).contains(share) ? 1 : 0;
    }
    assertTrue(held >= 940, "held=" + held);
  }

  private static BinomialShare drawn(double share, int trials, SplittableRandom random) {
    int hits = (int) random.doubles(trials).filter(drawn -> drawn < share).count();
    return new BinomialShare(hits, trials);
  }

  @Test
  void shouldAgreeWithAnotherSampleOfTheSameShareAndOfNoOther() {
    SplittableRandom random = new SplittableRandom(12);
    int agreed = 0;
    int deceived = 0;
    for (int round = 0; round < 1_000; round++) {
      BinomialShare share = drawn(0.1, 400, random);
      agreed += share.agreesWith(drawn(0.1, 800, random), SURE) ? 1 : 0;
      deceived += share.agreesWith(drawn(0.2, 800, random), SURE) ? 1 : 0;
    }
    assertTrue(agreed >= 940, "agreed=" + agreed);
    assertTrue(deceived <= 20, "deceived=" + deceived);
  }

  @Test
  void shouldRejectImpossibleCounts() {
    assertThrows(IllegalArgumentException.class, () -> new BinomialShare(0, 0));
    assertThrows(IllegalArgumentException.class, () -> new BinomialShare(3, 2));
    assertThrows(IllegalArgumentException.class, () -> new BinomialShare(1, 2).interval(1));
  }
}

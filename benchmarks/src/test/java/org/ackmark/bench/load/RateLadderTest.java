package org.ackmark.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongPredicate;
import org.ackmark.results.judge.tradeoff.RoundRates;
import org.junit.jupiter.api.Test;

class RateLadderTest {
  private static List<Long> climbed(RateLadder ladder, LongPredicate misses) {
    List<Long> rates = new ArrayList<>();
    for (long rate : RoundRates.all().toArray()) {
      if (ladder.includes(0, rate)) {
        rates.add(rate);
        ladder.ended(rate, misses.test(rate));
      }
    }
    return rates;
  }

  @Test
  void shouldTakeFinerStepsNearTheCapacityAndRepeatAllButTheOverload() {
    RateLadder ladder = new RateLadder(9_000, 9_000);
    assertEquals(
        List.of(2_000L, 5_000L, 6_000L, 7_000L, 8_000L, 10_000L),
        climbed(ladder, it -> it > 9_000));
    assertEquals(5, RoundRates.all().filter(it -> ladder.includes(1, it)).count());
  }

  @Test
  void shouldGiveAnyTwoLogsThreeRatesInCommon() {
    SplittableRandom random = new SplittableRandom(5);
    for (int i = 0; i < 500; i++) {
      long slow = Math.round(Math.pow(10, random.nextDouble(1.3, 6)));
      long fast = Math.round(slow * Math.pow(10, random.nextDouble(2)));
      List<Long> common = climbed(new RateLadder(slow, slow), it -> it > slow);
      common.retainAll(climbed(new RateLadder(fast, slow), it -> it > fast));
      assertTrue(common.size() >= 3 && common.getFirst() <= slow / 3, slow + " " + fast + common);
    }
  }

  @Test
  void shouldNotEndAtOneStall() {
    assertEquals(
        10_000, climbed(new RateLadder(9_000, 9_000), it -> it == 5_000 || it > 9_000).getLast());
  }

  @Test
  void shouldFindTheSaturationIfTheCapacityWasMisjudged() {
    assertEquals(35_000, climbed(new RateLadder(9_000, 9_000), it -> it > 30_000).getLast());
    assertEquals(5_000, climbed(new RateLadder(90_000, 90_000), it -> it > 1_500).getLast());
  }
}

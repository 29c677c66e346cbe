package org.ackmark.bench.load;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * Supplies the target rates of a load test from a fixed list, in order. If a rate is listed twice,
 * it counts as sustained only if the log passes both tests at that rate.
 */
final class GivenRates implements Rates {
  /** Closer together where the curve of response times rises. */
  private static final int[] SWEEP_PERCENT = {10, 25, 40, 55, 70, 80, 90, 95, 100, 110};

  static final int SWEEP_LENGTH = SWEEP_PERCENT.length;

  private final Iterator<Long> rates;
  private final int maxMisses; // in a row
  private final Map<Long, Boolean> alwaysPassed = new HashMap<>();
  private int misses;
  private long rate;

  private GivenRates(List<Long> rates, int maxMisses) {
    this.rates = rates.iterator();
    this.maxMisses = maxMisses;
  }

  static GivenRates of(List<Long> rates) {
    return new GivenRates(rates, Integer.MAX_VALUE);
  }

  /**
   * Tries rates from 10 % to 110 % of the capacity, because response times stay flat for long and
   * then rise steeply. Ends early after two rates in a row that did not pass.
   */
  static GivenRates sweep(long capacityPerSecond) {
    return new GivenRates(
        IntStream.of(SWEEP_PERCENT)
            .mapToObj(percent -> LoadPlan.roundedRate(capacityPerSecond * percent / 100.0))
            .toList(),
        2);
  }

  @Override
  public OptionalLong next() {
    if (!rates.hasNext() || misses == maxMisses) {
      return OptionalLong.empty();
    }
    rate = rates.next();
    return OptionalLong.of(rate);
  }

  @Override
  public void ended(boolean passed) {
    misses = passed ? 0 : misses + 1;
    alwaysPassed.merge(rate, passed, Boolean::logicalAnd);
  }

  @Override
  public OptionalLong found() {
    return alwaysPassed.keySet().stream().filter(alwaysPassed::get).mapToLong(it -> it).max();
  }
}

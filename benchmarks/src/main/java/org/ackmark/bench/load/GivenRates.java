package org.ackmark.bench.load;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Supplies the target rates of a load test from a fixed list, in order. If a rate is listed twice,
 * it counts as sustained only if the log passes both tests at that rate.
 */
final class GivenRates implements Rates {
  private final Iterator<Long> rates;
  private final Map<Long, Boolean> alwaysPassed = new HashMap<>();
  private long rate;

  GivenRates(List<Long> rates) {
    this.rates = rates.iterator();
  }

  @Override
  public OptionalLong next() {
    if (!rates.hasNext()) {
      return OptionalLong.empty();
    }
    rate = rates.next();
    return OptionalLong.of(rate);
  }

  @Override
  public void ended(boolean passed) {
    alwaysPassed.merge(rate, passed, Boolean::logicalAnd);
  }

  @Override
  public OptionalLong found() {
    return alwaysPassed.keySet().stream().filter(alwaysPassed::get).mapToLong(it -> it).max();
  }
}

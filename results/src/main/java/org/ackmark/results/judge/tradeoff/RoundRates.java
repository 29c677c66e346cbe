package org.ackmark.results.judge.tradeoff;

import java.util.List;
import java.util.stream.LongStream;

/** The rates at which a curve of latency against throughput is measured. Pure. */
public final class RoundRates {
  private static final List<Long> COARSE = List.of(10L, 20L, 50L);
  private static final List<Long> FINE =
      List.of(10L, 12L, 15L, 18L, 20L, 25L, 30L, 35L, 40L, 50L, 60L, 70L, 80L);

  /** The highest rate that a load accepts. */
  private static final long MAX_PER_SECOND = 100_000_000;

  private RoundRates() {}

  /** Returns all round rates in rising order, about a fifth apart. */
  public static LongStream all() {
    return LongStream.iterate(1, it -> it <= MAX_PER_SECOND, it -> 10 * it)
        .flatMap(power -> FINE.stream().mapToLong(digits -> digits * power / 10))
        .filter(it -> it <= MAX_PER_SECOND)
        .distinct();
  }

  public static boolean contains(long perSecond) {
    return all().anyMatch(it -> it == perSecond);
  }

  /** Returns whether a rate is 1, 2 or 5 times a power of ten. */
  public static boolean isCoarse(long perSecond) {
    long digits = 10 * perSecond;
    while (digits >= 100 && digits % 10 == 0) {
      digits /= 10;
    }
    return COARSE.contains(digits);
  }
}

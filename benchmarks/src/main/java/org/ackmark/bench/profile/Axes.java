package org.ackmark.bench.profile;

import java.math.BigInteger;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Stream;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;

/**
 * Rejects a benchmark profile that would require too many measurements. A profile measures every
 * combination of its parameter values, so even a few short lists could produce enough combinations
 * to exhaust memory. The check therefore runs before the combinations are created. Has no side
 * effects.
 */
final class Axes {
  /** More than a day at one second each. */
  private static final long MAX_OBSERVATIONS = 100_000;

  private Axes() {}

  static BigInteger product(Collection<?>... axes) {
    return Stream.of(axes)
        .map(axis -> BigInteger.valueOf(axis.size()))
        .reduce(BigInteger.ONE, BigInteger::multiply);
  }

  static void require(BigInteger points, int blocks, SourceLocation place) {
    BigInteger observations = points.multiply(BigInteger.valueOf(blocks));
    if (observations.compareTo(BigInteger.valueOf(MAX_OBSERVATIONS)) > 0) {
      throw new UsageException(
          place,
          String.format(
              Locale.ROOT,
              "the profile has %,d parameter combinations and blocks=%d, so it needs %,d"
                  + " measurements; the maximum is %,d, so list fewer parameter values",
              points,
              blocks,
              observations,
              MAX_OBSERVATIONS));
    }
  }
}

package org.ackmark.bench.profile;

import java.math.BigInteger;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Stream;
import org.ackmark.bench.input.Place;
import org.ackmark.bench.input.UsageException;

/**
 * Limits how many observations a profile can ask for, before any are created: a file of a few lines
 * can multiply to more than a machine could hold, let alone measure. Pure.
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

  static void require(BigInteger points, int blocks, Place place) {
    BigInteger observations = points.multiply(BigInteger.valueOf(blocks));
    if (observations.compareTo(BigInteger.valueOf(MAX_OBSERVATIONS)) > 0) {
      throw new UsageException(
          place,
          String.format(
              Locale.ROOT,
              "the lists multiply to %,d points, with blocks=%d to %,d observations; at most %,d"
                  + " can be run: shorten a list",
              points,
              blocks,
              observations,
              MAX_OBSERVATIONS));
    }
  }
}

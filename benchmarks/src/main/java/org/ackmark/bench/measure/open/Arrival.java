package org.ackmark.bench.measure.open;

import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.measure.Shard;

/** The distribution of the inter-arrival times of records in an open-loop load. */
public enum Arrival implements Label {
  /** Exponentially distributed, as from many independent clients. */
  POISSON,
  /** Always equal. */
  CONSTANT;

  private static final double NS_PER_SECOND = 1e9;

  /**
   * Returns the intended send times for a shard's part of this rate, in nanoseconds since the load
   * began. They never decrease, and equal seeds give equal times. Not thread-safe.
   */
  LongSupplier at(long perSecond, long seed, Shard shard) {
    if (perSecond < 1) {
      throw new IllegalArgumentException("perSecond=" + perSecond);
    }
    return switch (this) {
      case POISSON -> new Poisson(shard.count() * NS_PER_SECOND / perSecond, seed);
      case CONSTANT -> new Constant(NS_PER_SECOND / perSecond, shard);
    };
  }

  private static final class Poisson implements LongSupplier {
    private final SplittableRandom random;
    private final double meanGapNs;
    private double atNs;

    Poisson(double meanGapNs, long seed) {
      this.meanGapNs = meanGapNs;
      this.random = new SplittableRandom(seed);
    }

    @Override
    public long getAsLong() {
      atNs -= meanGapNs * Math.log1p(-random.nextDouble());
      return (long) atNs;
    }
  }

  private static final class Constant implements LongSupplier {
    private final double gapNs;
    private final Shard shard;
    private long sent;

    Constant(double gapNs, Shard shard) {
      this.shard = shard;
      this.gapNs = gapNs;
    }

    @Override
    public long getAsLong() {
      return (long)
          (gapNs * (shard.count() * sent++ + shard.index())); // a product, not a sum: no drift
    }
  }
}

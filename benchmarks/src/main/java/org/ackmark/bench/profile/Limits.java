package org.ackmark.bench.profile;

import io.soabase.recordbuilder.core.RecordBuilder;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.subject.LogSpec;

/**
 * The time limits and byte limits for one measurement and for its warm-up. Each phase has its own
 * limits, and ends as soon as one is reached. Written bytes are counted both at the log and at the
 * device, and either count can end the phase. Some logs may write their data twice, so their byte
 * limit at the device is multiplied by {@link org.ackmark.bench.subject.LogFiles#deviceFactor}.
 * Immutable.
 *
 * @param bytes the maximum number of bytes that each replica may write during the measurement
 * @param warmUp how long the log runs before it is measured
 * @param warmUpBytes largest number of bytes that the log may write during the warm-up
 * @param ratisWarmUp how long Apache Ratis runs before it is measured. JIT compilation takes
 *     several times as long for Ratis as for any other log
 * @param sustainNs if positive, stores run as in production, and the advised ones get a sustained
 *     run of this length. Then {@code bytes} limits the log that awaits a snapshot, and ends no
 *     window
 */
@RecordBuilder
public record Limits(
    long timeNs, long bytes, WarmUp warmUp, long warmUpBytes, WarmUp ratisWarmUp, long sustainNs)
    implements LimitsBuilder.With {
  /** The defaults for keys that a profile leaves out. */
  public static final Limits DEFAULT = new Limits(2_000_000_000L, 256L << 20, WarmUp.AUTO);

  private static final int WARM_UP_SHARE = 4;
  private static final int GROWTH_FACTOR = 4;

  /**
   * Creates limits whose warm-up may write as much as the window, or a quarter of that if its
   * length is fixed.
   */
  public Limits(long timeNs, long bytes, WarmUp warmUp) {
    this(timeNs, bytes, warmUp, warmUp.automatic() ? bytes : bytes / WARM_UP_SHARE, warmUp, 0);
  }

  /** Returns how long the log of a point runs before it is measured. */
  public WarmUp warmUpOf(Point point) {
    return point.log().name().equals(LogSpec.RATIS) ? ratisWarmUp : warmUp;
  }

  public boolean hasOwnWarmUpBytes() {
    return warmUpBytes != new Limits(timeNs, bytes, warmUp).warmUpBytes;
  }

  /**
   * Returns whether a point is a store that takes snapshots and cleans its log while it is
   * measured.
   */
  public boolean sustains(Point point) {
    return sustainNs > 0
        && point.benchmark().usesStore()
        && point.benchmark().writesLog()
        && point.log().hasFiles()
        && point.log().replication().filter(on -> on.protocol() != Protocol.LOG).isEmpty();
  }

  /** Returns how much a log that is never cleaned may grow under a sustained store. */
  public long growthBytes() {
    return GROWTH_FACTOR * bytes;
  }
}

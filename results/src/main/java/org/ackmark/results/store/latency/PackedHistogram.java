package org.ackmark.results.store.latency;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/** A {@link LatencyHistogram} compressed to a few kB, so that thousands can be kept. Immutable. */
public final class PackedHistogram {
  private final byte[] bytes;
  private final long clampedCount;

  public PackedHistogram(LatencyHistogram times) {
    ByteBuffer buffer = ByteBuffer.allocate(times.histogram().getNeededByteBufferCapacity());
    int length = times.histogram().encodeIntoCompressedByteBuffer(buffer);
    this.bytes = Arrays.copyOf(buffer.array(), length);
    this.clampedCount = times.clampedCount();
  }

  public void addTo(LatencyHistogram sum) {
    try {
      sum.add(Histogram.decodeFromCompressedByteBuffer(ByteBuffer.wrap(bytes), 0), clampedCount);
    } catch (DataFormatException e) {
      throw new IllegalStateException("a histogram was damaged in memory", e);
    }
  }
}

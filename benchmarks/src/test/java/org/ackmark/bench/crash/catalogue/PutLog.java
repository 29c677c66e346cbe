package org.ackmark.bench.crash.catalogue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignLog;

/**
 * An adapter around a store's {@code put(key, value, sync)}, which commits within {@code append}.
 * The key is taken before any lock, and replay is in the order of keys. So a crash may leave gaps,
 * but only of unacknowledged records.
 */
final class PutLog implements ForeignLog {
  private static final int LARGE_BYTES = 32 << 10;

  private final GrowingSegments segments;
  private final Set<Flaw> flaws;
  private final FailStop failStop = new FailStop();
  private final AtomicLong lastKey;
  private final AtomicBoolean dirty = new AtomicBoolean();

  PutLog(SegmentFolder folder, Set<Flaw> flaws) throws IOException {
    this.flaws = flaws;
    segments = new GrowingSegments(folder, flaws);
    try {
      lastKey = new AtomicLong(SegmentFolder.token(segments.roll(), 0));
    } catch (IOException e) {
      segments.close();
      throw e;
    }
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    long key = lastKey.incrementAndGet();
    segments.write(
        ByteBuffer.allocate(Long.BYTES + record.remaining())
            .putLong(key)
            .put(record.duplicate())
            .flip());
    if (!flaws.contains(Flaw.LARGE_UNSYNCED) || record.remaining() <= LARGE_BYTES) {
      dirty.set(true);
    }
    Thread.yield(); // a store would update its index here, while other puts go on
    if (!flaws.contains(Flaw.DIRTY_FLAG) || dirty.get()) {
      syncIfDirty();
    }
    return key;
  }

  private synchronized void syncIfDirty() throws IOException {
    failStop.check();
    if (dirty.getAndSet(false)) {
      failStop.attempt(segments::sync);
    }
  }

  @Override
  public void await(long token) {
    // append has committed it
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    KeyOrder order = new KeyOrder(Frames.numbered(visitor));
    segments.scan(order);
    order.drain();
  }

  @Override
  public void close() throws IOException {
    segments.close();
  }

  /** Holds back only the records that have overtaken another. */
  private static final class KeyOrder implements Frames.Sink {
    private final Frames.Sink sink;
    private final Map<Long, ByteBuffer> early = new TreeMap<>();
    private long nextKey;

    KeyOrder(Frames.Sink sink) {
      this.sink = sink;
    }

    @Override
    public void accept(ByteBuffer entry) throws IOException {
      long key = entry.getLong();
      long firstKey = SegmentFolder.token((int) (key >> Integer.SIZE), 1);
      if (firstKey > nextKey) { // the log was opened again, so the missing keys never come
        drain();
        nextKey = firstKey;
      }
      if (key != nextKey) {
        early.put(key, ByteBuffer.allocate(entry.remaining()).put(entry).flip());
        return;
      }
      for (ByteBuffer next = entry.slice(); next != null; next = early.remove(++nextKey)) {
        sink.accept(next);
      }
    }

    void drain() throws IOException {
      for (ByteBuffer record : early.values()) {
        sink.accept(record);
      }
      early.clear();
    }
  }
}

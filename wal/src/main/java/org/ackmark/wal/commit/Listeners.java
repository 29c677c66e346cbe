package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Level;

/**
 * A log's pending acknowledgement listeners, with one queue per durability level. Thread-safe,
 * except that calls to {@link #notifyListeners} must be serialised.
 */
final class Listeners {
  private final Progress progress;
  private final ListenerQueue received;
  private final ListenerQueue written;
  private final ListenerQueue synced;

  Listeners(Progress progress) {
    this.progress = progress;
    this.received = new ListenerQueue(() -> progress.lsnAt(Level.RECEIVED));
    this.written = new ListenerQueue(() -> progress.lsnAt(Level.WRITTEN));
    this.synced = new ListenerQueue(() -> progress.lsnAt(Level.SYNCED));
  }

  private ListenerQueue queue(Level level) {
    return switch (level) {
      case RECEIVED -> received;
      case WRITTEN -> written;
      case SYNCED -> synced;
    };
  }

  private List<ListenerQueue> queues() {
    return List.of(received, written, synced);
  }

  /**
   * Returns false when the queues are closed; throws when the record of that epoch was truncated.
   */
  boolean add(long lsn, Epoch epoch, Level level, AckListener listener) throws IOException {
    return queue(level).add(lsn, epoch, listener);
  }

  boolean awaits(Level level) {
    return !queue(level).isEmpty();
  }

  /** The lowest LSN with a listener above the watermark; {@link Long#MAX_VALUE} for none. */
  long lowestAwaited(Level level) {
    return queue(level).lowestAwaited();
  }

  int countSynced() {
    return synced.isEmpty() ? 0 : synced.countReached();
  }

  boolean isReached() {
    return !received.isEmpty() || isReached(written) || isReached(synced);
  }

  private boolean isReached(ListenerQueue queue) {
    return queue.isReached() || !queue.isEmpty() && !progress.isWorking();
  }

  /** See {@link ListenerQueue#tell(IOException)}. */
  void notifyListeners(IOException ended) {
    received.tell(ended);
    written.tell(ended);
    synced.tell(ended);
  }

  void removeAbove(long lsn, ObjLongConsumer<AckListener> removed) {
    queues().forEach(queue -> queue.removeAbove(lsn, removed));
  }

  void close() {
    queues().forEach(ListenerQueue::close);
  }
}

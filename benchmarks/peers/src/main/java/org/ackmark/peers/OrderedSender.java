package org.ackmark.peers;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.ackmark.wal.spi.AckTracker;

/**
 * Passes records to a third-party log in token (sequence number) order, without holding a lock
 * during the call. If another thread is already sending, that thread also sends the caller's
 * record. A lock would block all other writers while the library wakes its background thread. In a
 * measurement with 256 virtual threads, such a lock halved the throughput. Thread-safe.
 *
 * @param <T> a record in the form that the library takes
 */
public final class OrderedSender<T> {
  /** The library's append method. Never called concurrently. */
  @FunctionalInterface
  public interface Library<T> {
    void append(long token, T record) throws Exception;
  }

  private final AckTracker receipts;
  private final Library<T> library;
  private final AtomicReferenceArray<T> unsent = new AtomicReferenceArray<>(AckTracker.MAX_PENDING);
  private final AtomicBoolean sending = new AtomicBoolean();
  private volatile long nextToken; // written by the thread that is sending

  /** Begins with the next token of {@code receipts}, which it fails if the library throws. */
  public OrderedSender(AckTracker receipts, Library<T> library) {
    this.receipts = receipts;
    this.library = library;
    this.nextToken = receipts.lastToken() + 1;
  }

  /** Sends a record, or queues it behind earlier records. Pass each token exactly once. */
  public void send(long token, T record) throws IOException {
    unsent.set(AckTracker.index(token), record);
    while (unsent.get(AckTracker.index(nextToken)) != null && sending.compareAndSet(false, true)) {
      sendReady(); // if it throws, nobody sends again: the log would have a hole
      sending.set(false);
    }
  }

  private void sendReady() throws IOException {
    long token = nextToken;
    try {
      for (T record; (record = unsent.get(AckTracker.index(token))) != null; token++) {
        unsent.setRelease(AckTracker.index(token), null);
        library.append(token, record);
      }
      nextToken = token;
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      IOException failure = new IOException("the log rejected record=" + token + ": " + e, e);
      receipts.fail(failure);
      throw failure;
    }
  }
}

package org.ackmark.peers;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Gives records to a library in the order of their tokens, without a lock around the library. A
 * caller that finds another one sending leaves its record to that one. A lock would be held while
 * the library wakes its thread, which halved the rate of 256 virtual threads. Thread-safe.
 *
 * @param <T> a record in the form that the library takes
 */
public final class OrderedSender<T> {
  /** The call of the library. One thread at a time makes it. */
  @FunctionalInterface
  public interface Library<T> {
    void append(long token, T record) throws Exception;
  }

  private final Receipts receipts;
  private final Library<T> library;
  private final AtomicReferenceArray<T> unsent = new AtomicReferenceArray<>(Receipts.MAX_PENDING);
  private final AtomicBoolean sending = new AtomicBoolean();
  private volatile long nextToken; // written by the thread that is sending

  /** Begins with the next token of {@code receipts}, which it fails if the library throws. */
  public OrderedSender(Receipts receipts, Library<T> library) {
    this.receipts = receipts;
    this.library = library;
    this.nextToken = receipts.lastToken() + 1;
  }

  /** Sends a record now, or has it sent after those before it. Each token must come once. */
  public void send(long token, T record) throws IOException {
    unsent.set(Receipts.index(token), record);
    while (unsent.get(Receipts.index(nextToken)) != null && sending.compareAndSet(false, true)) {
      sendReady(); // if it throws, nobody sends again: the log would have a hole
      sending.set(false);
    }
  }

  private void sendReady() throws IOException {
    long token = nextToken;
    try {
      for (T record; (record = unsent.get(Receipts.index(token))) != null; token++) {
        unsent.setRelease(Receipts.index(token), null);
        library.append(token, record);
      }
      nextToken = token;
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      IOException failure = new IOException("the log refused record=" + token + ": " + e, e);
      receipts.fail(failure);
      throw failure;
    }
  }
}

package org.ackmark.wal.commit;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * Runs the steps that close a log or a store, so that a call of {@link #close} returns normally
 * only after they have succeeded. A second caller, such as a shutdown hook, waits for the first and
 * shares its outcome. Thread-safe.
 *
 * <p>The steps must not wait for a thread that is waiting here. So the owner refuses such a thread
 * before it calls {@link #close}, or waits for that thread afterwards, outside of the steps.
 *
 * <p>The steps are given in advance, so that the first call allocates nothing: the heap may be
 * full.
 */
public final class Closing {
  /** Foreign steps that have waited for another thread so long may be waiting for the caller. */
  private static final long MAX_STANDSTILL_SECONDS = 5;

  /** A thread that has run out of stack can't notify, so those that wait also poll. */
  private static final long POLL_MS = 10;

  private final Closeable steps;
  private final boolean foreign;

  // Not a ReentrantLock, which a thread keeps if its stack overflows while it takes it.
  private volatile Thread closer; // runs the steps; only it writes the next two fields
  private volatile boolean closed;
  private volatile Exception failure;

  private Closing(Closeable steps, boolean foreign) {
    this.steps = steps;
    this.foreign = foreign;
  }

  /**
   * For steps that release everything even if they fail. Their failure is final, because a sync
   * that is repeated proves nothing. Only after an {@link Error}, or after an {@link
   * IllegalStateException} that refuses the calling thread, does the next call run them again.
   */
  public static Closing of(Closeable steps) {
    return new Closing(steps, false);
  }

  /**
   * For the {@code close} of a third-party log. It may wait for any thread, so a second caller
   * gives up when the first has not run for 5 s. It may also keep its files when it fails, so a
   * call that begins after a failure runs it again.
   */
  public static Closing ofForeign(Closeable steps) {
    return new Closing(steps, true);
  }

  /**
   * Runs the steps, or blocks until another thread has run them. An interrupt does not end the
   * wait, and stays set.
   *
   * @throws IOException what the steps throw, or when this call gives up waiting
   * @throws WalFailedException when the steps have failed in another call; each call gets an
   *     exception of its own, because {@code try} can't add an exception to itself as suppressed
   * @throws IllegalStateException when the steps themselves call it
   */
  public void close() throws IOException {
    if (!takeTurn()) {
      return;
    }
    try {
      steps.close();
      closed = true;
    } catch (IllegalStateException refusal) {
      throw refusal;
    } catch (IOException | RuntimeException e) {
      failure = e;
      throw e;
    } finally {
      closer = null;
      synchronized (this) {
        notifyAll();
      }
    }
  }

  /** Returns false if the steps have succeeded already. */
  private synchronized boolean takeTurn() throws IOException {
    if (closer == Thread.currentThread()) {
      throw new IllegalStateException("call=close: this thread is closing the log already");
    }
    if (closer != null) {
      Uninterrupted.run(this::awaitCloser);
    } else if (foreign) {
      failure = null;
    }
    if (failure != null) {
      throw new WalFailedException("another call of close has failed: " + failure, failure);
    }
    if (closed) {
      return false;
    }
    closer = Thread.currentThread();
    return true;
  }

  /** A thread that does I/O counts as running. */
  private synchronized void awaitCloser() throws IOException, InterruptedException {
    long ranNs = System.nanoTime();
    for (Thread other; (other = closer) != null; wait(POLL_MS)) {
      if (!foreign || other.getState() == Thread.State.RUNNABLE) {
        ranNs = System.nanoTime();
      } else if (System.nanoTime() - ranNs > TimeUnit.SECONDS.toNanos(MAX_STANDSTILL_SECONDS)) {
        throw new IOException(
            "the log is not closed yet: thread=%s is closing it, and has waited for %s s, perhaps for this thread"
                .formatted(other.getName(), MAX_STANDSTILL_SECONDS));
      }
    }
  }
}

package org.ackmark.wal.spi;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.io.Uninterrupted;

/**
 * Lets one thread at a time call a {@link GroupedLog.Store}, and closes the store once. Calls hold
 * the store's monitor. Closing does not, because it may wait for a thread that needs the monitor.
 * Thread-safe.
 */
final class StoreGate {
  /** A store whose closing has waited for another thread so long may be waiting for the caller. */
  private static final long MAX_STANDSTILL_NS = TimeUnit.SECONDS.toNanos(5);

  private final GroupedLog.Store store;
  private volatile Thread closer; // set under the store's monitor; null unless it is being closed
  private boolean changeable = true; // guarded by the store
  private volatile boolean closed;

  StoreGate(GroupedLog.Store store) {
    this.store = store;
  }

  void change(LibraryCall call) throws Exception {
    synchronized (store) {
      refuseIf(!changeable);
      callUninterrupted(call);
    }
  }

  /** Only the store knows whether it can still be read when it is closed. */
  void read(LibraryCall call) throws Exception {
    synchronized (store) {
      refuseIf(closer != null);
      callUninterrupted(call);
    }
  }

  private static void refuseIf(boolean refused) throws IOException {
    if (refused) {
      throw new IOException("the log is closed");
    }
  }

  /** See {@link GroupedLog#close}. */
  void close() throws IOException {
    while (!beginClosing()) {
      if (closed || !awaitCloser()) {
        return;
      }
    }
    try {
      LibraryCall.attempt(() -> callUninterrupted(store::close));
      closed = true;
    } finally {
      closer = null;
    }
  }

  private boolean beginClosing() {
    synchronized (store) { // waits for a call in progress
      if (closer != null || closed) {
        return false;
      }
      closer = Thread.currentThread();
      changeable = false;
      return true;
    }
  }

  /** Returns false if the closing thread may be waiting for this one. I/O counts as running. */
  private boolean awaitCloser() {
    long ranNs = System.nanoTime();
    for (Thread other; (other = closer) != null; Uninterrupted.run(() -> Thread.sleep(1))) {
      ranNs = other.getState() == Thread.State.RUNNABLE ? System.nanoTime() : ranNs;
      if (other == Thread.currentThread() || System.nanoTime() - ranNs > MAX_STANDSTILL_NS) {
        return false;
      }
    }
    return true;
  }

  /** One caller's interrupt must not close a channel that all callers need. */
  private static void callUninterrupted(LibraryCall call) throws Exception {
    boolean interrupted = Thread.interrupted();
    try {
      call.run();
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}

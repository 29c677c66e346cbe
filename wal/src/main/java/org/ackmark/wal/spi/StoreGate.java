package org.ackmark.wal.spi;

import java.io.IOException;
import org.ackmark.wal.commit.Closing;

/**
 * Lets one thread at a time call a {@link GroupedLog.Store}, and closes the store once. Calls hold
 * the store's monitor. Closing does not, because it may wait for a thread that needs the monitor.
 * Thread-safe.
 */
final class StoreGate {
  private final GroupedLog.Store store;
  private final Closing closing = Closing.ofForeign(this::closeStore);
  private volatile boolean beingClosed; // set under the store's monitor
  private boolean changeable = true; // guarded by the store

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
      refuseIf(beingClosed);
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
    closing.close();
  }

  private void closeStore() throws IOException {
    synchronized (store) { // waits for a call in progress
      beingClosed = true;
      changeable = false;
    }
    try {
      LibraryCall.attempt(() -> callUninterrupted(store::close));
    } finally {
      beingClosed = false;
    }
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

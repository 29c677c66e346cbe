package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalClosedException;

/**
 * Discards old log records in the background by raising the log's low-water mark (the first LSN to
 * keep). At most one truncation runs at a time. Thread-safe.
 */
final class Cleaner {
  private final Wal log;
  private final Executor background;
  private final Consumer<Exception> failed;
  private final AtomicBoolean inFlight = new AtomicBoolean();

  Cleaner(Wal log, Executor background, Consumer<Exception> failed) {
    this.log = log;
    this.background = background;
    this.failed = failed;
  }

  /** Does nothing if the mark is that high already, or another call is in progress. */
  void forgetBelow(long lsn) {
    if (lsn > log.firstLsn() && inFlight.compareAndSet(false, true)) {
      background.execute(() -> truncateBefore(lsn));
    }
  }

  private void truncateBefore(long lsn) {
    try {
      log.truncateBefore(lsn);
    } catch (WalClosedException e) {
      // the next call tries again
    } catch (IOException | RuntimeException e) {
      failed.accept(e);
    } finally {
      inFlight.set(false);
    }
  }
}

package org.ackmark.wal.store;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;

/**
 * Waits until a log record reaches the durability level configured for the key-value store. The
 * store may require less durability than the log normally provides, for example a write without a
 * sync. In that case, this class also requests a normal commit in the background. Otherwise the log
 * would not sync the record.
 */
record Acknowledgement(Wal log, Level level) {
  /** Ignores the result: if the commit fails, the log has failed, and the next write reports it. */
  private static final AckListener IGNORE_RESULT = (lsn, failure) -> {};

  Acknowledgement {
    if (log.level() == Level.RECEIVED && level != Level.RECEIVED) {
      throw new IllegalArgumentException(
          "level=" + level + ": this log supports only level RECEIVED");
    }
  }

  void await(long lsn) throws IOException, InterruptedException {
    requestCommit(lsn);
    log.await(lsn, level);
  }

  void await(long lsn, AckListener listener) throws IOException {
    requestCommit(lsn);
    log.await(lsn, level, listener);
  }

  /** Brings the acknowledged records up to {@code lsn} to another level, if the log has it. */
  CompletionStage<Level> raise(long lsn, Level wanted) throws IOException {
    if (log.level() == Level.RECEIVED) {
      return CompletableFuture.completedStage(Level.RECEIVED);
    }
    if (wanted.compareTo(level) <= 0 || lsn < log.firstLsn() || lsn <= log.durableLsn()) {
      return CompletableFuture.completedStage(wanted);
    }
    CompletableFuture<Level> reached = new CompletableFuture<>();
    log.await(
        lsn,
        wanted,
        (_, failure) -> {
          if (failure == null) {
            reached.complete(wanted);
          } else {
            reached.completeExceptionally(failure);
          }
        });
    return reached;
  }

  /** An LSN up to which every record is acknowledged; later ones may be, too. */
  long reachedLsn() {
    return level == Level.SYNCED ? log.durableLsn() : log.writtenLsn();
  }

  private void requestCommit(long lsn) throws IOException {
    if (level.compareTo(log.level()) < 0) {
      log.commit(lsn, IGNORE_RESULT);
    }
  }

  /** What an acknowledged record survives, whatever the log does later. */
  Guarantee guarantee() {
    return level == log.level() ? log.guarantee() : level.guarantee();
  }
}

package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.commit.BatchListener;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * Limits how long callers wait for the leader's own disk. Followers can acknowledge records without
 * it, but the leader can't go on for ever without its own copy. Callers then get an error, so that
 * an operator can fail over. Thread-safe.
 */
final class OwnDisk implements AutoCloseable {
  private final LogCluster cluster;
  private final Wal log;
  private final WorkerThread thread;

  OwnDisk(LogCluster cluster, Wal log) {
    this.cluster = cluster;
    this.log = log;
    this.thread = new WorkerThread(cluster.self() + "-own-disk");
  }

  /** Work that blocks on the disk. */
  interface Work {
    void run() throws IOException;
  }

  /**
   * Waits until the local log has written {@code lsn}, or its {@link System#nanoTime} deadline.
   *
   * @throws IllegalArgumentException when the record was truncated
   */
  void awaitWritten(long lsn, long deadlineNs) throws IOException {
    CompletableFuture<Void> written = new CompletableFuture<>();
    BatchListener listener =
        (_, failure) -> {
          var _ = failure == null ? written.complete(null) : written.completeExceptionally(failure);
        };
    log.await(lsn, Level.WRITTEN, listener);
    if (!Futures.awaitUntil(written, deadlineNs)) {
      throw stuck();
    }
    Futures.outcome(written);
  }

  /** Waits until the local log has written {@code lsn}, for as long as it makes progress. */
  void awaitWritten(long lsn) throws IOException {
    run(() -> Uninterrupted.run(() -> log.await(lsn, Level.WRITTEN)));
  }

  /**
   * Runs the work on another thread, and waits until the log has made no progress for the timeout.
   * Work that has begun by then goes on. A simulation has only one thread, so threads that may not
   * wait for others run the work themselves.
   */
  void run(Work work) throws IOException {
    run(work, 1, 0);
  }

  /** Like {@link #run(Work)}, for work that syncs the log, which may take several timeouts. */
  void runSync(Work work) throws IOException {
    runSync(work, 0);
  }

  /** Like {@link #runSync(Work)}, for a caller that has waited so long for the same sync. */
  void runSync(Work work, long waitedNs) throws IOException {
    run(work, cluster.timeoutsPerSync(), waitedNs / cluster.timeoutNs());
  }

  private void run(Work work, int timeouts, long usedTimeouts) throws IOException {
    if (!cluster.workers().mayBlock()) {
      work.run();
      return;
    }
    if (usedTimeouts >= timeouts && hasBacklog()) {
      throw stuck();
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    thread.execute(() -> {
      try {
        if (!done.isCancelled()) {
          work.run();
          done.complete(null);
        }
      } catch (IOException | RuntimeException | Error e) {
        done.completeExceptionally(e);
      }
    });
    long before = progress();
    long stalls = usedTimeouts;
    while (!Futures.awaitUntil(done, System.nanoTime() + cluster.timeoutNs())) {
      stalls = progress() == before ? stalls + 1 : 0;
      if (stalls >= (hasBacklog() ? timeouts : 1) && done.cancel(false)) {
        throw stuck();
      }
      before = progress();
    }
    Futures.outcome(done);
  }

  private boolean hasBacklog() {
    return log.writtenLsn() > log.durableLsn();
  }

  private long progress() {
    return log.writtenLsn() + log.durableLsn();
  }

  private TooFewReplicasException stuck() {
    return new TooFewReplicasException(
        "the leader's own disk did not answer within " + cluster.options().timeout(),
        "%s has synced lsn=%s of %s; start another leader"
            .formatted(cluster.self(), log.durableLsn(), log.appendedLsn()));
  }

  /** Runs the work once the disk has finished what it was given; does not wait. */
  void eventually(Runnable work) {
    thread.execute(work);
  }

  /** Waits for work in progress. */
  @Override
  public void close() {
    thread.close();
  }
}

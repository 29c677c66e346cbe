package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.ackmark.wal.Level;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * The commit policy with one write and one sync per commit, on the caller's thread. Commits run one
 * at a time in arrival order, and each covers records only up to its own LSN. Syncs are not shared,
 * which makes this policy the baseline for group commit.
 */
final class PerCommitSync implements CommitPolicy {
  private static final long SPIN_NS = 50_000;

  /** Much longer than a queue of commits: a caller that polls the log loses its place. */
  private static final long TURN_TIMEOUT_SECONDS = 5;

  private final LogCore core;
  private final Progress progress;
  private final ReentrantLock turn = new ReentrantLock(true);
  private final Committer committer;

  PerCommitSync(LogCore core) {
    this.core = core;
    this.progress = core.progress();
    this.committer =
        new Committer(
            progress, "ackmark-committer", this::hasWork, this::round, this::spinNs, () -> 0);
  }

  /** The next batch is a round trip away, and the threads that bring it need the CPU. */
  private long spinNs() {
    return progress.completions().isBatched() ? 0 : SPIN_NS;
  }

  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    if (level != Level.SYNCED) {
      core.writeTo(lsn);
      progress.announce();
      return;
    }
    takeTurn();
    try {
      commit(lsn);
    } finally {
      turn.unlock();
    }
  }

  /** A thread whose stack overflows in the lock may keep it; the log has failed then. */
  private void takeTurn() throws IOException, InterruptedException {
    do {
      progress.requireWorking();
    } while (!turn.tryLock(TURN_TIMEOUT_SECONDS, TimeUnit.SECONDS));
  }

  private void commit(long lsn) throws IOException {
    if (progress.durableLsn() < lsn) {
      core.writeTo(lsn);
      progress.announceWritten();
      core.sync();
      progress.announce();
    }
  }

  private boolean hasWork() {
    return progress.isWorking() && next() != Long.MAX_VALUE;
  }

  private long next() {
    long synced = progress.completions().lowestAwaited(Level.SYNCED);
    return Math.min(synced, progress.completions().lowestAwaited(Level.WRITTEN));
  }

  private void round() throws IOException {
    Uninterrupted.run(this::takeTurn);
    try {
      long lsn = next();
      if (lsn > progress.appendedLsn()) {
        return; // a blocking caller has committed it meanwhile, or it was cut off
      }
      if (lsn == progress.completions().lowestAwaited(Level.SYNCED)) {
        commit(lsn);
      } else {
        core.writeTo(lsn);
        progress.announce();
      }
    } finally {
      turn.unlock();
    }
  }

  @Override
  public void listenerAdded(Level level) {
    committer.signal();
  }

  @Override
  public void makeRoom() throws IOException {
    core.writeSome();
    progress.announce();
  }

  @Override
  public void writeTo(long lsn) throws IOException {
    core.writeTo(lsn);
  }

  @Override
  public void close() {
    committer.close();
  }
}

package org.ackmark.wal.commit;

import java.io.IOException;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.segment.Recovery;

/**
 * Removes records from either end of a log, one call at a time. Thread-safe.
 *
 * <p>A replay's record visitor may itself truncate the log, which takes this object's lock. To
 * avoid deadlock, no thread holds that lock while waiting for a replay. Removing the newest records
 * first waits for running replays to finish. Removing the oldest records does not wait for replays.
 * Instead, segments still being read are removed when the replays finish.
 */
final class Truncations {
  private final Disk disk;
  private final LogCore core;
  private final Progress progress;
  private final CommitPolicy policy;
  private final Replays replays;

  // written under this
  private volatile long firstLsn;
  private volatile long retiredLsn; // segments wholly below it are retired; at most firstLsn
  private volatile long appendsBeforeCuts; // appends whose LSN a cut took back

  Truncations(
      Disk disk, LogCore core, CommitPolicy policy, Replays replays, Recovery.Recovered recovered) {
    this.disk = disk;
    this.core = core;
    this.progress = core.progress();
    this.policy = policy;
    this.replays = replays;
    this.firstLsn = recovered.lowWaterLsn();
    this.retiredLsn = firstLsn;
    this.appendsBeforeCuts = -recovered.lastLsn();
  }

  long firstLsn() {
    return firstLsn;
  }

  /** The number of appends since the log was opened. */
  long appends() {
    return progress.appendedLsn() + appendsBeforeCuts;
  }

  void truncateBefore(long lsn) throws IOException {
    progress.completions().requireMayWait("truncateBefore");
    synchronized (this) {
      progress.requireOpen();
      if (lsn > progress.durableLsn() + 1) {
        throw new IllegalArgumentException("lsn=" + lsn + " durableLsn=" + progress.durableLsn());
      }
      if (lsn > firstLsn) {
        wholly(() -> raiseMark(lsn));
      }
    }
  }

  private void raiseMark(long lsn) throws IOException {
    core.mark(EntryType.LOW_WATER, lsn);
    core.syncMark();
    firstLsn = lsn; // before the replays are asked: one that begins later is refused below it
    retire();
  }

  private void retire() throws IOException {
    long lsn = Math.min(firstLsn, replays.lowestLsn());
    if (lsn > retiredLsn) {
      core.retireBelow(lsn);
      retiredLsn = lsn;
    }
  }

  /** Retires the segments that were kept only for a replay. */
  void replayEnded() {
    if (retiredLsn < firstLsn) {
      synchronized (this) { // the newest mark must be durable
        try {
          retire();
        } catch (IOException e) {
          // the log has ended, which its next call reports; the replay is complete all the same
        }
      }
    }
  }

  /** Runs between truncations, which replace the writer of the segments. */
  boolean releaseSpares() throws IOException {
    progress.completions().requireMayWait("releaseSpares");
    synchronized (this) {
      progress.requireOpen();
      return core.releaseSpares();
    }
  }

  void truncateAfter(long lsn) throws IOException {
    cut(
        "truncateAfter",
        () -> {
          if (lsn < firstLsn - 1 || lsn > progress.appendedLsn()) {
            throw new IllegalArgumentException(
                "lsn=" + lsn + " firstLsn=" + firstLsn + " appendedLsn=" + progress.appendedLsn());
          }
          wholly(() -> {
            policy.writeTo(lsn);
            paused(lsn, () -> core.cutAfter(disk, lsn, firstLsn));
          });
        });
  }

  void skipTo(long lsn) throws IOException {
    cut(
        "skipTo",
        () -> {
          if (lsn < firstLsn) {
            throw new IllegalArgumentException("lsn=" + lsn + " firstLsn=" + firstLsn);
          }
          wholly(() -> paused(lsn - 1, () -> core.skipTo(disk, lsn)));
          firstLsn = lsn;
          retiredLsn = lsn;
        });
  }

  private void cut(String call, Step cut) throws IOException {
    progress.completions().requireMayWait(call);
    replays.requireOutside(call);
    progress.requireOpen();
    replays.exclusively(() ->
        afterRunning(() -> {
          progress.requireOpen();
          cut.run();
        }));
  }

  private synchronized void paused(long lastLsn, Step cut) throws IOException {
    retire(); // the last replay may not have come to it yet
    policy.pause();
    try {
      appendsBeforeCuts += progress.appendedLsn() - lastLsn;
      cut.run();
    } finally {
      policy.resume();
    }
  }

  /** Runs the step when no truncation runs, and lets none begin until it has ended. */
  synchronized void afterRunning(Step step) throws IOException {
    step.run();
  }

  /** Fails the log if the step is left half done. */
  private void wholly(Step step) throws IOException {
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      progress.fault.thrown = e;
      throw progress.failed(e);
    }
  }
}

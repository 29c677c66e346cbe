package org.ackmark.wal.schedules;

import static org.ackmark.wal.schedules.Ledger.require;

import java.io.IOException;
import java.util.SplittableRandom;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.schedules.Ledger.Entry;

/** The calls that the threads of a scenario make, each with its checks. */
final class Callers {
  /** Mostly small; some fill the buffer, need memory of their own, or a segment of their own. */
  private static final int[] RECORD_BYTES = {
    16, 16, 16, 16, 16, 16, 16, 16, 1000, 3000, 3000, 5000, 13_000
  };

  private final Wal log;
  private final Ledger ledger;
  private final SplittableRandom random;
  private final Threads.Signal signal = new Threads.Signal();
  private int listening; // listeners that were accepted and not called
  private long followedLsn;
  private boolean following;

  boolean mayFail;
  boolean mayClose;

  Callers(Wal log, Ledger ledger, SplittableRandom random) {
    this.log = log;
    this.ledger = ledger;
    this.random = random;
  }

  Level level() {
    return random.nextBoolean()
        ? Level.SYNCED
        : random.nextInt(4) == 0 ? log.level() : Level.WRITTEN;
  }

  Entry append() throws IOException {
    return ledger.append(RECORD_BYTES[random.nextInt(RECORD_BYTES.length)]);
  }

  /** Throws unless the scenario has given a reason for the failure. */
  void excuse(Exception failure) {
    boolean excused =
        failure instanceof WalClosedException && mayClose
            || failure instanceof WalFailedException && mayFail;
    if (!excused) {
      throw new AssertionError("failed without a reason", failure);
    }
  }

  private void excuse(Exception failure, Entry entry) {
    if (!entry.mayBeCut() || failure instanceof WalFailedException) {
      excuse(failure);
    }
  }

  void await(Entry entry, Level level) throws InterruptedException {
    try {
      log.await(entry.lsn, level);
      ledger.acknowledged(entry, level);
    } catch (IOException | IllegalArgumentException e) {
      excuse(e, entry);
    }
  }

  /** Adds a listener that runs {@code then} if the record has reached the level. */
  void listen(Entry entry, Level level, boolean brief, Threads.Work then) {
    boolean[] called = {false};
    AckListener listener =
        (lsn, failure) -> {
          require(!called[0] && lsn == entry.lsn, "called twice, or for another: lsn=" + lsn);
          called[0] = true;
          completed(entry, level, failure, then);
        };
    listening++;
    try {
      log.await(entry.lsn, level, brief ? (AckListener.Brief) listener::completed : listener);
    } catch (IOException | IllegalArgumentException e) {
      require(!called[0], "refused, and called: lsn=" + entry.lsn);
      called[0] = true;
      completed(entry, level, e, then);
    }
  }

  private void completed(Entry entry, Level level, Exception failure, Threads.Work then) {
    try {
      if (failure == null) {
        ledger.acknowledged(entry, level);
        then.run();
      } else {
        excuse(failure, entry);
      }
    } catch (Exception e) {
      excuse(e);
    }
    listening--;
    signal.changed();
  }

  /** Each listener appends and commits the next record. */
  void chain(int length) throws IOException {
    if (length > 0) {
      listen(append(), log.level(), false, () -> chain(length - 1));
    }
  }

  void awaitListeners() {
    signal.await(() -> listening == 0);
  }

  /** Returns whether the mark was raised; a cut may have lowered the durable LSN meanwhile. */
  boolean clean(long lsn, boolean mayBeCut) throws IOException {
    ledger.cleaning(lsn);
    try {
      log.truncateBefore(lsn);
    } catch (IllegalArgumentException e) {
      require(mayBeCut, "refused: " + e);
      return false;
    }
    require(log.firstLsn() >= lsn, "the low-water mark is below lsn=" + lsn);
    return true;
  }

  void replay(boolean cleans, boolean mayBeCut) throws IOException {
    long fromLsn = log.firstLsn();
    long writtenLsn = log.writtenLsn();
    long[] next = {fromLsn};
    try {
      log.replay(
          fromLsn,
          (lsn, record) -> {
            require(lsn == next[0]++, "a gap before lsn=" + lsn);
            ledger.read(lsn, record);
            if (cleans && lsn == fromLsn) {
              clean(log.durableLsn() + 1, false);
            }
          });
      require(next[0] > writtenLsn || mayBeCut, "the replay ended before lsn=" + next[0]);
    } catch (IllegalArgumentException e) {
      require(log.firstLsn() > fromLsn, "refused: " + e);
    }
  }

  /** Follows the log from its start until it ends, or the follower's place is removed. */
  Thread startFollower(Level level, WatchedDisk disk) {
    following = true;
    return Threads.start(
        "follower",
        () -> {
          try {
            long lastLsn =
                log.follow(
                    1,
                    level,
                    (lsn, record) -> {
                      require(lsn == followedLsn + 1, "a gap before lsn=" + lsn);
                      require(disk.has(ledger.read(lsn, record).number, level), "too early");
                      followedLsn = lsn;
                      signal.changed();
                    });
            require(mayClose && lastLsn == followedLsn, "it ended at lsn=" + lastLsn);
          } catch (IOException | IllegalArgumentException e) {
            if (!ledger.hasRemoved(followedLsn)) {
              excuse(e);
            }
          }
          following = false;
          signal.changed();
        });
  }

  void awaitFollower(long lsn) {
    signal.await(() -> !following || followedLsn >= lsn);
  }
}

package org.ackmark.wal.schedules;

import static org.ackmark.wal.schedules.Ledger.require;

import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.schedules.Ledger.Entry;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * One thread commits for a few writers, each time that a listener hands one back. All wait for the
 * log's own level, so the completion thread comes to write and sync for them. The buffer is large
 * enough to begin again when it is empty.
 */
final class EventLoopScenario implements Scenario {
  private static final int COMMITS = 50;
  private static final int MAX_WRITERS = 4;

  private final SplittableRandom random;
  private final WalOptions options;
  private final Threads.Signal signal = new Threads.Signal();
  private Wal log;
  private Callers callers;
  private int idleWriters;
  private long toldLsn;
  private boolean blocking;
  private long releasingLsn = Long.MAX_VALUE;

  EventLoopScenario(SplittableRandom random) {
    this.random = random;
    this.options = LogScenario.options(random).withBufferBytes(128 << 10);
    this.idleWriters = 1 + random.nextInt(MAX_WRITERS);
  }

  @Override
  public void run() throws Exception {
    SimDisk sim = new SimDisk("sim");
    WatchedDisk disk = new WatchedDisk(sim);
    log = Wal.open(disk, options);
    Ledger ledger = new Ledger(log, options, disk);
    callers = new Callers(log, ledger, random);
    int blockedAt = COMMITS / 2 + random.nextInt(COMMITS); // in half of the schedules never
    for (int i = 0; i < COMMITS; i++) {
      signal.await(() -> idleWriters > 0);
      idleWriters--;
      Entry entry = callers.append();
      callers.listen(entry, log.level(), false, () -> handBack(entry));
      if (i == blockedAt) {
        commitWhileAListenerBlocks();
      }
    }
    if (random.nextBoolean()) {
      callers.awaitListeners();
    }
    log.close();
    callers.awaitListeners();
    disk.requireUnused();
    try (Wal again = Wal.open(sim.crashLosingAll(CrashClass.POWER), options)) {
      ledger.requireKept(again, Level.RECEIVED);
    }
  }

  private void handBack(Entry entry) {
    require(entry.lsn > toldLsn, "told after lsn=" + toldLsn + ": lsn=" + entry.lsn);
    toldLsn = entry.lsn;
    idleWriters++;
    signal.changed();
  }

  /** The listener returns only when another thread has brought a later record to its level. */
  private void commitWhileAListenerBlocks() throws IOException {
    callers.listen(callers.append(), log.level(), false, this::block);
    signal.await(() -> blocking);
    Entry later = callers.append();
    callers.listen(later, log.level(), false, () -> {});
    releasingLsn = later.lsn;
  }

  private void block() {
    blocking = true;
    signal.changed();
    while ((log.level() == Level.SYNCED ? log.durableLsn() : log.writtenLsn()) < releasingLsn) {
      LockSupport.parkNanos(1_000_000);
    }
  }

  @Override
  public String toString() {
    return "event loop on " + options.variant().label() + ", told up to lsn=" + toldLsn;
  }
}

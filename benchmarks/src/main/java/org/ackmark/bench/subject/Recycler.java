package org.ackmark.bench.subject;

import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.process.HelperThread;
import org.ackmark.wal.Wal;

/**
 * Advances the low-water mark of a log under load, so that its segments are recycled. Does so once
 * for every two filled segments, because each mark costs the log a sync.
 */
public final class Recycler implements AutoCloseable {
  private static final long POLL_INTERVAL_NS = 50_000_000; // each poll allocates counters
  private static final int SEGMENTS_PER_MARK = 2;

  private final Wal log;
  private final HelperThread thread;

  public Recycler(Wal log) {
    this.log = log;
    this.thread = new HelperThread("ackmark-recycler", this::work).start();
  }

  private void work(HelperThread self) {
    long marked = 0;
    boolean working = true;
    while (working && !self.stopped()) {
      LockSupport.parkNanos(POLL_INTERVAL_NS);
      long filled = log.counters().rolls();
      if (filled - marked >= SEGMENTS_PER_MARK && log.durableLsn() >= log.firstLsn()) {
        marked = filled;
        working = advance();
      }
    }
  }

  private boolean advance() {
    try {
      log.truncateBefore(log.durableLsn());
      return true;
    } catch (IOException e) {
      return false; // the log has failed, and its writers report that
    }
  }

  @Override
  public void close() {
    thread.stop();
  }
}

package org.ackmark.wal.errors;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;

/** Commits records, and notes what the log has promised. Thread-safe. */
final class Promises {
  private final Wal log;
  private final AtomicInteger numbers = new AtomicInteger();
  private final Map<Long, Integer> acknowledged = new ConcurrentSkipListMap<>();
  private final Queue<IOException> failures = new ConcurrentLinkedQueue<>();

  Promises(Wal log) {
    this.log = log;
  }

  private long append(int number, int bytes) throws IOException {
    return log.append(ByteBuffer.allocate(bytes).putInt(0, number));
  }

  void commit(int bytes, Level level) throws IOException, InterruptedException {
    int number = numbers.incrementAndGet();
    long lsn = append(number, bytes);
    log.await(lsn, level);
    acknowledged.put(lsn, number);
  }

  /** Commits with a listener, and waits for it: one that was accepted must be called. */
  void listen(int bytes) throws IOException {
    int number = numbers.incrementAndGet();
    Semaphore called = new Semaphore(0);
    log.commit(
        append(number, bytes),
        (lsn, failure) -> {
          if (failure == null) {
            acknowledged.put(lsn, number);
          } else {
            failures.add(failure);
          }
          called.release();
        });
    called.acquireUninterruptibly();
  }

  /** Checks the next opening; the process has not crashed. */
  void requireKept(Wal again) throws IOException {
    failures.forEach(ShortOfMemory::requireCausedByError);
    Map<Long, Integer> missing = new TreeMap<>(acknowledged);
    missing.keySet().removeIf(lsn -> lsn < again.firstLsn());
    again.replay(again.firstLsn(), (lsn, record) -> missing.remove(lsn, record.getInt()));
    if (!missing.isEmpty()) {
      throw new AssertionError("acknowledged and lost: lsns=" + missing.keySet());
    }
  }
}

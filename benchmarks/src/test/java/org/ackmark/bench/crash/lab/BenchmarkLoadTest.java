package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.bench.run.PlainFileProvider;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.ForeignWal;
import org.ackmark.wal.thread.Uninterrupted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BenchmarkLoadTest {
  private static final RecordScript SCRIPT = RecordScript.ofNumbered(7, 64, 64);

  /** Calls each listener at once. Its first appends wait for each other. */
  private static class ListLog implements ForeignLog {
    final Queue<ByteBuffer> records = new ConcurrentLinkedQueue<>();
    final AtomicLong listeners = new AtomicLong();
    private final CountDownLatch together;

    ListLog(int overlapping) {
      together = new CountDownLatch(overlapping);
    }

    @Override
    public long append(ByteBuffer record) throws IOException {
      together.countDown();
      Uninterrupted.run(together::await);
      records.add(record);
      return 1;
    }

    @Override
    public void await(long token) {}

    @Override
    public boolean await(long token, AckListener listener) {
      listeners.incrementAndGet();
      listener.completed(token, null);
      return true;
    }

    @Override
    public void replay(RecordVisitor visitor) throws IOException {
      long lsn = 0;
      for (ByteBuffer record : records) {
        visitor.visit(++lsn, record);
      }
    }

    @Override
    public void close() {}

    Wal open() {
      return new ForeignWal(new PlainFileProvider(), this);
    }
  }

  private static Coverage drive(ListLog log, ThreadKind threads, long records) throws Exception {
    CoverageCounter counter = new CoverageCounter();
    try (Wal wal = log.open()) {
      new BenchmarkLoad(
              wal,
              SCRIPT,
              new BenchmarkLoad.Writers(threads, 8, 0, records),
              commit -> counter.add(commit, SCRIPT))
          .write();
    }
    RecoveryFinding found = new BareRecovery(log::open).inspectAndContinue(SCRIPT);
    assertTrue(
        found.valid() && found.lsn() >= records && found.absent().isEmpty(), found::toString);
    return counter.coverage();
  }

  @Test
  void shouldHoldNoLockWhileItAppends() throws Exception {
    Coverage covered = drive(new ListLog(8), ThreadKind.PLATFORM, 100);

    assertEquals(8, covered.maxInFlight());
    assertEquals(0, covered.callbacks());
  }

  @Test
  void shouldUseTheCallbacksOfTheLogWithoutOverflowingTheStack() throws Exception {
    ListLog log = new ListLog(0);

    Coverage covered = drive(log, ThreadKind.CALLBACKS, 20_000);

    assertEquals(log.listeners.get(), covered.callbacks());
    assertEquals(0, covered.blocking());
  }

  @Test
  void shouldFailARecoveryThatHidesTheNextCommit() {
    ListLog hiding =
        new ListLog(0) {
          @Override
          public void close() {
            records.clear();
          }
        };

    assertTrue(new BareRecovery(hiding::open).inspect(SCRIPT).valid());
    assertFalse(new BareRecovery(hiding::open).inspectAndContinue(SCRIPT).valid());
  }
}

package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A listener that notes every call. */
final class Calls implements AckListener {
  private record Call(long lsn, IOException failure, Thread thread) {}

  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private final AtomicInteger count = new AtomicInteger();

  @Override
  public void completed(long lsn, IOException failure) {
    calls.add(new Call(lsn, failure, Thread.currentThread()));
    count.incrementAndGet();
  }

  List<Long> lsns() {
    return calls.stream().map(Call::lsn).toList();
  }

  List<Thread> threads() {
    return calls.stream().map(Call::thread).toList();
  }

  int count() {
    return count.get();
  }

  List<IOException> failures() {
    return calls.stream().map(Call::failure).toList();
  }

  void await(int expected) throws InterruptedException {
    Harness.await("calls=" + count + " of " + expected, () -> count.get() >= expected);
    assertEquals(expected, count.get(), "each listener is called once");
  }

  void requireSuccess() {
    calls.forEach(call -> assertNull(call.failure, "lsn=" + call.lsn));
  }
}

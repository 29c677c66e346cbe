package org.ackmark.bench.measure;

import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.KeyValue;

/**
 * A closed-loop load generator that keeps a fixed number of puts in flight through {@link
 * KeyValue#putAsync}. The completion of a put starts the next one.
 *
 * <p>A stage may complete on any thread, even before it is returned. So completions enter a queue,
 * which one thread at a time works off: the stack stays flat, and one writer serves all puts.
 */
final class AsyncPutLoad implements Load {
  private static final long POLL_INTERVAL_NS = 1_000_000;

  /** The thread of a completion must not wait, because the snapshot may need it. */
  private static final Executor LATER = CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS);

  private final KeyValue store;
  private final Callable<Boolean> full;
  private final StoreKeys keys;
  private final WriterGroup group;
  private final Writer writer;
  private final int inFlight;
  private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
  private final AtomicInteger queued = new AtomicInteger();
  private final AtomicInteger outstanding = new AtomicInteger();

  AsyncPutLoad(
      KeyValue store, Callable<Boolean> full, StoreKeys keys, WriterGroup group, int inFlight) {
    this.store = store;
    this.full = full;
    this.keys = keys;
    this.group = group;
    this.writer = group.add();
    this.inFlight = inFlight;
  }

  @Override
  public void start(long durationNs) {
    outstanding.set(inFlight);
    // Not on the caller's thread, which a fast store would keep at the queue for ever.
    Thread.ofPlatform().daemon().name("ackmark-caller").start(() -> inTurn(this::putAll));
  }

  @Override
  public void drain() throws InterruptedException {
    while (outstanding.get() > 0) {
      TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL_NS);
    }
  }

  private void putAll() {
    for (int i = 0; i < inFlight; i++) {
      put(0);
    }
  }

  /** The wait for room counts as latency; {@code sinceNs} is 0 until the put has had to wait. */
  private void put(long sinceNs) {
    try {
      if (full.call()) {
        long waitingNs = sinceNs == 0 ? System.nanoTime() : sinceNs;
        LATER.execute(() -> inTurn(() -> put(waitingNs)));
        return;
      }
      Bytes key = keys.key(writer.choose(keys.count()));
      Bytes value = writer.value();
      int size = writer.lastSize();
      long startNs = sinceNs == 0 ? System.nanoTime() : sinceNs;
      store
          .putAsync(key, value)
          .whenComplete((_, failure) -> inTurn(() -> completed(size, startNs, failure)));
    } catch (Exception | Error e) {
      fail(e);
    }
  }

  private void completed(int size, long startNs, Throwable failure) {
    if (failure != null) {
      fail(failure);
      return;
    }
    writer.committed(size, startNs, System.nanoTime());

    if (group.isOpen()) {
      put(0);
    } else {
      outstanding.decrementAndGet();
    }
  }

  private void fail(Throwable cause) {
    group.fail(cause);
    outstanding.decrementAndGet();
  }

  private void inTurn(Runnable step) {
    steps.add(step);
    if (queued.getAndIncrement() == 0) {
      group.generator = Thread.currentThread();
      do {
        steps.remove().run();
      } while (queued.decrementAndGet() > 0);
    }
  }
}

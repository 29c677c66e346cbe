package org.ackmark.bench.measure;

import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.KeyValue;

/**
 * A closed-loop load generator that keeps a fixed number of puts in flight through {@link
 * KeyValue#putAsync}. The completion of a put starts the next one.
 *
 * <p>A stage may complete on any thread, even before it is returned. So only one thread at a time
 * starts puts, and a completion that finds it busy waits in a queue: the stack stays flat, and one
 * writer serves all puts.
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
      KeyValue store,
      Callable<Boolean> full,
      StoreKeys keys,
      WriterGroup group,
      Shard shard,
      int inFlight) {
    this.store = store;
    this.full = full;
    this.keys = keys;
    this.group = group;
    this.writer = group.add(shard);
    this.inFlight = inFlight;
  }

  @Override
  public void start(long durationNs) {
    outstanding.set(inFlight);
    // Not on the caller's thread, which a fast store would keep at the queue for ever.
    Thread.ofPlatform()
        .daemon()
        .name("ackmark-caller")
        .start(() -> {
          group.awaitStart();
          inTurn(this::putAll);
          group.busiest().threadEnds();
        });
  }

  @Override
  public void drain() throws InterruptedException {
    while (outstanding.get() > 0) {
      TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL_NS);
    }
  }

  private void putAll() {
    for (int i = 0; i < inFlight; i++) {
      new Slot().put(System.nanoTime());
    }
  }

  private void fail(Throwable cause) {
    group.fail(cause);
    outstanding.decrementAndGet();
  }

  private void inTurn(Runnable step) {
    if (queued.compareAndSet(0, 1)) {
      step.run();
    } else {
      steps.add(step);
      if (queued.getAndIncrement() > 0) {
        return;
      }
      steps.remove().run();
    }
    while (queued.decrementAndGet() > 0) {
      steps.remove().run();
    }
  }

  /** One put in flight. Its stage and the turns order the accesses to its fields. */
  private final class Slot implements BiConsumer<Boolean, Throwable>, Runnable {
    private long startNs;
    private int size; // its index

    /** The wait for room counts as latency. */
    void put(long sinceNs) {
      try {
        if (full.call()) {
          LATER.execute(() -> inTurn(() -> put(sinceNs)));
          return;
        }
        Bytes value = writer.value();
        size = writer.lastSize();
        startNs = sinceNs;
        store.putAsync(keys.key(writer.choose(keys.count())), value).whenComplete(this);
      } catch (Exception | Error e) {
        fail(e);
      }
    }

    @Override
    public void accept(Boolean tookEffect, Throwable failure) {
      if (failure == null) {
        inTurn(this);
      } else {
        fail(failure);
      }
    }

    /** Counts the put, and starts the next one. */
    @Override
    public void run() {
      long nowNs = System.nanoTime();
      writer.committed(size, startNs, nowNs);
      if (group.isOpen()) {
        put(nowNs);
      } else {
        outstanding.decrementAndGet();
      }
    }
  }
}

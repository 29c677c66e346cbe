package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.ackmark.wal.store.KeyValue;
import org.junit.jupiter.api.Test;

class AsyncPutLoadTest {
  private final WriterGroup group = new WriterGroup(16, false);

  private final AtomicInteger waits = new AtomicInteger();

  @Test
  void shouldNotPutWhileTheStoreIsFullNorStopForGood() throws Exception {
    waits.set(200);
    start(
            () -> {
              assertTrue(waits.get() < 0);
              group.setOpen(false);
              return CompletableFuture.completedFuture(true);
            })
        .drain();
    group.throwIfFailed();
    assertEquals(64, group.completed());
  }

  @Test
  void shouldNotOverflowTheStackWithAStoreThatCompletesAtOnce() throws Exception {
    AtomicInteger puts = new AtomicInteger();
    start(
            () -> {
              group.setOpen(puts.incrementAndGet() < 50_000);
              return CompletableFuture.completedFuture(true);
            })
        .drain();
    group.throwIfFailed();
    assertEquals(50_000, group.completed());
  }

  @Test
  void shouldKeepAllPutsInFlightAndCountNoneThatFails() throws Exception {
    CompletableFuture<Boolean> stage = new CompletableFuture<>();
    Semaphore puts = new Semaphore(0);
    Load load =
        start(() -> {
          puts.release();
          return stage;
        });
    puts.acquire(64);
    stage.completeExceptionally(new IOException("full"));
    load.drain();
    assertEquals(0, puts.availablePermits() + group.completed());
    assertThrows(IOException.class, group::throwIfFailed);
  }

  private Load start(Supplier<CompletionStage<Boolean>> put) throws IOException {
    KeyValue store =
        (KeyValue)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {KeyValue.class},
                (_, _, _) -> put.get());
    Load load =
        new AsyncPutLoad(
            store, () -> waits.getAndDecrement() > 0, new StoreKeys(10), group, Shard.ONLY, 64);
    group.setOpen(true);
    load.start(0);
    return load;
  }
}

package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.KeyValue;

/**
 * The keys used in a key-value store benchmark: the numbers 0 to count − 1, each encoded in eight
 * bytes. Immutable.
 */
record StoreKeys(int count) {
  /** Small enough that a cold store on several replicas completes them before a timeout. */
  private static final int OUTSTANDING = 128;

  Bytes key(int number) {
    return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(number).flip());
  }

  /** Puts a value under every key. Blocks until all puts are acknowledged. */
  void fill(KeyValue store, Records values, Runnable progress)
      throws IOException, InterruptedException {
    Semaphore room = new Semaphore(OUTSTANDING);
    AtomicReference<Throwable> failure = new AtomicReference<>();
    for (int i = 0; i < count; i++) {
      room.acquire();
      progress.run();
      CompletionStage<Boolean> put = store.putAsync(key(i), values.nextValue());
      put.whenComplete((done, e) -> {
        failure.compareAndSet(null, e);
        room.release();
      });
    }
    room.acquire(OUTSTANDING);
    if (failure.get() != null) {
      throw new IllegalStateException(
          "the store could not be filled: " + failure.get().getMessage(), failure.get());
    }
  }
}

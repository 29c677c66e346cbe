package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntUnaryOperator;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Entry;
import org.ackmark.wal.store.KeyValue;
import org.ackmark.wal.store.LogStore;

/**
 * The keys used in a key-value store benchmark: the numbers 0 to count − 1, each encoded in eight
 * bytes. Immutable.
 */
public record StoreKeys(int count) {
  /** The number of entries that one scan reads. */
  static final int SCANNED = 100;

  /** Small enough that a cold store on several replicas completes them before a timeout. */
  private static final int OUTSTANDING_ON_REPLICAS = 128;

  /** Few transactions for a store that writes whole pages in each. */
  private static final int OUTSTANDING = 8_192;

  private static final int BATCH_BYTES = 128 << 10;

  /** As many as in the profile {@code tradeoffs}. */
  private static final int OF_LOAD = 1000;

  /** Keeps a snapshot much smaller than the segments that it replaces. */
  private static final int MAX_LOAD_BYTES = 4 << 20;

  /** Returns the keys of an open load, which are fewer if the values are large. */
  public static StoreKeys ofLoad(int valueBytes) {
    return new StoreKeys(Math.clamp(MAX_LOAD_BYTES / valueBytes, 1, OF_LOAD));
  }

  Bytes random() {
    return key(ThreadLocalRandom.current().nextInt(count));
  }

  Bytes key(int number) {
    return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(number).flip());
  }

  /** Puts a value under every key. Blocks until all puts are acknowledged. */
  public void fill(OpenedLog opened, Records values, Runnable progress)
      throws IOException, InterruptedException {
    put(opened, count, i -> i, values, progress);
  }

  /** Like {@link #fill}, but with few commits, because a log may sync for each of them. */
  void fillInBatches(LogStore store, Records values, int valueBytes, Runnable progress)
      throws IOException, InterruptedException {
    int each = Math.max(1, BATCH_BYTES / (valueBytes + Long.BYTES));
    for (int next = 0; next < count; progress.run()) {
      Batch.Builder batch = Batch.builder();
      for (int i = 0; i < each && next < count; i++) {
        batch.put(key(next++), values.nextValue());
      }
      store.write(batch.build());
    }
  }

  /** Like {@link #fill}, for this many keys that are drawn at random. */
  public void overwrite(OpenedLog opened, int puts, Records values, Runnable progress)
      throws IOException, InterruptedException {
    SplittableRandom random = new SplittableRandom(count);
    put(opened, puts, _ -> random.nextInt(count), values, progress);
  }

  private void put(
      OpenedLog opened, int puts, IntUnaryOperator numbers, Records values, Runnable progress)
      throws IOException, InterruptedException {
    int outstanding = opened.replicas() == null ? OUTSTANDING : OUTSTANDING_ON_REPLICAS;
    Semaphore room = new Semaphore(outstanding);
    AtomicReference<Throwable> failure = new AtomicReference<>();
    for (int i = 0; i < puts; i++) {
      room.acquire();
      progress.run();
      CompletionStage<Boolean> put =
          opened.store().putAsync(key(numbers.applyAsInt(i)), values.nextValue());
      put.whenComplete((done, e) -> {
        failure.compareAndSet(null, e);
        room.release();
      });
    }
    room.acquire(outstanding);
    if (failure.get() != null) {
      throw new IllegalStateException(
          "the store could not be filled: " + failure.get().getMessage(), failure.get());
    }
  }

  /** Reads up to {@code limit} entries from the key {@code first} on; throws if one is missing. */
  public void scan(KeyValue store, int first, int limit) throws IOException, InterruptedException {
    List<Entry> found = store.scan(key(first), Bytes.EMPTY, limit);
    int expected = Math.min(limit, count - first);
    if (found.size() != expected || !found.getLast().key().equals(key(first + expected - 1))) {
      throw new IOException(
          "the store has lost one of the %s keys from key=%s on".formatted(expected, key(first)));
    }
  }
}

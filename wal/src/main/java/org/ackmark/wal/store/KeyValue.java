package org.ackmark.wal.store;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.ackmark.wal.Level;

/**
 * The interface of an ordered key-value store, independent of how the data is stored.
 *
 * <p>Any number of threads may use it. A blocking write returns when the store has acknowledged it;
 * each store documents what an acknowledged write survives. A write that fails or is interrupted is
 * <em>indeterminate</em>: it may still take effect, now or when the store is opened again.
 *
 * <p><b>Versions.</b> A key's version is the highest one that {@link #putIfNewer} or {@link
 * #deleteIfNewer} ever gave it; it never goes down. A plain put or delete changes the value and
 * keeps the version. A deleted key that has a version therefore leaves a tombstone (the key and the
 * version) for as long as the store exists. Without the tombstone, a delayed write with an old
 * version would restore the value. A deleted key that never had a version leaves no tombstone.
 *
 * <p>A store that does not support an operation (a scan, a batch over several keys) throws {@link
 * UnsupportedOperationException}.
 */
public interface KeyValue extends AutoCloseable {
  /** The longest key: 64 KiB. */
  int MAX_KEY_BYTES = 64 << 10;

  /** The longest value: 16 MiB. */
  int MAX_VALUE_BYTES = 16 << 20;

  /** Returns the key's value; empty when it has none. */
  default Optional<Bytes> get(Bytes key) throws IOException, InterruptedException {
    return read(key).value();
  }

  /** Returns the key's value and version; {@link Versioned#ABSENT} when it has neither. */
  Versioned read(Bytes key) throws IOException, InterruptedException;

  /**
   * Returns the entries with {@code from <= key < to}, in the order of their keys, without deleted
   * ones.
   *
   * @param to {@link Bytes#EMPTY} for no upper bound
   * @param limit the maximum number of entries to return, at least 1
   */
  List<Entry> scan(Bytes from, Bytes to, int limit) throws IOException, InterruptedException;

  /**
   * Returns the keys from {@code from} on, in order, as the changes that copy them to another
   * store. Unlike {@link #scan}, this includes the tombstones.
   *
   * @param limit the maximum number of changes to return, at least 1
   */
  default List<Change> export(Bytes from, int limit) throws IOException, InterruptedException {
    throw new UnsupportedOperationException("this store can't list its tombstones");
  }

  /**
   * Brings every visible write to a durability level, without waiting. The stage completes like
   * that of {@link #writeAsync}, or at once if the writes are there already.
   *
   * @return the level reached: {@code wanted}, or {@link Level#RECEIVED} for a store that can't
   *     promise more
   */
  default CompletionStage<Level> reach(Level wanted) {
    return CompletableFuture.completedStage(Level.RECEIVED);
  }

  /**
   * Writes a batch. Readers see all of it or nothing, also after a crash. Blocks until the store
   * has acknowledged the batch.
   *
   * @return false when a version in the batch was not newer, so that nothing changed
   * @throws IOException when the store has failed or is closed; the outcome is indeterminate
   * @throws InterruptedException when interrupted while waiting; the outcome is indeterminate
   */
  boolean write(Batch batch) throws IOException, InterruptedException;

  /**
   * Like {@link #write}, but does not wait for the acknowledgement, so that one thread can have
   * many writes in flight. Blocks only while the store's buffer is full. If the write fails, the
   * stage completes exceptionally. Stages complete on a thread of the store, so actions that run
   * there must not block.
   */
  CompletionStage<Boolean> writeAsync(Batch batch);

  /** Stores {@code value}. Blocks and fails like {@link #write}. */
  default void put(Bytes key, Bytes value) throws IOException, InterruptedException {
    write(Batch.put(key, value));
  }

  /** Removes the key's value, if any. Blocks and fails like {@link #write}. */
  default void delete(Bytes key) throws IOException, InterruptedException {
    write(Batch.delete(key));
  }

  /**
   * Stores {@code value} only if {@code version} is higher than the key's. Blocks and fails like
   * {@link #write}.
   *
   * @param version at least 1
   * @return whether the value was stored
   */
  default boolean putIfNewer(Bytes key, Bytes value, long version)
      throws IOException, InterruptedException {
    return write(Batch.putIfNewer(key, value, version));
  }

  /**
   * Removes the value only if {@code version} is higher than the key's; the version stays as a
   * tombstone. Blocks and fails like {@link #write}.
   *
   * @param version at least 1
   * @return whether the delete took effect
   */
  default boolean deleteIfNewer(Bytes key, long version) throws IOException, InterruptedException {
    return write(Batch.deleteIfNewer(key, version));
  }

  /** Like {@link #put}, but does not wait; see {@link #writeAsync}. */
  default CompletionStage<Boolean> putAsync(Bytes key, Bytes value) {
    return writeAsync(Batch.put(key, value));
  }

  /**
   * Closes the store and releases its resources. Later reads and writes fail. Any call, also a
   * second or a concurrent one, blocks until the store is synced and closed, or throws.
   */
  @Override
  void close() throws IOException;
}

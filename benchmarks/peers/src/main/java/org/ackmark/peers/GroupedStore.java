package org.ackmark.peers;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignStore;
import org.ackmark.wal.spi.GroupedLog;
import org.ackmark.wal.spi.RecordGroup;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Change;
import org.ackmark.wal.store.Entry;
import org.ackmark.wal.store.Versioned;

/**
 * Adds group commit to a third-party key-value store: concurrent puts pass through a {@link
 * GroupedLog}, and share one transaction and its sync. Reads go to the store directly. Thread-safe.
 */
public final class GroupedStore implements ForeignStore {
  /** The description of this adapter's work, for {@code StoreProvider.differences}. */
  public static final String WORK =
      "Our adapter groups concurrent puts, which then share a sync, and copies what is read twice.";

  /** A store that can make several puts with one sync. */
  public interface Engine extends AutoCloseable {
    /**
     * Adds a put to the next {@link #commit}. The buffers are direct, and valid until then. One
     * thread makes all calls of a group.
     */
    void put(ByteBuffer key, ByteBuffer value) throws Exception;

    /** On return, the puts survive a power loss. */
    void commit() throws Exception;

    /** Returns null if the key has no value. Thread-safe, like the next methods. */
    Bytes get(byte[] key) throws IOException;

    /** Returns up to {@code limit} entries from that key on. */
    List<Entry> scan(byte[] from, int limit) throws IOException;

    long nativeBytes() throws IOException;

    @Override
    void close() throws IOException;
  }

  private final Engine engine;
  private final GroupedLog log;
  private volatile boolean closed;

  /** Takes ownership of the engine, which is closed with this store. */
  public GroupedStore(Engine engine) {
    this.engine = engine;
    this.log = new GroupedLog(new Puts(engine));
  }

  /** A record is the length of a key, the key, and the value. */
  private record Puts(Engine engine) implements GroupedLog.Store {
    static ByteBuffer record(Batch batch) {
      if (!(batch.changes().getFirst() instanceof Change.Put put)
          || put.version() != Change.UNVERSIONED
          || batch.changes().size() > 1) {
        throw new UnsupportedOperationException("only single puts without a version are supported");
      }
      return ByteBuffer.allocate(Integer.BYTES + put.key().sizeBytes() + put.value().sizeBytes())
          .putInt(put.key().sizeBytes())
          .put(put.key().toBuffer())
          .put(put.value().toBuffer())
          .flip();
    }

    @Override
    public void write(RecordGroup group) throws Exception {
      for (int i = 0; i < group.size(); i++) {
        ByteBuffer record = group.record(i);
        int keyBytes = record.getInt();
        int at = record.position();
        engine.put(
            record.slice(at, keyBytes), record.slice(at + keyBytes, record.remaining() - keyBytes));
      }
      engine.commit();
    }

    @Override
    public long records() {
      return 0;
    }

    @Override
    public void replay(RecordVisitor visitor) {
      throw new UnsupportedOperationException("a store keeps no records");
    }

    @Override
    public long syncs() {
      return -1;
    }

    @Override
    public void close() throws IOException {
      engine.close();
    }
  }

  @Override
  public Optional<Bytes> get(Bytes key) throws IOException {
    return Optional.ofNullable(openEngine().get(key.toArray()));
  }

  @Override
  public Versioned read(Bytes key) throws IOException {
    return new Versioned(Change.UNVERSIONED, get(key));
  }

  @Override
  public List<Entry> scan(Bytes from, Bytes to, int limit) throws IOException {
    List<Entry> found = openEngine().scan(from.toArray(), limit);
    return to.sizeBytes() == 0
        ? found
        : found.stream().takeWhile(entry -> entry.key().compareTo(to) < 0).toList();
  }

  @Override
  public boolean write(Batch batch) throws IOException, InterruptedException {
    log.await(log.append(Puts.record(batch)));
    return true;
  }

  @Override
  public CompletionStage<Boolean> writeAsync(Batch batch) {
    CompletableFuture<Boolean> stage = new CompletableFuture<>();
    try {
      log.await(
          log.append(Puts.record(batch)),
          (_, failure) -> {
            if (failure == null) {
              stage.complete(true);
            } else {
              stage.completeExceptionally(failure);
            }
          });
    } catch (IOException e) {
      stage.completeExceptionally(e);
    }
    return stage;
  }

  @Override
  public long puts() {
    return log.appendedToken();
  }

  @Override
  public long nativeBytes() throws IOException {
    return openEngine().nativeBytes();
  }

  @Override
  public void close() throws IOException {
    if (!closed) {
      closed = true;
      log.close();
    }
  }

  /** A call to a closed native library would crash the JVM. Reads must not run during closing. */
  private Engine openEngine() throws IOException {
    if (closed) {
      throw new IOException("the store is closed");
    }
    return engine;
  }
}

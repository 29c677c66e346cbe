package org.ackmark.peers.lmdb;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;
import org.ackmark.peers.DescribedStore;
import org.ackmark.peers.GroupedStore;
import org.ackmark.wal.spi.StoreProvider;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Entry;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.lmdbjava.Cursor;
import org.lmdbjava.Dbi;
import org.lmdbjava.DbiFlags;
import org.lmdbjava.DirectBufferProxy;
import org.lmdbjava.Env;
import org.lmdbjava.EnvFlags;
import org.lmdbjava.GetOp;
import org.lmdbjava.Stat;
import org.lmdbjava.Txn;

/**
 * LMDB as a key-value store. Read transactions are reset and renewed, which {@code lmdb.h} advises
 * for short reads. {@code MDB_NOTLS} lets any thread use one.
 */
final class LmdbEngine implements GroupedStore.Engine {
  static final StoreProvider PROVIDER =
      new DescribedStore(
          "MDB_NOTLS, read transactions are reused",
          "Has no log: a commit writes every page that it changes, and syncs twice. It may be"
              + " larger than memory, and its memory is the page cache.",
          LmdbEngine::new);

  /** Only addresses; the file grows as it is written. */
  private static final long MAP_BYTES = 1L << 38;

  /** One for each writer that a profile may have. */
  private static final int MAX_READERS = 65_536;

  private final Env<DirectBuffer> environment;
  private final Dbi<DirectBuffer> table;
  private final Deque<Reader> idle = new ConcurrentLinkedDeque<>();

  // used by the thread that writes a group
  private final UnsafeBuffer putKey = new UnsafeBuffer();
  private final UnsafeBuffer putValue = new UnsafeBuffer();
  private Txn<DirectBuffer> writing; // null between groups

  private record Reader(Txn<DirectBuffer> transaction, ByteBuffer memory, UnsafeBuffer key) {}

  private LmdbEngine(Path directory) {
    environment =
        Env.builder(DirectBufferProxy.PROXY_DB)
            .mapSize(MAP_BYTES)
            .maxReaders(MAX_READERS)
            .flags(EnvFlags.MDB_NOTLS)
            .open(directory);
    table =
        environment
            .dbiBuilder()
            .name("entries")
            .defaultComparator()
            .flags(DbiFlags.MDB_CREATE)
            .open();
  }

  @Override
  public void put(ByteBuffer key, ByteBuffer value) {
    writing = writing == null ? environment.txnWrite() : writing;
    putKey.wrap(key);
    putValue.wrap(value);
    table.put(writing, putKey, putValue);
  }

  @Override
  public void commit() {
    try (Txn<DirectBuffer> transaction = writing) {
      writing = null;
      transaction.commit();
    }
  }

  private <T> T read(byte[] key, Function<Reader, T> reading) {
    Reader reader = idle.poll();
    if (reader == null) {
      ByteBuffer memory = ByteBuffer.allocateDirect(environment.maxKeySize());
      reader = new Reader(environment.txnRead(), memory, new UnsafeBuffer());
    } else {
      reader.transaction.renew();
    }
    try {
      reader.key.wrap(reader.memory.put(0, key), 0, key.length);
      return reading.apply(reader);
    } finally {
      reader.transaction.reset();
      idle.push(reader);
    }
  }

  private static Bytes copy(DirectBuffer mapped) {
    byte[] bytes = new byte[mapped.capacity()];
    mapped.getBytes(0, bytes);
    return Bytes.of(bytes);
  }

  @Override
  public Bytes get(byte[] key) {
    return read(
        key,
        reader -> {
          DirectBuffer value = table.get(reader.transaction, reader.key);
          return value == null ? null : copy(value);
        });
  }

  @Override
  public List<Entry> scan(byte[] from, int limit) {
    return read(
        from,
        reader -> {
          List<Entry> found = new ArrayList<>();
          try (Cursor<DirectBuffer> cursor = table.openCursor(reader.transaction)) {
            boolean more =
                from.length == 0 ? cursor.first() : cursor.get(reader.key, GetOp.MDB_SET_RANGE);
            for (; more && found.size() < limit; more = cursor.next()) {
              found.add(new Entry(copy(cursor.key()), copy(cursor.val()), 0));
            }
          }
          return found;
        });
  }

  /** The pages of the tree. Free pages, which the file has too, need not be in memory. */
  @Override
  public long nativeBytes() {
    return read(
        new byte[0],
        reader -> {
          Stat pages = table.stat(reader.transaction);
          return (pages.branchPages + pages.leafPages + pages.overflowPages) * pages.pageSize;
        });
  }

  @Override
  public void close() {
    idle.forEach(reader -> reader.transaction.close());
    environment.close();
  }
}

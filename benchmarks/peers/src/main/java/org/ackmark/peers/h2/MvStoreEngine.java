package org.ackmark.peers.h2;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ackmark.peers.DescribedStore;
import org.ackmark.peers.GroupedStore;
import org.ackmark.wal.spi.StoreProvider;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Entry;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;
import org.h2.mvstore.type.ByteArrayDataType;

/**
 * H2's MVStore as a key-value store. Its cache holds a million entries of the benchmark. The
 * retention time keeps its default, for the reason that {@link H2Provider} gives.
 */
final class MvStoreEngine implements GroupedStore.Engine {
  static final StoreProvider PROVIDER =
      new DescribedStore(
          "autoCommitDisabled, keysPerPage=16, a cache of 1 GiB, sync() after commit()",
          "Has no log: a commit appends every page that it changes. It may be larger than memory. A"
              + " read may see a put before it is durable.",
          MvStoreEngine::new);

  private static final int CACHE_MIB = 1_024;

  /** Each put writes its leaf again. */
  private static final int KEYS_PER_PAGE = 16;

  private final MVStore store;
  private final MVMap<byte[], byte[]> map;

  private MvStoreEngine(Path directory) {
    store =
        new MVStore.Builder()
            .fileName("retry:" + directory.resolve("store.mv")) // an interrupt would close the file
            .cacheSize(CACHE_MIB)
            .keysPerPage(KEYS_PER_PAGE)
            .autoCommitDisabled()
            .autoCommitBufferSize(0)
            .open();
    map =
        store.openMap(
            "entries",
            new MVMap.Builder<byte[], byte[]>()
                .keyType(new Keys())
                .valueType(ByteArrayDataType.INSTANCE));
  }

  /** The library's own type for arrays has no order. */
  private static final class Keys extends BasicDataType<byte[]> {
    @Override
    public int compare(byte[] one, byte[] other) {
      return Arrays.compareUnsigned(one, other);
    }

    @Override
    public int getMemory(byte[] key) {
      return ByteArrayDataType.INSTANCE.getMemory(key);
    }

    @Override
    public void write(WriteBuffer target, byte[] key) {
      ByteArrayDataType.INSTANCE.write(target, key);
    }

    @Override
    public byte[] read(ByteBuffer source) {
      return ByteArrayDataType.INSTANCE.read(source);
    }

    @Override
    public byte[][] createStorage(int size) {
      return new byte[size][];
    }
  }

  private static byte[] copy(ByteBuffer source) {
    byte[] bytes = new byte[source.remaining()];
    source.get(bytes);
    return bytes;
  }

  @Override
  public void put(ByteBuffer key, ByteBuffer value) {
    map.put(copy(key), copy(value));
  }

  @Override
  public void commit() {
    store.commit();
    store.sync();
  }

  @Override
  public Bytes get(byte[] key) {
    byte[] value = map.get(key);
    return value == null ? null : Bytes.of(value);
  }

  @Override
  public List<Entry> scan(byte[] from, int limit) {
    List<Entry> found = new ArrayList<>();
    for (Cursor<byte[], byte[]> cursor = map.cursor(from);
        found.size() < limit && cursor.hasNext(); ) {
      found.add(new Entry(Bytes.of(cursor.next()), Bytes.of(cursor.getValue()), 0));
    }
    return found;
  }

  @Override
  public long nativeBytes() {
    return 0;
  }

  @Override
  public void close() {
    store.close();
  }
}

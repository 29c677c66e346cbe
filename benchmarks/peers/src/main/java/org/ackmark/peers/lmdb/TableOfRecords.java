package org.ackmark.peers.lmdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.ackmark.peers.Preallocation;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.GroupedLog;
import org.ackmark.wal.spi.RecordGroup;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.lmdbjava.Cursor;
import org.lmdbjava.CursorIterable;
import org.lmdbjava.CursorIterable.KeyVal;
import org.lmdbjava.Dbi;
import org.lmdbjava.DbiFlags;
import org.lmdbjava.DirectBufferProxy;
import org.lmdbjava.Env;
import org.lmdbjava.EnvFlags;
import org.lmdbjava.PutFlags;
import org.lmdbjava.Txn;

/** Stores log records in an LMDB database, keyed by record number starting at 1. */
final class TableOfRecords implements GroupedLog.Store {
  /**
   * The map doubles when it is full. With {@code MDB_WRITEMAP} the file is as large, but sparse.
   */
  private static final long MIN_MAP_BYTES = 16 << 20;

  private final Env<DirectBuffer> environment;
  private final Dbi<DirectBuffer> table;
  private final UnsafeBuffer key = new UnsafeBuffer(ByteBuffer.allocateDirect(Long.BYTES));
  private final UnsafeBuffer value = new UnsafeBuffer();
  private final boolean syncsRoot;
  private final long records;
  private long last;

  TableOfRecords(Path directory, EnvFlags... given) {
    // Callers take turns anyway, and LMDB's lock must not see a virtual thread change its carrier.
    Set<EnvFlags> flags = EnumSet.of(EnvFlags.MDB_NOLOCK, given);
    syncsRoot = !flags.contains(EnvFlags.MDB_NOMETASYNC);
    environment =
        Env.builder(DirectBufferProxy.PROXY_DB)
            .mapSize(Math.max(MIN_MAP_BYTES, 2 * Preallocation.bytes()))
            .flags(flags.toArray(EnvFlags[]::new))
            .open(directory);
    table =
        environment
            .dbiBuilder()
            .name("records")
            .defaultComparator()
            .flags(DbiFlags.MDB_CREATE)
            .open();
    try (Txn<DirectBuffer> transaction = environment.txnRead()) {
      records = table.stat(transaction).entries;
    }
    last = records;
  }

  @Override
  public long records() {
    return records;
  }

  @Override
  public void write(RecordGroup group) {
    int step = syncsRoot ? group.size() : 1;
    for (int from = 0; from < group.size(); ) {
      try {
        commit(group, from, step);
        from += step;
      } catch (Env.MapFullException e) {
        environment.setMapSize(2 * environment.info().mapSize);
      }
    }
  }

  private void commit(RecordGroup group, int from, int count) {
    try (Txn<DirectBuffer> transaction = environment.txnWrite()) {
      try (Cursor<DirectBuffer> end = table.openCursor(transaction)) {
        for (int i = 0; i < count; i++) {
          ByteBuffer record = group.record(from + i);
          key.putLong(0, last + 1 + i, ByteOrder.BIG_ENDIAN); // LMDB sorts by bytes
          value.wrap(record, record.position(), record.remaining());
          if (!end.put(key, value, PutFlags.MDB_APPEND)) {
            throw new IllegalStateException("LMDB already contains record=" + (last + 1 + i));
          }
        }
      }
      transaction.commit();
    }
    last += count;
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    try (Txn<DirectBuffer> transaction = environment.txnRead();
        CursorIterable<DirectBuffer> all = table.iterate(transaction)) {
      for (KeyVal<DirectBuffer> each : all) {
        byte[] record = new byte[each.val().capacity()];
        each.val().getBytes(0, record);
        visitor.visit(
            each.key().getLong(0, ByteOrder.BIG_ENDIAN),
            ByteBuffer.wrap(record).asReadOnlyBuffer());
      }
    }
  }

  @Override
  public void close() {
    environment.close();
  }
}

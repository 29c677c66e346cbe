package org.ackmark.peers.lmdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.peers.GroupedLog;
import org.ackmark.wal.RecordVisitor;
import org.lmdbjava.ByteArrayProxy;
import org.lmdbjava.CursorIterable;
import org.lmdbjava.CursorIterable.KeyVal;
import org.lmdbjava.Dbi;
import org.lmdbjava.DbiFlags;
import org.lmdbjava.Env;
import org.lmdbjava.EnvFlags;
import org.lmdbjava.PutFlags;
import org.lmdbjava.Txn;

/** A table from each record's number, counted from 1, to its bytes. */
final class TableOfRecords implements GroupedLog.Store {
  private static final long MOST_BYTES = 1L << 40; // of address space; the file grows as needed

  private final Env<byte[]> environment;
  private final Dbi<byte[]> table;
  private final boolean syncsRoot;
  private final long records;
  private long last; // changed by one thread

  TableOfRecords(Path directory, boolean syncsRoot) {
    this.syncsRoot = syncsRoot;
    EnvFlags[] flags = syncsRoot ? new EnvFlags[0] : new EnvFlags[] {EnvFlags.MDB_NOMETASYNC};
    environment =
        Env.create(ByteArrayProxy.PROXY_BA).setMapSize(MOST_BYTES).open(directory.toFile(), flags);
    table = environment.openDbi("records", DbiFlags.MDB_CREATE);
    try (Txn<byte[]> transaction = environment.txnRead()) {
      records = table.stat(transaction).entries;
    }
    last = records;
  }

  @Override
  public long records() {
    return records;
  }

  @Override
  public void write(List<byte[]> group) {
    if (syncsRoot) {
      commit(group);
    } else {
      group.forEach(record -> commit(List.of(record)));
    }
  }

  private void commit(List<byte[]> group) {
    try (Txn<byte[]> transaction = environment.txnWrite()) {
      for (byte[] record : group) {
        table.put(transaction, key(++last), record, PutFlags.MDB_APPEND);
      }
      transaction.commit();
    }
  }

  /** Returns a number in big-endian order, by which LMDB sorts. */
  private static byte[] key(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    try (Txn<byte[]> transaction = environment.txnRead();
        CursorIterable<byte[]> all = table.iterate(transaction)) {
      for (KeyVal<byte[]> each : all) {
        visitor.visit(
            ByteBuffer.wrap(each.key()).getLong(), ByteBuffer.wrap(each.val()).asReadOnlyBuffer());
      }
    }
  }

  @Override
  public long syncs() {
    return -1;
  }

  @Override
  public void close() {
    environment.close();
  }
}

package org.ackmark.peers.h2;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.peers.GroupedLog;
import org.ackmark.wal.RecordVisitor;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.LongDataType;

/** A map from each record's number, counted from 1, to its bytes. */
final class MapOfRecords implements GroupedLog.Store {
  private final MVStore store;
  private final MVMap<Long, byte[]> map;
  private final boolean synced;
  private final long records;
  private long last; // changed by one thread
  private final AtomicLong syncs = new AtomicLong();

  MapOfRecords(Path directory, boolean synced) {
    this.synced = synced;
    store =
        new MVStore.Builder()
            .fileName(directory.resolve("log.mv").toString())
            .autoCommitDisabled()
            .autoCommitBufferSize(0) // else a large group is written in parts
            .open();
    map =
        store.openMap(
            "records",
            new MVMap.Builder<Long, byte[]>()
                .keyType(LongDataType.INSTANCE)
                .valueType(ByteArrayDataType.INSTANCE));
    records = map.isEmpty() ? 0 : map.lastKey();
    last = records;
  }

  @Override
  public long records() {
    return records;
  }

  @Override
  public void write(List<byte[]> group) {
    for (byte[] record : group) {
      map.append(++last, record);
    }
    store.commit();
    if (synced) {
      store.sync();
      syncs.incrementAndGet();
    }
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    for (Cursor<Long, byte[]> cursor = map.cursor(null); cursor.hasNext(); ) {
      long number = cursor.next();
      visitor.visit(number, ByteBuffer.wrap(cursor.getValue()).asReadOnlyBuffer());
    }
  }

  @Override
  public long syncs() {
    return syncs.get();
  }

  @Override
  public void close() {
    store.close();
  }
}

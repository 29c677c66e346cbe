package org.ackmark.peers.h2;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.GroupedLog;
import org.ackmark.wal.spi.RecordGroup;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.LongDataType;

/** Stores log records in an H2 MVStore map, keyed by record number starting at 1. */
final class MapOfRecords implements GroupedLog.Store {
  /** Each commit writes the last page of every level again, so small pages are faster. */
  private static final int KEYS_PER_PAGE = 8;

  private final MVStore store;
  private final MVMap<Long, byte[]> map;
  private final boolean synced;
  private final long records;
  private long last;
  private final AtomicLong syncs = new AtomicLong();

  MapOfRecords(Path directory, boolean synced) {
    this.synced = synced;
    store =
        new MVStore.Builder()
            // Callers write, and an interrupt of one would else close the file.
            .fileName("retry:" + directory.resolve("log.mv"))
            .keysPerPage(KEYS_PER_PAGE)
            .autoCommitDisabled()
            .autoCommitBufferSize(0) // else a large group is written in parts
            .open();
    map =
        store.openMap(
            "records",
            new MVMap.Builder<Long, byte[]>()
                .singleWriter() // else append is a put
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
  public void write(RecordGroup group) {
    for (int i = 0; i < group.size(); i++) {
      ByteBuffer record = group.record(i);
      byte[] kept = new byte[record.remaining()];
      record.get(kept);
      map.append(++last, kept);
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

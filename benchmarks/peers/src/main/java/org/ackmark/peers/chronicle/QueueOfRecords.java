package org.ackmark.peers.chronicle;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.bytes.SyncMode;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import org.ackmark.peers.GroupedLog;
import org.ackmark.wal.RecordVisitor;

/** A queue with one appender. */
final class QueueOfRecords implements GroupedLog.Store {
  private final SingleChronicleQueue queue;
  private final ExcerptAppender appender;
  private final SyncMode mode;
  private final long records;
  private final AtomicLong syncs = new AtomicLong();

  QueueOfRecords(Path directory, SyncMode mode) {
    this.mode = mode;
    queue = SingleChronicleQueueBuilder.binary(directory).syncMode(mode).build();
    records = queue.entryCount();
    appender = queue.createAppender();
    appender.singleThreadedCheckDisabled(true); // one thread writes, another closes
  }

  @Override
  public long records() {
    return records;
  }

  @Override
  public void write(List<byte[]> group) {
    for (byte[] record : group) {
      appender.writeBytes(BytesStore.wrap(record));
      if (mode == SyncMode.SYNC) {
        appender.sync();
        syncs.incrementAndGet();
      }
    }
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    Bytes<ByteBuffer> buffer = Bytes.elasticHeapByteBuffer();
    try (ExcerptTailer tailer = queue.createTailer()) {
      for (long number = 1; tailer.readBytes(buffer); number++) {
        visitor.visit(number, ByteBuffer.wrap(buffer.toByteArray()).asReadOnlyBuffer());
        buffer.clear();
      }
    }
  }

  @Override
  public long syncs() {
    return syncs.get();
  }

  @Override
  public void close() {
    appender.close();
    queue.close();
  }
}

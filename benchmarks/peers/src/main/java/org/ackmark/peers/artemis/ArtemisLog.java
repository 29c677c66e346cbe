package org.ackmark.peers.artemis;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.ackmark.peers.OrderedSender;
import org.ackmark.peers.Preallocation;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.AckTracker;
import org.ackmark.wal.spi.AckTrackingLog;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LibraryCall;
import org.apache.activemq.artemis.core.io.SequentialFileFactory;
import org.apache.activemq.artemis.core.journal.RecordInfo;
import org.apache.activemq.artemis.core.journal.impl.JournalFile;
import org.apache.activemq.artemis.core.journal.impl.JournalImpl;
import org.apache.activemq.artemis.core.journal.impl.JournalReaderCallback;

/**
 * Log adapter for an ActiveMQ Artemis journal. {@code append} returns the journal's record ID as
 * the token that callers wait on.
 */
final class ArtemisLog implements AckTrackingLog {
  private static final int DEFAULT_FILE_BYTES = 10 << 20; // the crash lab's disks are small
  private static final int PREPARED_FILE_BYTES = 64 << 20; // each change of file is a pause
  private static final int NO_COMPACTING = 0;
  private static final int UNLIMITED_POOL = -1; // the default of journal-pool-files
  private static final byte KIND = 1;

  private final SequentialFileFactory files;
  private final JournalImpl journal;
  private final Queue<PendingRecord> oldestFirst = new ArrayDeque<>(); // guarded by this
  private AckTracker receipts;
  private OrderedSender<PendingRecord> sender;

  private ArtemisLog(File directory, JournalSettings settings) {
    int fileBytes = Preallocation.bytes() == 0 ? DEFAULT_FILE_BYTES : PREPARED_FILE_BYTES;
    files = settings.files(directory);
    journal =
        new JournalImpl(
            fileBytes,
            Math.max(2, Math.toIntExact(Math.ceilDiv(Preallocation.bytes(), fileBytes))),
            UNLIMITED_POOL,
            NO_COMPACTING,
            0,
            files,
            "ackmark",
            "amq",
            files.getMaxIO());
  }

  static ForeignLog open(File directory, JournalSettings settings) throws IOException {
    ArtemisLog log = new ArtemisLog(directory, settings);
    LibraryCall.attempt(log::load);
    return log;
  }

  private void load() throws Exception {
    journal.start();
    journal.loadInternalOnly();
    long[] last = {0};
    read((id, _) -> last[0] = Math.max(last[0], id));
    receipts = new AckTracker(last[0]);
    sender =
        new OrderedSender<>(
            receipts,
            (id, record) -> journal.appendAddRecord(id, KIND, record, /* sync= */ true, record));
    journal.setCriticalErrorListener(
        (error, message, file) -> receipts.fail(new IOException(message, error)));
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    long token;
    PendingRecord pending;
    synchronized (this) {
      token = receipts.next();
      PendingRecord oldest = oldestFirst.peek();
      pending =
          oldest != null && oldest.isFree() ? oldestFirst.remove() : new PendingRecord(receipts);
      pending.assign(token);
      oldestFirst.add(pending);
    }
    pending.copy(record);
    sender.send(token, pending);
    return token;
  }

  @Override
  public AckTracker receipts() {
    return receipts;
  }

  /** {@inheritDoc} A record that is missing leaves a gap in the numbers. */
  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    LibraryCall.attempt(() -> read(visitor));
  }

  private void read(RecordVisitor visitor) throws Exception {
    JournalReaderCallback reader =
        new JournalReaderCallback() {
          @Override
          public void onReadAddRecord(RecordInfo record) throws IOException {
            visitor.visit(record.id, ByteBuffer.wrap(record.data).asReadOnlyBuffer());
          }
        };
    for (JournalFile file : journal.orderFiles()) {
      try {
        JournalImpl.readJournalFile(files, file, reader);
      } catch (Exception e) { // Artemis wraps what the visitor throws
        throw e.getCause() instanceof IOException cause ? cause : e;
      }
    }
  }

  @Override
  public void close() throws IOException {
    LibraryCall.attempt(() -> {
      journal.stop();
      files.stop();
    });
  }
}

package org.ackmark.peers.artemis;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.ackmark.peers.LibraryCall;
import org.ackmark.peers.Preallocation;
import org.ackmark.peers.ReceiptedLog;
import org.ackmark.peers.Receipts;
import org.ackmark.peers.Receipts.Receipt;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignLog;
import org.apache.activemq.artemis.ArtemisConstants;
import org.apache.activemq.artemis.core.io.SequentialFileFactory;
import org.apache.activemq.artemis.core.io.aio.AIOSequentialFileFactory;
import org.apache.activemq.artemis.core.io.nio.NIOSequentialFileFactory;
import org.apache.activemq.artemis.core.journal.IOCompletion;
import org.apache.activemq.artemis.core.journal.RecordInfo;
import org.apache.activemq.artemis.core.journal.impl.JournalFile;
import org.apache.activemq.artemis.core.journal.impl.JournalImpl;
import org.apache.activemq.artemis.core.journal.impl.JournalReaderCallback;
import org.apache.activemq.artemis.core.journal.impl.dataformat.ByteArrayEncoding;

/** One journal. The identifiers of its records are the tokens. */
final class ArtemisLog implements ReceiptedLog {
  private static final int FILE_BYTES = 10 << 20; // the default of journal-file-size
  private static final int NO_COMPACTING = 0;
  private static final int NO_RECLAIMING = -1;
  private static final int MOST_WRITES = 500; // the default of journal-max-io
  private static final int FLUSH_AFTER_NS = 100_000;
  private static final byte KIND = 1;

  private final SequentialFileFactory files;
  private final JournalImpl journal;
  private Receipts receipts;

  private ArtemisLog(File directory, boolean synced) {
    int bufferBytes = ArtemisConstants.DEFAULT_JOURNAL_BUFFER_SIZE_AIO;
    files =
        NativeLibrary.LOADED
            ? new AIOSequentialFileFactory(
                directory, bufferBytes, FLUSH_AFTER_NS, MOST_WRITES, false)
            : new NIOSequentialFileFactory(directory, true, bufferBytes, FLUSH_AFTER_NS, 1, false);
    files.setDatasync(synced);
    journal =
        new JournalImpl(
            FILE_BYTES,
            Math.max(2, (int) (Preallocation.bytes() / FILE_BYTES)),
            NO_RECLAIMING,
            NO_COMPACTING,
            0,
            files,
            "ackmark",
            "amq",
            files.getMaxIO());
  }

  static ForeignLog open(File directory, boolean synced) throws IOException {
    ArtemisLog log = new ArtemisLog(directory, synced);
    LibraryCall.attempt(log::load);
    return log;
  }

  private void load() throws Exception {
    journal.start();
    journal.loadInternalOnly();
    receipts = new Receipts(read((number, record) -> {}));
    journal.setCriticalErrorListener(
        (error, message, file) -> receipts.fail(new IOException(message, error)));
  }

  @Override
  public synchronized long append(ByteBuffer record) throws IOException {
    byte[] copy = new byte[record.remaining()];
    record.get(copy);
    Receipt receipt = receipts.next();
    LibraryCall.attempt(() ->
        journal.appendAddRecord(
            receipt.token(), KIND, new ByteArrayEncoding(copy), true, new Completion(receipt)));
    return receipt.token();
  }

  @Override
  public Receipts receipts() {
    return receipts;
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    LibraryCall.attempt(() -> read(visitor));
  }

  /** Returns the number of records. */
  private long read(RecordVisitor visitor) throws Exception {
    Visit visit = new Visit(visitor);
    for (JournalFile file : journal.orderFiles()) {
      try {
        JournalImpl.readJournalFile(files, file, visit);
      } catch (Exception e) { // Artemis wraps what the visitor throws
        throw e.getCause() instanceof IOException cause ? cause : e;
      }
    }
    return visit.count;
  }

  @Override
  public void close() throws IOException {
    LibraryCall.attempt(() -> {
      journal.stop();
      files.stop();
    });
  }

  private record Completion(Receipt receipt) implements IOCompletion {
    @Override
    public void done() {
      receipt.complete(null);
    }

    @Override
    public void onError(int code, String message) {
      receipt.completeExceptionally(new IOException(message + " (error " + code + ")"));
    }

    @Override
    public void storeLineUp() {
      // it is for completions that wait for several records
    }
  }

  /**
   * Ignores the records behind a missing one. Artemis has several writes in flight, and promises no
   * order among records that it has not acknowledged.
   */
  private static final class Visit implements JournalReaderCallback {
    private final RecordVisitor visitor;
    private long count;

    Visit(RecordVisitor visitor) {
      this.visitor = visitor;
    }

    @Override
    public void onReadAddRecord(RecordInfo record) throws IOException {
      if (record.id == count + 1) {
        visitor.visit(++count, ByteBuffer.wrap(record.data).asReadOnlyBuffer());
      }
    }
  }
}

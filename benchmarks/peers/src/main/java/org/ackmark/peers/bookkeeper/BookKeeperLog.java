package org.ackmark.peers.bookkeeper;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.peers.OrderedSender;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.AckTracker;
import org.ackmark.wal.spi.AckTrackingLog;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LibraryCall;
import org.apache.bookkeeper.bookie.BufferedChannel;
import org.apache.bookkeeper.bookie.Journal;
import org.apache.bookkeeper.bookie.LedgerDirsManager;
import org.apache.bookkeeper.conf.ServerConfiguration;
import org.apache.bookkeeper.proto.BookkeeperInternalCallbacks.WriteCallback;
import org.apache.bookkeeper.stats.NullStatsLogger;
import org.apache.bookkeeper.util.DiskChecker;

/**
 * Log adapter that writes records to a BookKeeper journal as the entries of a single ledger. {@code
 * append} returns the entry ID as the token that callers wait on.
 */
final class BookKeeperLog implements AckTrackingLog {
  private static final long LEDGER = 1;
  private static final int HEADER_BYTES = 2 * Long.BYTES; // the journal reads both identifiers

  private final AtomicLong syncs = new AtomicLong();
  private final File directory;
  private final Journal journal;
  private AckTracker receipts; // both set before the journal starts
  private OrderedSender<ByteBuf> sender;

  /** The journal stops where it fails, and reports no errors here. */
  private final WriteCallback written = (_, _, entry, _, _) -> receipts.acknowledge(entry);

  private BookKeeperLog(File directory) throws IOException {
    this.directory = directory;
    ServerConfiguration settings = new ServerConfiguration().setJournalFlushWhenQueueEmpty(true);
    File marks = new File(directory, "marks"); // the journal looks there for what it may delete
    LedgerDirsManager ledgers =
        new LedgerDirsManager(settings, new File[] {marks}, new DiskChecker(0.99f, 0.98f));
    journal =
        new Journal(
            0,
            directory,
            settings,
            ledgers,
            NullStatsLogger.INSTANCE,
            UnpooledByteBufAllocator.DEFAULT,
            () -> receipts.fail(new IOException("the journal has stopped"))) {
          @Override
          public BufferedChannelBuilder getBufferedChannelBuilder() {
            return CountedChannel::new;
          }
        };
  }

  /** Counts its syncs. */
  private final class CountedChannel extends BufferedChannel {
    CountedChannel(FileChannel file, int bufferBytes) throws IOException {
      super(UnpooledByteBufAllocator.DEFAULT, file, bufferBytes);
    }

    @Override
    public long forceWrite(boolean metadata) throws IOException {
      syncs.incrementAndGet();
      return super.forceWrite(metadata);
    }
  }

  static ForeignLog open(File directory) throws IOException {
    BookKeeperLog log = new BookKeeperLog(directory);
    log.syncLastFile();
    long[] last = {0};
    log.replay((number, _) -> last[0] = number);
    log.receipts = new AckTracker(last[0]);
    log.sender = new OrderedSender<>(log.receipts, log::add);
    log.journal.start();
    return log;
  }

  /**
   * A killed process may have left records in the page cache only. A bookie stores them in its
   * ledgers before it goes on.
   */
  private void syncLastFile() throws IOException {
    List<Long> files = Journal.listJournalIds(directory, null);
    if (!files.isEmpty()) {
      File last = new File(directory, Long.toHexString(files.getLast()) + ".txn");
      try (FileChannel channel = FileChannel.open(last.toPath(), StandardOpenOption.WRITE)) {
        channel.force(true);
      }
    }
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    long token;
    synchronized (this) {
      token = receipts.next();
    }
    ByteBuf entry = PooledByteBufAllocator.DEFAULT.buffer(HEADER_BYTES + record.remaining());
    sender.send(token, entry.writeLong(LEDGER).writeLong(token).writeBytes(record));
    return token;
  }

  private void add(long token, ByteBuf entry) throws InterruptedException {
    try {
      journal.logAddEntry(LEDGER, token, entry, /* ackBeforeSync= */ false, written, null);
    } finally {
      entry.release();
    }
  }

  @Override
  public AckTracker receipts() {
    return receipts;
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    AtomicLong next = new AtomicLong(1);
    for (long file : Journal.listJournalIds(directory, null)) {
      journal.scanJournal(file, 0, (version, offset, entry) -> visit(entry, next, visitor), false);
    }
  }

  /** Visits whatever the journal returns, torn or not. */
  private static void visit(ByteBuffer entry, AtomicLong next, RecordVisitor visitor)
      throws IOException {
    entry.position(Math.min(entry.limit(), entry.position() + HEADER_BYTES));
    visitor.visit(next.getAndIncrement(), entry.slice().asReadOnlyBuffer());
  }

  @Override
  public long syncs() {
    return syncs.get();
  }

  @Override
  public void close() throws IOException {
    try {
      LibraryCall.attempt(receipts::drain); // the journal drops what it has not written
    } finally {
      journal.shutdown();
    }
  }
}

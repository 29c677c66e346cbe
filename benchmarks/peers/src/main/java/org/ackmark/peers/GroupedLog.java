package org.ackmark.peers;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.peers.Receipts.Receipt;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignLog;

/**
 * Group commit for a log that can only write and sync: one thread gives it all records that have
 * come in since its last sync, and acknowledges them after the next.
 */
public final class GroupedLog implements ReceiptedLog {
  /** A log that can write several records with one sync. One thread writes. */
  public interface Store extends AutoCloseable {
    /** Returns how many records it held when it was opened. */
    long records();

    /** Appends records in this order. All are as safe as the log promises when it returns. */
    void write(List<byte[]> records) throws Exception;

    /** Visits every record, as {@link ForeignLog#replay} does; nothing is written meanwhile. */
    void replay(RecordVisitor visitor) throws Exception;

    /** Returns how often the log has called sync since it was opened; -1 if it can't tell. */
    long syncs();

    @Override
    void close() throws IOException;
  }

  private final Store store;
  private final Receipts receipts;
  private final Thread writer;
  private List<byte[]> records = new ArrayList<>(); // these three guarded by this
  private List<Receipt> pending = new ArrayList<>();
  private boolean closing;

  /** Takes over a store, and closes it in the end. */
  public GroupedLog(Store store) {
    this.store = store;
    this.receipts = new Receipts(store.records());
    this.writer = Thread.ofPlatform().daemon().name("group-commit").start(this::work);
  }

  @Override
  public synchronized long append(ByteBuffer record) throws IOException {
    if (closing) {
      throw new IOException("the log is closed");
    }
    byte[] copy = new byte[record.remaining()];
    record.get(copy);
    Receipt receipt = receipts.next();
    records.add(copy);
    pending.add(receipt);
    if (pending.size() == 1) {
      notifyAll();
    }
    return receipt.token();
  }

  private void work() {
    try {
      for (List<Receipt> group = writeNext(); !group.isEmpty(); group = writeNext()) {
        group.forEach(receipt -> receipt.complete(null));
      }
    } catch (Exception | Error e) {
      receipts.fail(e instanceof IOException known ? known : new IOException(e.toString(), e));
    }
  }

  /** Returns the records that it has made durable; none once the log is closed. */
  private List<Receipt> writeNext() throws Exception {
    List<byte[]> batch;
    List<Receipt> group;
    synchronized (this) {
      while (pending.isEmpty() && !closing) {
        wait();
      }
      batch = records;
      group = pending;
      records = new ArrayList<>(batch.size());
      pending = new ArrayList<>(batch.size());
    }
    if (!batch.isEmpty()) {
      synchronized (store) {
        store.write(batch);
      }
    }
    return group;
  }

  @Override
  public Receipts receipts() {
    return receipts;
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    LibraryCall.attempt(() -> {
      synchronized (store) {
        store.replay(visitor);
      }
    });
  }

  @Override
  public long syncs() {
    return store.syncs();
  }

  @Override
  public void close() throws IOException {
    synchronized (this) {
      closing = true;
      notifyAll();
    }
    LibraryCall.attempt(writer::join);
    store.close();
  }
}

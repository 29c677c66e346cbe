package org.ackmark.peers.artemis;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.ackmark.wal.spi.AckTracker;
import org.apache.activemq.artemis.api.core.ActiveMQBuffer;
import org.apache.activemq.artemis.core.journal.EncodingSupport;
import org.apache.activemq.artemis.core.journal.IOCompletion;

/**
 * An in-flight Artemis journal record; the object is reused after acknowledgement. Holds a copy of
 * the data, because the journal encodes records on its own thread after {@code append} has
 * returned.
 */
final class PendingRecord implements EncodingSupport, IOCompletion {
  private final AckTracker receipts;
  private byte[] bytes = new byte[0];
  private int length;
  private long token;

  PendingRecord(AckTracker receipts) {
    this.receipts = receipts;
  }

  void assign(long token) {
    this.token = token;
  }

  void copy(ByteBuffer record) {
    length = record.remaining();
    if (length > bytes.length) {
      bytes = new byte[length];
    }
    record.get(record.position(), bytes, 0, length);
  }

  boolean isFree() {
    return !receipts.isPending(token);
  }

  @Override
  public int getEncodeSize() {
    return length;
  }

  @Override
  public void encode(ActiveMQBuffer buffer) {
    buffer.writeBytes(bytes, 0, length);
  }

  @Override
  public void decode(ActiveMQBuffer buffer) {
    throw new UnsupportedOperationException(
        "decode is not supported: records are replayed as raw bytes");
  }

  @Override
  public void done() {
    receipts.acknowledge(token);
  }

  @Override
  public void onError(int code, String message) {
    receipts.fail(new IOException(message + " (error " + code + ")"));
  }

  @Override
  public void storeLineUp() {
    // it is for completions that wait for several records
  }
}

package org.ackmark.wal.spi;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.RecordVisitor;

/**
 * The minimal interface that a third-party log implements so that Ackmark can benchmark and
 * crash-test it. Implementations must be thread-safe.
 */
public interface ForeignLog extends AutoCloseable {

  /**
   * Appends a copy of a record to the log.
   *
   * @return a token for {@link #await}; tokens ascend in the log's own order
   */
  long append(ByteBuffer record) throws IOException;

  /**
   * Blocks until the record of {@code token} is acknowledged with the durability stated by {@link
   * LogProvider#guarantee}.
   */
  void await(long token) throws IOException, InterruptedException;

  /**
   * Calls {@code listener} once the record of {@code token} is acknowledged, or with the reason why
   * it can't be. Does not block. The listener may append and register further listeners; it doesn't
   * block either. {@link #close} calls every listener before it returns.
   *
   * @return false if this log has no callbacks, and will not call the listener: the caller then
   *     needs a thread that waits in {@link #await(long)}
   */
  default boolean await(long token, AckListener listener) {
    return false;
  }

  /** Visits every record in the log, in the log's order; {@code lsn} counts them from 1. */
  void replay(RecordVisitor visitor) throws IOException;

  /**
   * Lets the log remove any records before that of {@code token}; it may keep some, and a crash may
   * bring some back. That record or a later one is acknowledged, and was appended since the log was
   * opened. May block, while other threads append. Called only if {@link
   * LogProvider#removesRecords}.
   */
  default void removeBefore(long token) throws IOException {
    throw new UnsupportedOperationException("removesRecords() needs removeBefore(token)");
  }

  /** Returns the number of sync calls since the log was opened; -1 when that is unknown. */
  default long syncs() {
    return -1;
  }

  /** Returns normally only if every appended record has the log's guarantee and it is closed. */
  @Override
  void close() throws IOException;
}

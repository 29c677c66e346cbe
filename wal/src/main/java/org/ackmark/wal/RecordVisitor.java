package org.ackmark.wal;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Receives records during a replay, in LSN order, on the thread that replays.
 *
 * <p>A visitor may block, and may call the log to append, commit or replay records. It may also
 * discard processed records with {@link Wal#truncateBefore}. A visitor must not call {@link
 * Wal#truncateAfter}, {@link Wal#skipTo}, {@link Wal#follow} or {@link Wal#close}. These methods
 * would prevent the current replay from finishing, so they throw {@link IllegalStateException}. An
 * exception thrown by the visitor ends the replay, but does not affect the log.
 */
@FunctionalInterface
public interface RecordVisitor {
  /**
   * Called for each record.
   *
   * @param lsn the record's LSN
   * @param record the record's bytes; read-only, valid only during the call
   * @throws IOException to end the replay; the caller of the replay gets this exception
   */
  void visit(long lsn, ByteBuffer record) throws IOException;
}

package org.ackmark.wal;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Receives records during a replay, in LSN order, on the thread that replays.
 *
 * <p>A visitor may block, and may call the log: to append, commit, replay, or to discard processed
 * records with {@link Wal#truncateBefore}. Calls that would wait for its own replay, or keep it
 * from ending, throw {@link IllegalStateException}: {@link Wal#truncateAfter}, {@link Wal#skipTo},
 * {@link Wal#follow} and {@link Wal#close}. An exception thrown by the visitor ends only the
 * replay.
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

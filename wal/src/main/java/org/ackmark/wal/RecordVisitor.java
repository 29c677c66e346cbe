package org.ackmark.wal;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Receives records during a replay, in LSN order, on the thread that replays.
 *
 * <p>A visitor may block, and may call the log: to append, commit, replay, or to drop what it has
 * handled with {@link Wal#truncateBefore}. Calls that would wait for its own replay, or keep it
 * from ending, are refused with an {@link IllegalStateException}: {@link Wal#truncateAfter}, {@link
 * Wal#skipTo}, {@link Wal#follow} and {@link Wal#close}. Whatever it throws ends only the replay.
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

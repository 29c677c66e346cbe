package org.ackmark.wal.commit;

import java.io.IOException;
import org.ackmark.wal.Level;

/** Decides when a log writes and syncs. Variants differ in their policy. Thread-safe. */
public interface CommitPolicy {

  /** Blocks until the record is at {@code level}; throws when the log fails or closes before. */
  void await(long lsn, Level level) throws IOException, InterruptedException;

  /** Makes sure that a new listener's record reaches {@code level}, without blocking the caller. */
  void listenerAdded(Level level);

  /** Called by an appending thread that found the ring full; writes records to free space. */
  void makeRoom() throws IOException;

  /** Writes every record up to {@code lsn}, in order, and returns when no write is in flight. */
  void writeTo(long lsn) throws IOException;

  /**
   * Stops all writing until {@link #resume}; returns when no write is in flight, or the log has
   * ended.
   */
  default void pause() {}

  /** Allows writing again; the next record follows the durable LSN. */
  default void resume() {}

  /** Ends the policy's threads. Syncs nothing. */
  void close();
}

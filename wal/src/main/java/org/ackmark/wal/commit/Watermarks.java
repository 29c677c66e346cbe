package org.ackmark.wal.commit;

import java.io.IOException;
import org.ackmark.wal.Level;

/**
 * Reports the highest LSN at each durability level, and whether the log has failed or closed.
 * Thread-safe.
 */
public interface Watermarks {
  /** The highest LSN that has reached {@code level}. */
  long lsnAt(Level level);

  /**
   * Returns the exception describing the log's failure or closure; null while the log is running.
   */
  IOException ended();
}

package org.ackmark.wal.store;

import java.io.IOException;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;

/**
 * A factory that opens a key-value store's write-ahead log, and thereby selects the log variant.
 */
@FunctionalInterface
public interface LogOpener {
  /**
   * Opens the log in {@code disk} and takes the directory's lock. Blocks while the log recovers.
   *
   * @param knownDurableLsn an LSN up to which the log is known from external evidence to have been
   *     durable; a log that ends below it is damaged
   * @throws org.ackmark.wal.io.LogLockedException when the directory is in use by another log
   * @throws IOException when the log can't be opened
   */
  Wal open(Disk disk, long knownDurableLsn) throws IOException;

  /** Returns an opener for the log that {@code options} describe. */
  static LogOpener of(WalOptions options) {
    return (disk, knownDurableLsn) -> Wal.open(disk, options.withKnownDurableLsn(knownDurableLsn));
  }
}

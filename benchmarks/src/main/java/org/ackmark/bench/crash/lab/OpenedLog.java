package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.util.function.LongConsumer;
import org.ackmark.wal.Level;

/**
 * An open log or store under test. It accepts the records of a script in order, and is compared
 * with the script. One thread writes at a time; any number of others may wait.
 */
public interface OpenedLog extends AutoCloseable {
  long lastLsn();

  /**
   * Writes the next record of the script. Blocks only while the log's buffer is full.
   *
   * @param acknowledged called with the LSN on a thread of the log when the record is acknowledged;
   *     not called if the log fails. Null for no callback
   * @throws IOException if the log has failed; the record may exist nevertheless
   */
  void write(RecordScript script, LongConsumer acknowledged) throws IOException;

  /**
   * Blocks until a record has reached a level, if the log has levels.
   *
   * @param level null for the log's own, which is that of its acknowledgements
   * @throws IOException if the log has failed
   */
  void await(long lsn, Level level) throws IOException, InterruptedException;

  /** Throws an {@link IOException} if the log is known to have failed. */
  default void requireWorking() throws IOException {}

  /** Returns the last record that the log reports as durable; 0 if it reports none. */
  long durableLsn();

  /** Writes a snapshot, if there are snapshots. */
  void snapshot() throws IOException, InterruptedException;

  /** Cuts off what is after {@code lsn} while nobody writes. Returns false if it can't. */
  default boolean cutAfter(long lsn) throws IOException {
    return false;
  }

  /**
   * Reads and compares the whole content.
   *
   * @throws FaultException if it differs from the script up to {@link #lastLsn}
   * @throws IOException if it can't be read
   */
  void compare(RecordScript script) throws IOException;

  /**
   * Reads the records that exist now, while others write and truncate, if the log allows that.
   *
   * @param reading called before each record
   * @throws FaultException if a record differs from the script
   * @throws IOException if it can't be read
   */
  default void read(RecordScript script, Runnable reading) throws IOException {}

  @Override
  void close() throws IOException;
}

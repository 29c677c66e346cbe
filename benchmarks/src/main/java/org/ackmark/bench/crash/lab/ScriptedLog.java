package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.util.function.LongConsumer;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.wal.Level;

/**
 * An open log or store under test. It accepts the records of a script in order, and is compared
 * with the script. One thread writes at a time; any number of others may wait.
 */
public interface ScriptedLog extends AutoCloseable {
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
   * @param level null for the level at which the log acknowledges
   * @throws IOException if the log has failed
   */
  void await(long lsn, Level level) throws IOException, InterruptedException;

  /** Throws an {@link IOException} if the log is known to have failed. */
  default void requireWorking() throws IOException {}

  /** Returns the last record that the log reports as durable; 0 if it reports none. */
  long durableLsn();

  /** Writes a snapshot, if there are snapshots. */
  void snapshot() throws IOException, InterruptedException;

  /**
   * Truncates the records after {@code lsn}; no thread may write meanwhile. Returns false if that
   * is not possible.
   */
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

  @FunctionalInterface
  interface Opening {
    ScriptedLog open() throws IOException;
  }

  /** A further test of a valid log, before it is closed. */
  @FunctionalInterface
  interface Sequel {
    void with(ScriptedLog log) throws IOException;
  }

  /** Recovers and reads a log. All errors become part of the result. */
  static RecoveryFinding inspect(Opening opening, RecordScript script) {
    return inspect(opening, script, log -> {});
  }

  /**
   * Recovers and reads a log. Passes it to {@code sequel} before closing it, if it has no fault.
   */
  static RecoveryFinding inspect(Opening opening, RecordScript script, Sequel sequel) {
    long startNs = System.nanoTime();
    try (ScriptedLog log = opening.open()) {
      long recoveryNs = System.nanoTime() - startNs;
      long lsn = log.lastLsn();
      log.compare(script);
      sequel.with(log);
      return RecoveryFinding.valid(lsn, recoveryNs);
    } catch (FaultException e) {
      return new RecoveryFinding(
          e.validLsn(), e.fault(), e.getMessage(), System.nanoTime() - startNs);
    } catch (IOException | RuntimeException | Error e) { // any error counts as a refusal
      return new RecoveryFinding(
          0, ContentFault.REFUSED, e.toString(), System.nanoTime() - startNs);
    }
  }
}

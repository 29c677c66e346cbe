package org.ackmark.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;

/**
 * A write-ahead log. Records are appended, acknowledged when they reach the requested durability
 * level, and replayed in order after a crash.
 *
 * <p>Any number of threads may append records and wait for their acknowledgement. Log sequence
 * numbers (LSNs) are consecutive and start at 1. An LSN is reused if its record was truncated or
 * lost in a crash. An acknowledged record is lost only in a crash that {@link #guarantee} does not
 * cover.
 *
 * <p>Three LSNs, called watermarks, track the log's progress: {@code appendedLsn >= writtenLsn >=
 * durableLsn}. A value of 0 means "no record yet". Records are acknowledged in LSN order. {@link
 * #durableLsn} never exceeds what is on the device, and decreases only through {@link
 * #truncateAfter} and {@link #skipTo}.
 *
 * <p>The first write or sync error puts the log permanently into a failed state. Calls that are
 * waiting for an already durable record still succeed. All other waiting calls, and all later calls
 * to append or await a record, fail with a {@link WalFailedException}. No sync is retried, and
 * nothing more is acknowledged. {@link #replay} and {@link #close} still work. To append again,
 * close the log and open it again; if the disk was full, free space first. Records that were not
 * acknowledged may then be in the log or missing.
 *
 * <p>The log can be called from any kind of thread, including virtual threads, {@code ForkJoinPool}
 * workers and event loops. The log runs no application code except listeners and visitors. A
 * waiting thread that is interrupted gets an {@link InterruptedException}. If many threads are
 * waiting, the exception may be delayed by up to 50 ms. An interrupt does not affect the log or its
 * files.
 *
 * <p>If a call throws an {@link Error}, for example because the heap or stack is exhausted, the log
 * either keeps working or fails permanently with that error as the cause.
 */
public interface Wal extends AutoCloseable {

  /**
   * Opens the log in a directory and recovers its records. Creates the directory and its parents if
   * they are missing; their names are durable when this method returns. Blocks while it reads and
   * repairs the log.
   *
   * @throws CorruptLogException when durable data is corrupt or missing; the files are left
   *     unchanged
   * @throws org.ackmark.wal.io.LogLockedException when the directory is in use by another log
   * @throws IllegalArgumentException when the variant is memory-mapped and {@code options} specify
   *     {@link Preallocation#APPEND}, since a mapped file can't grow
   * @throws IOException when reading or writing fails, or this system does not support the variant
   */
  static Wal open(Path directory, WalOptions options) throws IOException {
    return options.variant() == Variant.MEMORY
        ? EngineLoader.engine().openInMemory(options)
        : open(new PosixDisk(directory), options);
  }

  /** Opens a log like {@link #open(Path, WalOptions)}, on any disk. */
  static Wal open(Disk disk, WalOptions options) throws IOException {
    return options.variant() == Variant.MEMORY
        ? EngineLoader.engine().openInMemory(options)
        : EngineLoader.engine().open(disk, options);
  }

  /**
   * Copies a record into the log. Gives no durability guarantee; call {@link #commit} or {@link
   * #await} to wait for durability.
   *
   * <p>Blocks while the log's buffer is full. The position of {@code record} does not change.
   *
   * @param record 1 byte to 64 MiB remaining
   * @return the record's LSN
   * @throws IllegalArgumentException when the record is empty or too large
   * @throws IOException when the log has failed or is closed
   */
  long append(ByteBuffer record) throws IOException;

  /**
   * Like {@link #append}, but neither waits for the disk nor calls it. Succeeds whenever all
   * earlier records are at {@link Level#WRITTEN} and no other thread appends.
   *
   * <p>This default calls {@link #append}, and may block; Ackmark's logs on a disk do not.
   *
   * @return the record's LSN; 0 if the log has no room now, and nothing was appended
   */
  default long tryAppend(ByteBuffer record) throws IOException {
    return append(record);
  }

  /**
   * Blocks until the record is at {@code level}. If that level is above the log's own, the log acts
   * at once (an asynchronous log syncs now). If it is below, the call returns as soon as the record
   * reaches it.
   *
   * <p>After a truncation, LSNs are reused. This call waits for the record that has {@code lsn}
   * when the call begins: it fails when that record is truncated, whatever happens to a later
   * record with the same LSN.
   *
   * @throws IllegalArgumentException when no record has {@code lsn}, or this log can never reach
   *     {@code level}
   * @throws IOException when the log fails, is closed, or loses the record to a truncation before
   *     the level is reached
   * @throws InterruptedException when interrupted while waiting; the record may still become
   *     durable
   */
  void await(long lsn, Level level) throws IOException, InterruptedException;

  /**
   * Like {@link #await(long, Level)}, but returns without waiting and calls {@code listener} once,
   * when the record is at {@code level} or can no longer reach it.
   */
  void await(long lsn, Level level, AckListener listener) throws IOException;

  /**
   * Blocks until the record is acknowledged at the log's own {@link #level}; throws the same
   * exceptions as {@link #await(long, Level)}.
   */
  default void commit(long lsn) throws IOException, InterruptedException {
    await(lsn, level());
  }

  /** Like {@link #commit(long)}, but returns without waiting and calls {@code listener} once. */
  default void commit(long lsn, AckListener listener) throws IOException {
    await(lsn, level(), listener);
  }

  /**
   * Returns whether the current thread runs this log's listeners, and therefore must not wait for a
   * listener. Returns false if unknown.
   */
  default boolean isCompletionThread() {
    return false;
  }

  /**
   * Returns whether each commit gets a sync of its own, as with {@link Variant.Policy#PER_COMMIT}.
   * A caller that batches records, such as a replica, should then wait for each of them. Returns
   * false if unknown.
   */
  default boolean syncsEachCommit() {
    return false;
  }

  /**
   * Returns whether a wait for {@link Level#SYNCED} may include a {@linkplain WalOptions group
   * commit delay}. A thread that has other work, such as a network thread, should then add a
   * listener instead of blocking. Returns false if unknown.
   */
  default boolean delaysSyncs() {
    return false;
  }

  /** The level at which {@link #commit} acknowledges. */
  Level level();

  /** Returns the durability guarantee for records acknowledged by {@link #commit}. */
  Guarantee guarantee();

  /** The low-water mark: the lowest LSN that {@link #replay} can start from; 1 in a new log. */
  long firstLsn();

  /** LSN of the last record appended; {@code firstLsn() - 1} when there is none. */
  long appendedLsn();

  /**
   * LSN up to which every record is at {@link Level#WRITTEN}: the operating system holds it. An
   * asynchronous log holds this LSN back while too much is written and not synced.
   */
  long writtenLsn();

  /** LSN up to which every record was flushed to the device. */
  long durableLsn();

  /**
   * Visits every record from {@code fromLsn} to the LSN that was written when the call began. These
   * can include records whose commit never returned, also after a crash. Other threads may append
   * meanwhile. Blocks only to read, and while the log is being truncated. {@link RecordVisitor}
   * says which calls the visitor may make.
   *
   * @return the LSN of the last record visited, {@code fromLsn - 1} when there was none
   * @throws IllegalArgumentException when {@code fromLsn < firstLsn()}
   * @throws CorruptLogException when a record in that range can't be read back
   * @throws IOException when reading fails, the log is closed, or {@code visitor} throws it
   */
  long replay(long fromLsn, RecordVisitor visitor) throws IOException;

  /**
   * Like {@link #replay(long, RecordVisitor)}, but ends after {@code toLsn} even if later records
   * exist. {@code replay(lsn, lsn, visitor)} reads one record, and {@code replay(fromLsn,
   * durableLsn(), visitor)} reads only durable records.
   *
   * <p>This default reads to the end and skips the rest; Ackmark's logs stop at {@code toLsn}.
   */
  default long replay(long fromLsn, long toLsn, RecordVisitor visitor) throws IOException {
    long[] lastLsn = {fromLsn - 1};
    replay(
        fromLsn,
        (lsn, record) -> {
          if (lsn <= toLsn) {
            visitor.visit(lsn, record);
            lastLsn[0] = lsn;
          }
        });
    return lastLsn[0];
  }

  /**
   * Visits every record from {@code fromLsn} on as soon as it is at {@code level}, on the calling
   * thread, and sleeps when there is none. Triggers no write or sync. Blocks until the log is
   * closed or an exception is thrown. Records not visited by then can be replayed after the log is
   * reopened.
   *
   * <p>This default polls for new records every millisecond, and does not notice a truncation;
   * Ackmark's logs wake the thread.
   *
   * @param fromLsn from {@code firstLsn()} to {@code appendedLsn() + 1}
   * @param level {@link Level#WRITTEN} or {@link Level#SYNCED}
   * @return the LSN of the last record for which the visitor returned, {@code fromLsn - 1} when
   *     there was none; also if a call of the visitor was refused because the log is being closed
   * @throws IllegalArgumentException when {@code fromLsn} is outside that range, or no record of
   *     this log can be read at {@code level}
   * @throws IOException when the log has failed and its durable records were visited; when a
   *     truncation removes a record that was visited, or the low-water mark passes an unvisited
   *     record; and for the same reasons as a replay
   * @throws InterruptedException when the thread is interrupted
   */
  default long follow(long fromLsn, Level level, RecordVisitor visitor)
      throws IOException, InterruptedException {
    if (level == Level.RECEIVED || level() == Level.RECEIVED) {
      throw new IllegalArgumentException(
          "level="
              + level
              + ": following a log requires level WRITTEN or SYNCED, and a log that supports that"
              + " level");
    }
    long lastLsn = fromLsn - 1;
    while (true) {
      try {
        lastLsn = replay(lastLsn + 1, level == Level.SYNCED ? durableLsn() : writtenLsn(), visitor);
      } catch (WalClosedException e) {
        return lastLsn;
      }
      Thread.sleep(1);
    }
  }

  /**
   * Raises the low-water mark: records below {@code lsn} are no longer needed. The mark is durable
   * in the log before any segment is deleted or recycled. Blocks for a sync. Running replays still
   * visit all their records, whose segments are freed afterwards. Does nothing when {@code lsn} is
   * at or below the current mark.
   *
   * <p>A log that never syncs by itself, such as {@link Variant#BUFFERED}, raises its durable LSN
   * only on request: call {@code await(lsn - 1, Level.SYNCED)} first.
   *
   * @throws IllegalArgumentException when {@code lsn > durableLsn() + 1}
   * @throws IOException when the log has failed or is closed, or fails during the call
   */
  void truncateBefore(long lsn) throws IOException;

  /**
   * Removes the records above {@code lsn} and starts a new epoch. When this method returns, the
   * remaining records and the truncation are durable. Threads and listeners that wait for a removed
   * record get an {@link IOException}. Blocks until running replays end. The caller must make sure
   * that no thread appends during the call.
   *
   * @throws IllegalArgumentException unless {@code firstLsn() - 1 <= lsn <= appendedLsn()}
   * @throws UnsupportedOperationException when this log can't be truncated, such as an in-memory
   *     log
   * @throws IOException when the log has failed or is closed, or fails during the call
   */
  void truncateAfter(long lsn) throws IOException;

  /**
   * Removes every record and continues at {@code lsn}. This is durable when the method returns;
   * after a crash during the call the log is either unchanged, or empty with {@code lsn} as its
   * low-water mark. Meant for a replica that received the earlier records in another way, for
   * example as a snapshot. Threads and listeners that wait for a record get an {@link IOException}.
   * The caller must make sure that no thread appends during the call.
   *
   * @throws IllegalArgumentException when {@code lsn < firstLsn()}
   * @throws UnsupportedOperationException when this log can't skip records, such as a replicated
   *     one
   * @throws IOException when the log has failed or is closed, or fails during the call
   */
  void skipTo(long lsn) throws IOException;

  /**
   * Deletes the log's spare segment files, to make room for another file on the same disk. Call it
   * after a {@link org.ackmark.wal.io.NoSpaceException}. The log makes no new spares until it next
   * removes a segment or is opened again. No record is affected. Blocks on disk I/O.
   *
   * <p>This default does nothing and returns false.
   *
   * @return whether spares may have held space, so that one more attempt can succeed
   * @throws IOException when a file can't be deleted, or the log is closed
   */
  default boolean releaseSpares() throws IOException {
    return false;
  }

  /**
   * Returns the log's directory, where a backup looks for a store's snapshot; empty if unknown. A
   * log that wraps another must pass this call on, as {@link ForwardingWal} does.
   */
  default Optional<Disk> directory() {
    return Optional.empty();
  }

  /**
   * Returns a number for the opening, truncation or leader's term after which a record was
   * appended; 0 if unknown. While a log gives the same number for an LSN, no record up to that LSN
   * was replaced, so a backup need not compare them. The record may have been discarded. Does not
   * block.
   */
  default long originOf(long lsn) {
    return 0;
  }

  /** Returns the operation counts since this log was opened. */
  WalCounters counters();

  /**
   * Syncs all appended records, writes and syncs a clean-shutdown marker (seal), completes every
   * listener and releases the files. <b>Any call returns normally only if every appended record is
   * durable and the files are released.</b> On a failed log it completes the listeners and releases
   * the files, syncs nothing, and then throws unless every record was durable already.
   *
   * <p>A second call, as from a shutdown hook, waits for the first, and throws if that has failed.
   *
   * <p>As soon as this call begins, every new append, await, replay and truncation is refused with
   * a {@link WalClosedException}, even on a failed log and for records that are durable. Watermarks
   * and counters can still be read. Calls that are already running end as usual or get the same
   * exception. Threads and listeners that already wait succeed, because this method makes their
   * records durable, unless that fails.
   *
   * <p>Blocks until running replays, truncations and listeners end. If it throws an {@link Error},
   * the directory may still be locked, and another call finishes the closing.
   *
   * @throws WalFailedException when a write or sync has failed, in this call or earlier, so that
   *     records may be lost; the log is closed, and can be opened again
   */
  @Override
  void close() throws IOException;
}

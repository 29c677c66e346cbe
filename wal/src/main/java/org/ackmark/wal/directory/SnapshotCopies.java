package org.ackmark.wal.directory;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.LogFile;

/**
 * Copies key-value store snapshots between directories in chunks. A replica needs a snapshot when
 * the log records it lacks have already been deleted. Any thread may read the source snapshot, even
 * while its store is running. Only one thread at a time may write a copy, and only to a directory
 * with no open store.
 *
 * <p>Until {@link #publish} is called, a copy has a temporary name, so no key-value store will load
 * it. Before publishing, call {@link #seal}, which checks that the copy is complete and makes it
 * durable.
 */
public interface SnapshotCopies {
  /** The service by which the store provides the copies, and keeps its file format private. */
  interface Provider {
    SnapshotCopies in(Disk disk);
  }

  /** Gives access to the snapshots in {@code disk}, including later ones. */
  static SnapshotCopies in(Disk disk) {
    return SnapshotProvider.get().in(disk);
  }

  /**
   * Whether the log has written records, and the first few are all a store's. Blocks on disk I/O.
   */
  boolean holdsStoreRecords(Wal log) throws IOException;

  /**
   * Returns the LSN of the newest snapshot; 0 when there is none. The snapshot's name is durable
   * when this method returns, even if the store has not synced it yet, so records that the snapshot
   * holds may be deleted.
   */
  long newestLsn() throws IOException;

  /**
   * The LSNs of the snapshots beside this log, newest first. Includes damaged ones, but not an
   * application's own files with such names. Blocks on disk I/O.
   */
  List<Long> lsns(Wal log) throws IOException;

  /** Returns a check of that snapshot, which has read nothing yet. */
  Check check(long lsn);

  /** {@linkplain LogFile#evict Evicts} a snapshot, so that the next check reads the device. */
  void evict(long lsn) throws IOException;

  /**
   * Reads a part of a snapshot. Blocks on disk I/O.
   *
   * @return at most {@code maxBytes} bytes from {@code offset}; fewer only at the end
   * @throws java.nio.file.NoSuchFileException when a newer snapshot has replaced this one
   */
  ByteBuffer read(long lsn, long offset, int maxBytes) throws IOException;

  /**
   * Opens a snapshot for reading. It stays readable, and keeps its space on the disk, until it is
   * closed, even if a newer snapshot replaces it.
   *
   * @throws java.nio.file.NoSuchFileException when a newer snapshot has replaced it already
   */
  Original open(long lsn) throws IOException;

  /** The length of a snapshot's file in bytes. */
  long sizeBytes(long lsn) throws IOException;

  /**
   * Writes a part of a copy, which is not durable yet. A part at offset 0 starts a new copy and
   * deletes every unfinished one. Syncs after every 4 MiB, so that a log on the same device never
   * waits for the whole copy.
   */
  void write(long lsn, long offset, ByteBuffer bytes) throws IOException;

  /**
   * Checks the part of a copy that was written since the last call, so that {@link #seal} has
   * little left to do. The parts must be written in order. Blocks on disk I/O.
   *
   * @throws IOException a {@code CorruptSnapshotException}, when the copy is damaged
   */
  void checkWritten(long lsn) throws IOException;

  /** Whether there is a copy of this snapshot that has not been published. */
  boolean holdsCopy(long lsn) throws IOException;

  /** Deletes every copy that has not been published. A crash may bring it back. */
  void discard() throws IOException;

  /**
   * Checks the rest of a copy, one chunk at a time, and makes it durable under its temporary name.
   * Blocks on disk I/O.
   *
   * @throws IOException a {@code CorruptSnapshotException}, when the copy is not a complete
   *     snapshot
   */
  void seal(long lsn) throws IOException;

  /**
   * Gives a sealed copy its final name and deletes older snapshots. The name is durable when this
   * method returns. Idempotent.
   */
  void publish(long lsn) throws IOException;

  /** The check of one snapshot, in steps of about 1 MiB. It keeps no file open. Not thread-safe. */
  interface Check {
    /**
     * Blocks on disk I/O.
     *
     * @return whether the whole snapshot has been found sound
     * @throws IOException a {@code CorruptSnapshotException}, when it is damaged
     * @throws NoSuchFileException when it was removed or replaced
     */
    boolean advance() throws IOException;
  }

  /** An open snapshot that is being copied. Its methods block on disk I/O. */
  interface Original extends Closeable {
    /** The length of the file in bytes. */
    long sizeBytes() throws IOException;

    /** Returns at most {@code maxBytes} bytes from {@code offset}; fewer only at the end. */
    ByteBuffer read(long offset, int maxBytes) throws IOException;
  }
}

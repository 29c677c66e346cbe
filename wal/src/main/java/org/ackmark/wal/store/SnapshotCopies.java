package org.ackmark.wal.store;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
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
public final class SnapshotCopies {
  private final Disk disk;
  private final SnapshotFiles files;
  private volatile long durablyNamedLsn;
  private SnapshotReader checker; // has checked the beginning of the copy; null if none has

  /** Gives access to the snapshots in {@code disk}, including later ones. */
  public SnapshotCopies(Disk disk) {
    this.disk = disk;
    this.files = new SnapshotFiles(disk);
  }

  /**
   * Returns the LSN of the newest snapshot; 0 when there is none. The snapshot's name is durable
   * when this method returns, even if the store has not synced it yet, so records that the snapshot
   * holds may be deleted.
   */
  public long newestLsn() throws IOException {
    long lsn = SnapshotFiles.highestLsn(disk);
    if (lsn > durablyNamedLsn) {
      disk.sync();
      durablyNamedLsn = lsn;
    }
    return lsn;
  }

  /**
   * The LSNs of the snapshots beside this log, newest first. Includes damaged ones, but not an
   * application's own files with such names. Blocks on disk I/O.
   */
  public List<Long> lsns(Wal log) throws IOException {
    List<Long> lsns = new ArrayList<>();
    for (long lsn : files.liveLsnsDescending()) {
      try {
        if (Author.isSnapshot(disk, lsn, () -> Author.of(log))) {
          lsns.add(lsn);
        }
      } catch (NoSuchFileException e) { // a newer one has replaced it
        return lsns(log);
      }
    }
    return lsns;
  }

  /** The check of one snapshot, in steps of about 1 MiB. It keeps no file open. Not thread-safe. */
  public interface Check {
    /**
     * Blocks on disk I/O.
     *
     * @return whether the whole snapshot has been found sound
     * @throws CorruptSnapshotException when it is damaged
     * @throws NoSuchFileException when it was removed or replaced
     */
    boolean advance() throws IOException;
  }

  /** Returns a check of that snapshot, which has read nothing yet. */
  public Check check(long lsn) {
    SnapshotReader reader = new SnapshotReader(SnapshotName.of(lsn), lsn, _ -> {});
    return () -> {
      try (OpenSnapshot snapshot = files.open(lsn)) {
        return reader.readSome(snapshot.file(), SnapshotFormat.CHUNK_BYTES / 2);
      }
    };
  }

  /** {@linkplain LogFile#evict Evicts} a snapshot, so that the next check reads the device. */
  public void evict(long lsn) throws IOException {
    try (OpenSnapshot snapshot = files.open(lsn)) {
      snapshot.file().evict();
    }
  }

  /**
   * Reads a part of a snapshot. Blocks on disk I/O.
   *
   * @return at most {@code maxBytes} bytes from {@code offset}; fewer only at the end
   * @throws java.nio.file.NoSuchFileException when a newer snapshot has replaced this one
   */
  public ByteBuffer read(long lsn, long offset, int maxBytes) throws IOException {
    try (Original original = open(lsn)) {
      return original.read(offset, maxBytes);
    }
  }

  /**
   * Opens a snapshot for reading. It stays readable, and keeps its space on the disk, until it is
   * closed, even if a newer snapshot replaces it.
   *
   * @throws java.nio.file.NoSuchFileException when a newer snapshot has replaced it already
   */
  public Original open(long lsn) throws IOException {
    return new Original(disk.open(SnapshotName.of(lsn), FileMethod.FDATASYNC));
  }

  /** An open snapshot that is being copied. Its methods block on disk I/O. */
  public static final class Original implements Closeable {
    private final LogFile file;

    private Original(LogFile file) {
      this.file = file;
    }

    /** The length of the file in bytes. */
    public long sizeBytes() throws IOException {
      return file.sizeBytes();
    }

    /** Returns at most {@code maxBytes} bytes from {@code offset}; fewer only at the end. */
    public ByteBuffer read(long offset, int maxBytes) throws IOException {
      try (Arena arena = Arena.ofConfined()) {
        MemorySegment part = arena.allocate(maxBytes);
        long bytes = file.read(part, 0, maxBytes, offset);
        byte[] copy = part.asSlice(0, bytes).toArray(ValueLayout.JAVA_BYTE);
        return ByteBuffer.wrap(copy).asReadOnlyBuffer();
      }
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }

  /** The length of a snapshot's file in bytes. */
  public long sizeBytes(long lsn) throws IOException {
    try (LogFile file = disk.open(SnapshotName.of(lsn), FileMethod.FDATASYNC)) {
      return file.sizeBytes();
    }
  }

  /**
   * Writes a part of a copy, which is not durable yet. A part at offset 0 starts a new copy and
   * deletes every unfinished one. Syncs after every 4 MiB, so that a log on the same device never
   * waits for the whole copy.
   */
  public void write(long lsn, long offset, ByteBuffer bytes) throws IOException {
    if (checker != null && !checker.isBefore(lsn, offset)) {
      checker = null; // checked bytes are overwritten
    }
    if (offset == 0) {
      discard();
      disk.create(SnapshotName.temporary(lsn), FileMethod.FDATASYNC).close();
    }
    try (Arena arena = Arena.ofConfined();
        LogFile file = disk.open(SnapshotName.temporary(lsn), FileMethod.FDATASYNC)) {
      MemorySegment part = arena.allocate(Math.max(1, bytes.remaining()));
      part.asByteBuffer().put(bytes.duplicate());
      file.write(part, 0, bytes.remaining(), offset);
      long sliceBytes = SnapshotWriter.SLICE_BYTES;
      if ((offset + bytes.remaining()) / sliceBytes > offset / sliceBytes) {
        file.sync();
      }
    }
  }

  /**
   * Checks the part of a copy that was written since the last call, so that {@link #seal} has
   * little left to do. The parts must be written in order. Blocks on disk I/O.
   *
   * @throws CorruptSnapshotException when the copy is damaged
   */
  public void checkWritten(long lsn) throws IOException {
    SnapshotReader reader = takeChecker(lsn);
    try (LogFile file = disk.open(SnapshotName.temporary(lsn), FileMethod.FDATASYNC)) {
      reader.readWritten(file);
    }
    checker = reader;
  }

  /** A reader that has failed is not used again. */
  private SnapshotReader takeChecker(long lsn) {
    SnapshotReader begun = checker;
    checker = null;
    return begun != null && begun.isBefore(lsn, Long.MAX_VALUE)
        ? begun
        : new SnapshotReader(SnapshotName.temporary(lsn), lsn, _ -> {});
  }

  /** Whether there is a copy of this snapshot that has not been published. */
  public boolean holdsCopy(long lsn) throws IOException {
    return disk.list().contains(SnapshotName.temporary(lsn));
  }

  /** Deletes every copy that has not been published. A crash may bring it back. */
  public void discard() throws IOException {
    checker = null;
    files.deleteTemporaries();
  }

  /**
   * Checks the rest of a copy, one chunk at a time, and makes it durable under its temporary name.
   * Blocks on disk I/O.
   *
   * @throws CorruptSnapshotException when the copy is not a complete snapshot
   */
  public void seal(long lsn) throws IOException {
    try (LogFile file = disk.open(SnapshotName.temporary(lsn), FileMethod.FDATASYNC)) {
      takeChecker(lsn).readRest(file);
      file.sync();
    }
    disk.sync();
  }

  /**
   * Gives a sealed copy its final name and deletes older snapshots. The name is durable when this
   * method returns. Idempotent.
   */
  public void publish(long lsn) throws IOException {
    if (holdsCopy(lsn)) {
      disk.rename(SnapshotName.temporary(lsn), SnapshotName.of(lsn));
    }
    disk.sync();
    if (files
        .lsnsDescending()
        .contains(lsn)) { // otherwise the copy was lost, and nothing replaces them
      files.deleteOlder(lsn);
    }
  }
}

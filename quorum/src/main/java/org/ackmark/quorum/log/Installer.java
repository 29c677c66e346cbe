package org.ackmark.quorum.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.ackmark.quorum.log.LogReply.Wants;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.store.CorruptSnapshotException;
import org.ackmark.wal.store.SnapshotCopies;

/**
 * Reads and installs snapshots for a lagging replica. A replica needs a snapshot when the log
 * records that it lacks have already been deleted. Snapshots exist only if the log backs a
 * key-value store. For any other log, the replica simply skips the deleted records. Thread-safe; a
 * copy is written and checked under this object's monitor, which appends do not need.
 */
final class Installer {
  /** The result of {@link #replacedLsn} without a store: every record may be deleted. */
  static final long NOTHING_TO_REPLACE = Long.MAX_VALUE - 1;

  private final Wal log;
  private final Optional<SnapshotCopies> copies;
  private volatile long snapshotLsn;
  private boolean closed; // guarded by this, like the next two
  private long takingLsn; // LSN of the copy being received
  private long takenBytes; // bytes of it so far

  Installer(Disk disk, Wal log, boolean snapshots) throws IOException {
    this.log = log;
    this.copies = snapshots ? Optional.of(new SnapshotCopies(disk)) : Optional.empty();
    this.snapshotLsn = snapshots ? copies.get().newestLsn() : 0;
  }

  boolean keepsSnapshots() {
    return copies.isPresent();
  }

  /** LSN of the newest snapshot in this directory; 0 when there is none. */
  long snapshotLsn() {
    return snapshotLsn;
  }

  /** Reads the directory again, because a store in it may have taken a new snapshot. */
  long newestLsn() throws IOException {
    if (copies.isPresent()) {
      snapshotLsn = copies.get().newestLsn();
    }
    return snapshotLsn;
  }

  /** The LSN up to which records may be deleted. */
  long replacedLsn() {
    return copies.isPresent() ? snapshotLsn : NOTHING_TO_REPLACE;
  }

  /** An open snapshot. Without a store it has no file, and stands for the deleted records. */
  record Source(long lsn, long sizeBytes, Optional<SnapshotCopies.Original> file) {
    LogRequest.Part part(long offset, int maxBytes) throws IOException {
      if (offset < 0 || offset > sizeBytes) {
        throw new IllegalArgumentException("offset=" + offset + " sizeBytes=" + sizeBytes);
      }
      ByteBuffer bytes =
          file.isPresent() ? file.get().read(offset, maxBytes) : ByteBuffer.allocate(0);
      return new LogRequest.Part(lsn, offset, bytes, offset + bytes.remaining() >= sizeBytes);
    }

    void close() {
      try {
        if (file.isPresent()) {
          file.get().close();
        }
      } catch (IOException e) {
        // the file was only read, so nothing is lost
      }
    }
  }

  /** Throws {@link NoSuchFileException} when a newer snapshot has replaced this one. */
  Source open(long lsn) throws IOException {
    if (copies.isEmpty()) {
      return new Source(log.firstLsn() - 1, 0, Optional.empty());
    }
    long sizeBytes = copies.get().sizeBytes(lsn);
    return new Source(lsn, sizeBytes, Optional.of(copies.get().open(lsn)));
  }

  LogReply read(LogRequest.FetchSnapshot request, int maxBytes) throws IOException {
    long lsn = request.offset() == 0 ? newestLsn() : request.lsn();
    try {
      Source source = open(lsn);
      try (Closeable _ = source::close) {
        return new LogReply.FetchedSnapshot(source.part(request.offset(), maxBytes));
      }
    } catch (NoSuchFileException e) {
      return new LogReply.Failed("snapshot lsn=" + lsn + " is gone: a newer one has replaced it");
    }
  }

  /**
   * Writes a part, and seals the copy after the last one. Blocks on disk I/O.
   *
   * @return the reply; empty when the copy is sealed
   */
  synchronized Optional<LogReply> receive(LogRequest.Part part) throws IOException {
    if (closed) {
      return Optional.of(new LogReply.Failed("the replica is closed"));
    }
    try {
      if (take(part) && part.last()) {
        return seal(part.lsn());
      }
    } catch (NoSpaceException e) {
      if (!log.releaseSpares()) {
        throw e;
      }
      takingLsn = 0; // it may have been a sync that failed, so the copy begins again
    }
    return Optional.of(new Wants(part.lsn(), part.lsn() == takingLsn ? takenBytes : 0));
  }

  /** Waits for a part that is being written, and refuses later ones. */
  synchronized void close() {
    closed = true;
  }

  /**
   * Writes a part if it is the next one; returns whether it was. The snapshots of one LSN are equal
   * on all replicas, so a copy goes on when its sender begins again.
   */
  private boolean take(LogRequest.Part part) throws IOException {
    if (part.offset() != (part.lsn() == takingLsn ? takenBytes : 0)) {
      return false;
    }
    try {
      if (copies.isPresent()) {
        copies.get().write(part.lsn(), part.offset(), part.bytes());
      }
    } catch (NoSuchFileException e) { // deleted by the store of a deposed leader on this node
      takingLsn = 0;
      takenBytes = 0;
      return false;
    }
    takingLsn = part.lsn();
    takenBytes = part.offset() + part.bytes().remaining();
    return true;
  }

  /** Makes the copy durable, under a name that no store reads; returns why it can't be used. */
  private Optional<LogReply> seal(long lsn) throws IOException {
    takingLsn = 0;
    takenBytes = 0;
    try {
      if (copies.isPresent()) {
        copies.get().seal(lsn);
      }
      return Optional.empty();
    } catch (CorruptSnapshotException | NoSuchFileException e) { // the next copy may be complete
      return Optional.of(
          new LogReply.Failed("the copy of snapshot lsn=" + lsn + " can't be used: " + e));
    }
  }

  /** Gives the sealed copy its final name, durably. */
  void publish(long lsn) throws IOException {
    if (copies.isPresent()) {
      copies.get().publish(lsn);
      snapshotLsn = Math.max(snapshotLsn, lsn);
    }
  }

  /** Replaces all records with a sealed copy. Can be repeated after a crash at any point. */
  void complete(long lsn) throws IOException {
    if (log.firstLsn() <= lsn) {
      log.skipTo(lsn + 1);
    }
    publish(lsn);
  }
}

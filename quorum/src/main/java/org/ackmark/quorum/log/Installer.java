package org.ackmark.quorum.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.ackmark.quorum.log.LogReply.Wants;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.store.CorruptSnapshotException;
import org.ackmark.wal.store.SnapshotCopies;

/**
 * Reads and installs snapshots for a lagging replica. A replica needs a snapshot when the log
 * records that it lacks have already been deleted. Snapshots exist only if the log backs a
 * key-value store. For any other log, the replica simply skips the deleted records. Used by one
 * thread at a time, except for {@link #snapshotLsn}.
 */
final class Installer {
  /** The result of {@link #replacedLsn} without a store: every record may be deleted. */
  static final long NOTHING_TO_REPLACE = Long.MAX_VALUE - 1;

  private final Wal log;
  private final Optional<SnapshotCopies> copies;
  private volatile long snapshotLsn;
  private long takingLsn; // LSN of the copy being received
  private long takenBytes; // bytes of it so far

  Installer(Disk disk, Wal log, boolean snapshots) throws IOException {
    this.log = log;
    this.copies = snapshots ? Optional.of(new SnapshotCopies(disk)) : Optional.empty();
    this.snapshotLsn = snapshots ? copies.get().newestLsn() : 0;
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

  LogReply read(LogRequest.FetchSnapshot request, int maxBytes) throws IOException {
    long lsn = request.offset() == 0 ? newestLsn() : request.lsn();
    try {
      return new LogReply.FetchedSnapshot(part(lsn, request.offset(), maxBytes));
    } catch (NoSuchFileException e) {
      return new LogReply.Failed("snapshot lsn=" + lsn + " is gone: a newer one has replaced it");
    }
  }

  /** Throws {@link NoSuchFileException} when a newer snapshot has replaced this one. */
  LogRequest.Part part(long lsn, long offset, int maxBytes) throws IOException {
    if (copies.isEmpty()) {
      return new LogRequest.Part(log.firstLsn() - 1, 0, ByteBuffer.allocate(0), true);
    }
    long sizeBytes = copies.get().sizeBytes(lsn);
    if (offset < 0 || offset > sizeBytes) {
      throw new IllegalArgumentException("offset=" + offset + " sizeBytes=" + sizeBytes);
    }
    ByteBuffer bytes = copies.get().read(lsn, offset, maxBytes);
    boolean last = offset + bytes.remaining() >= sizeBytes;
    return new LogRequest.Part(lsn, offset, bytes, last);
  }

  /** Writes a part if it is the first or the next one; returns whether it was. */
  boolean take(LogRequest.Part part) throws IOException {
    if (part.offset() != 0 && (part.lsn() != takingLsn || part.offset() != takenBytes)) {
      return false;
    }
    try {
      if (copies.isPresent()) {
        copies.get().write(part.lsn(), part.offset(), part.bytes());
      }
    } catch (NoSuchFileException e) { // deleted by the store of a deposed leader on this node
      takingLsn = 0;
      return false;
    }
    takingLsn = part.lsn();
    takenBytes = part.offset() + part.bytes().remaining();
    return true;
  }

  Wants wants(long lsn) {
    return new Wants(lsn, lsn == takingLsn ? takenBytes : 0);
  }

  /**
   * Makes the copy durable, under a name that no store reads; returns an error text, or an empty
   * string.
   */
  String seal(long lsn) throws IOException {
    takingLsn = 0;
    try {
      if (copies.isPresent()) {
        copies.get().seal(lsn);
      }
      return "";
    } catch (CorruptSnapshotException | NoSuchFileException e) {
      return "the copy of snapshot lsn=" + lsn + " can't be used: " + e;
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

package org.ackmark.quorum.log;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.quorum.log.LogReply.Wants;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.store.CorruptSnapshotException;

/**
 * Reads and installs snapshots for a lagging replica. A replica needs a snapshot when the log
 * records that it lacks have already been deleted. Snapshots exist only if the log backs a
 * key-value store. For any other log, the replica simply skips the deleted records. A missing
 * snapshot does not show that there is no store, so both sender and receiver ask {@link
 * StoredSnapshot} before that. Thread-safe; a copy is received under this object's monitor, which
 * appends do not need.
 */
final class Installer {
  /** The result of {@link #replacedLsn} without a store: every record may be deleted. */
  static final long NOTHING_TO_REPLACE = Long.MAX_VALUE - 1;

  private final Wal log;
  private final SnapshotCopies copies;
  private final Optional<StoredSnapshot> stored; // empty if the log keeps no snapshots
  private final Rules rules;
  private final IncomingSnapshot incoming;

  private volatile String trouble = "";
  private volatile long refusedLsn; // of the copy that had this trouble
  private boolean closed; // guarded by this, like the next
  private boolean madeRoom;

  Installer(
      Wal log,
      SnapshotCopies copies,
      Optional<StoredSnapshot> stored,
      IncomingSnapshot incoming,
      Rules rules) {
    this.log = log;
    this.copies = copies;
    this.stored = stored;
    this.incoming = incoming;
    this.rules = rules;
  }

  boolean keepsSnapshots() {
    return stored.isPresent();
  }

  Optional<StoredSnapshot> stored() {
    return stored;
  }

  /** LSN of the newest sound snapshot in this directory; 0 when there is none. */
  long snapshotLsn() {
    return stored.isPresent() ? stored.get().lsn() : 0;
  }

  /** Notes a store's new snapshot, or that there is no store, before a leader discards records. */
  void noteSnapshot() throws IOException {
    if (stored.isPresent() && stored.get().refresh() == 0 && stored.get().isPlain()) {
      stored.get().markPlain();
    }
  }

  /** The LSN up to which records may be deleted. */
  long replacedLsn() {
    return stored.isPresent() ? snapshotLsn() : NOTHING_TO_REPLACE;
  }

  private boolean isOfStore() throws IOException {
    return stored.isPresent() && stored.get().isOfStore() && rules.guards(Guard.RECEIVER_OF_STORE);
  }

  /** An open snapshot. Without a store it has no file, and stands for the deleted records. */
  record Source(long lsn, long sizeBytes, Optional<SnapshotCopies.Original> file) {
    LogRequest.Part part(long offset, int maxBytes) throws IOException {
      if (offset < 0 || offset > sizeBytes) {
        throw new IllegalArgumentException("offset=" + offset + " sizeBytes=" + sizeBytes);
      }
      ByteBuffer bytes =
          file.isPresent() ? file.get().read(offset, maxBytes) : ByteBuffer.allocate(0);
      if (file.isPresent() && !bytes.hasRemaining()) { // an empty part would mean "no store"
        throw new EOFException("the snapshot of lsn=" + lsn + " ends early, at offset=" + offset);
      }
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

  /**
   * Opens what replaces the deleted records; throws {@link NoSuchFileException} if nothing does.
   */
  Source openNewest() throws IOException {
    long deletedLsn = log.firstLsn() - 1; // first, because a store takes its snapshot first
    long lsn = stored.isPresent() ? stored.get().refresh() : 0;
    if (lsn == 0
        && (stored.isEmpty() || stored.get().isPlain() || !rules.guards(Guard.SENDER_OF_STORE))) {
      return new Source(deletedLsn, 0, Optional.empty());
    } else if (lsn < deletedLsn) {
      throw new NoSuchFileException(
          "no intact snapshot holds the deleted records from lsn=%s to %s"
              .formatted(lsn + 1, deletedLsn));
    }
    try {
      return open(lsn);
    } catch (NoSuchFileException e) {
      if (stored.orElseThrow().refresh() <= lsn) {
        throw e;
      }
      return openNewest(); // a store here has just replaced it
    }
  }

  private Source open(long lsn) throws IOException {
    long sizeBytes = copies.sizeBytes(lsn);
    return new Source(lsn, sizeBytes, Optional.of(copies.open(lsn)));
  }

  LogReply read(LogRequest.FetchSnapshot request, int maxBytes) throws IOException {
    stored.ifPresent(StoredSnapshot::suspect); // the leader checks it, but does not report damage
    try {
      Source source =
          request.offset() == 0 || stored.isEmpty() ? openNewest() : open(request.lsn());
      try (Closeable _ = source::close) {
        return new LogReply.FetchedSnapshot(source.part(request.offset(), maxBytes));
      }
    } catch (NoSuchFileException | EOFException e) {
      return new LogReply.Failed("the snapshot is gone: " + e.getMessage());
    }
  }

  /**
   * Writes a part, and seals the copy after the last one. Blocks on disk I/O. If the copy fails, it
   * is deleted, and the replica goes on with records.
   *
   * @return the reply; empty when the copy is sealed
   */
  synchronized Optional<LogReply> receive(LogRequest.Part part) throws IOException {
    if (closed) {
      return Optional.of(new LogReply.Failed("the replica is closed"));
    } else if (stored.isEmpty()) {
      return Optional.empty();
    }
    try {
      OptionalLong needed = take(part);
      return needed.isEmpty()
          ? Optional.empty()
          : Optional.of(new Wants(part.lsn(), needed.getAsLong()));
    } catch (NoSpaceException e) {
      madeRoom = !madeRoom && log.releaseSpares(); // one more try, and one for each later copy
      return Optional.of(
          madeRoom ? new Wants(part.lsn(), 0) : refuse(part, "the disk is full; free some space"));
    } catch (IOException e) {
      return Optional.of(refuse(part, e.getMessage()));
    }
  }

  private OptionalLong take(LogRequest.Part part) throws IOException {
    if (!part.onlySkips()) {
      return incoming.take(part);
    } else if (isOfStore()) {
      throw new IOException("the sender has none, although this replica holds a store");
    }
    stored.orElseThrow().markPlain();
    incoming.discard(); // the sender has no store, so there is nothing to publish
    return OptionalLong.empty();
  }

  private LogReply refuse(LogRequest.Part part, String why) {
    refusedLsn = part.lsn();
    trouble = "the snapshot of lsn=%s can't be stored: %s".formatted(part.lsn(), why);
    return new LogReply.Failed(trouble);
  }

  /**
   * Why the last copy has failed, or what is wrong with the stored snapshot; empty if all is well.
   */
  String trouble() {
    return !trouble.isEmpty() && snapshotLsn() < refusedLsn
        ? trouble
        : stored.flatMap(StoredSnapshot::trouble).orElse("");
  }

  void forgetTrouble() {
    trouble = "";
  }

  /** Waits for a part that is being written, and refuses later ones. */
  synchronized void close() {
    closed = true;
    stored.ifPresent(StoredSnapshot::close);
  }

  /** Gives the sealed copy its final name, durably. */
  void publish(long lsn) throws IOException {
    if (stored.isPresent()) {
      copies.publish(lsn);
      stored.get().examine(lsn);
      forgetTrouble();
    }
  }

  /** Replaces all records with a sealed copy. Can be repeated after a crash at any point. */
  void complete(long lsn) throws IOException {
    if (log.firstLsn() <= lsn) {
      log.skipTo(lsn + 1);
    }
    publish(lsn);
  }

  /**
   * Completes an installation that a crash has interrupted, unless its copy was damaged or removed
   * since.
   *
   * @throws CorruptSnapshotException if the records that such a copy should replace are still there
   */
  void resume(long lsn) throws IOException {
    try {
      if (stored.isPresent() && copies.holdsCopy(lsn)) {
        copies.seal(lsn);
      } else if (snapshotLsn() < lsn && isOfStore()) {
        throw StoredSnapshot.missing(lsn);
      }
      complete(lsn);
    } catch (CorruptSnapshotException e) {
      if (log.firstLsn() <= lsn) {
        throw e;
      } // otherwise the replica reports that it lacks a snapshot, and gets another
    }
  }
}

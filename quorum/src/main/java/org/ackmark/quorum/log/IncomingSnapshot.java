package org.ackmark.quorum.log;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.OptionalLong;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.NoSpaceException;

/**
 * The copy of a snapshot that a replica is receiving. Each part is checked when it arrives, so that
 * a leader sees progress throughout. The snapshots of one LSN are equal on all replicas, so the
 * copy outlasts its sender and its term. Thread-safe. It never calls the log, whose threads may
 * wait for its monitor.
 */
final class IncomingSnapshot {
  private final SnapshotCopies copies;

  // guarded by this
  private long lsn; // 0 when there is no copy
  private long takenBytes;
  private boolean sealed;
  private boolean gaveWay;

  IncomingSnapshot(SnapshotCopies copies) {
    this.copies = copies;
  }

  /**
   * Writes a part if it is the next one, and seals the copy after the last one. Blocks on disk I/O.
   * A failure deletes the copy.
   *
   * @return the offset of the part that is needed; empty when the copy is checked and durable
   */
  synchronized OptionalLong take(LogRequest.Part part) throws IOException {
    if (gaveWay) {
      gaveWay = false;
      throw new NoSpaceException("the log needed the copy's space");
    }
    if (lsn != 0 && !copies.holdsCopy(lsn)) { // published, or deleted by a store on this node
      lsn = 0;
    }
    if (part.lsn() == lsn && sealed) {
      return OptionalLong.empty();
    }
    long neededOffset = part.lsn() == lsn ? takenBytes : 0;
    if (part.offset() != neededOffset) {
      return OptionalLong.of(neededOffset);
    }
    try {
      write(part);
    } catch (IOException e) { // a sync may have failed, so nothing of it can be trusted
      discardAfter(e);
      throw e;
    }
    return sealed ? OptionalLong.empty() : OptionalLong.of(takenBytes);
  }

  private void write(LogRequest.Part part) throws IOException {
    lsn = part.lsn();
    sealed = false;
    takenBytes = part.offset() + part.bytes().remaining();
    copies.write(lsn, part.offset(), part.bytes());
    if (part.last()) {
      copies.seal(lsn);
      sealed = true;
    } else {
      copies.checkWritten(lsn);
    }
  }

  private void discardAfter(IOException cause) {
    try {
      discard();
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
  }

  /** Deletes the copy, and any that an earlier opening has left. */
  synchronized void discard() throws IOException {
    lsn = 0;
    copies.discard();
  }

  /** Deletes an incomplete copy. A sealed one may already stand for discarded records. */
  private synchronized void giveWay(NoSpaceException full) throws IOException {
    if (lsn != 0 && !sealed && copies.holdsCopy(lsn)) { // or a store here writes its own by now
      gaveWay = true;
      discardAfter(full);
    }
  }

  /**
   * Returns the directory for the log and the term file, which take the copy's space if they must.
   */
  Disk givingWay(Disk disk) {
    return new ForwardingDisk(disk) {
      @Override
      protected LogFile wrap(LogFile file, String name, FileMethod method) {
        return method.syncsOnWrite() ? file : new PreferredFile(file); // no sync is retried
      }
    };
  }

  /** Tries once more after a full disk, which the copy may have filled until a moment ago. */
  private final class PreferredFile extends ForwardingFile {
    PreferredFile(LogFile file) {
      super(file);
    }

    @Override
    public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset)
        throws IOException {
      try {
        super.write(source, sourceOffset, lengthBytes, fileOffset);
      } catch (NoSpaceException e) {
        giveWay(e);
        super.write(source, sourceOffset, lengthBytes, fileOffset);
      }
    }

    @Override
    public void reserve(long sizeBytes) throws IOException {
      try {
        super.reserve(sizeBytes);
      } catch (NoSpaceException e) {
        giveWay(e);
        super.reserve(sizeBytes);
      }
    }

    @Override
    public boolean extendWithDeviceZeros(long sizeBytes) throws IOException {
      try {
        return super.extendWithDeviceZeros(sizeBytes);
      } catch (NoSpaceException e) {
        giveWay(e);
        return super.extendWithDeviceZeros(sizeBytes);
      }
    }
  }
}

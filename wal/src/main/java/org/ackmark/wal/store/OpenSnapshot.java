package org.ackmark.wal.store;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.function.Consumer;
import org.ackmark.wal.directory.WholeFile;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.LogFile;

/** A snapshot's file, which stays readable when its store deletes it. Calls block on disk I/O. */
record OpenSnapshot(long lsn, LogFile file) implements Closeable {
  /** Throws {@link CorruptSnapshotException} when it is damaged. Loads no entry. */
  void check() throws IOException {
    read(_ -> {});
  }

  /** Like {@link #check}, and passes on the cells up to any damage. */
  void read(Consumer<byte[]> cells) throws IOException {
    new SnapshotReader(SnapshotName.of(lsn), lsn, cells).readRest(file);
  }

  Digest addTo(Digest digest) throws IOException {
    forEachPart((part, _) -> digest.add(part.asByteBuffer()));
    return digest;
  }

  /** The copy is durable on return, and older snapshots are unchanged. */
  void copyTo(Disk target) throws IOException {
    new SnapshotFiles(target).deleteTemporaries();
    WholeFile.write(
        target,
        SnapshotName.temporary(lsn),
        SnapshotName.of(lsn),
        copy ->
            forEachPart((part, offset) -> {
              if (offset > 0 && offset % SnapshotWriter.SLICE_BYTES == 0) {
                copy.sync(); // the device may be that of a live log
              }
              copy.write(part, 0, part.byteSize(), offset);
            }));
  }

  private interface PartVisitor {
    void visit(MemorySegment part, long offset) throws IOException;
  }

  private void forEachPart(PartVisitor visitor) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment part = arena.allocate(Math.min(file.sizeBytes(), SnapshotFormat.CHUNK_BYTES));
      long offset = 0;
      for (long bytes; (bytes = file.read(part, 0, part.byteSize(), offset)) > 0; offset += bytes) {
        visitor.visit(part.asSlice(0, bytes), offset);
      }
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}

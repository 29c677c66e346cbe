package org.ackmark.wal.segment;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.ackmark.wal.directory.WholeFile;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.NoSpaceException;

/**
 * Deletes retired segments in small steps. Freeing many blocks at once delays the syncs of commits,
 * above all on a file system that is mounted with {@code discard}. The files have durable names of
 * spares, so after a crash recovery reuses a whole one, and deletes one that has shrunk.
 *
 * <p>Thread-safe. Calls block on disk I/O.
 */
final class SurplusSpares {
  static final long STEP_BYTES = 2 << 20;

  private final Disk disk;
  private final Deque<String> names = new ArrayDeque<>();

  SurplusSpares(Disk disk) {
    this.disk = disk;
  }

  /** Takes a retired segment, or deletes it at once if the disk has no room for its new name. */
  synchronized void add(Segment segment) throws IOException {
    String spare = SegmentName.spare(segment.number());
    try {
      disk.rename(segment.name(), spare);
    } catch (IOException e) {
      disk.delete(segment.name());
      return;
    }
    try {
      disk.sync(); // its old name must be gone before it shrinks
    } catch (IOException e) {
      WholeFile.deleteAfter(e, disk, spare);
      throw e;
    }
    names.add(spare);
  }

  /** Frees some blocks; returns false if there were none. */
  synchronized boolean shrink() throws IOException {
    if (names.isEmpty()) {
      return false;
    }
    if (!cutEnd(names.element())) {
      SegmentFiles.deleteSpare(disk, names.remove());
    }
    return true;
  }

  /** Returns false if the file should be deleted, which takes neither space nor a descriptor. */
  private boolean cutEnd(String name) throws IOException {
    LogFile file;
    try {
      file = disk.open(name, FileMethod.FDATASYNC);
    } catch (IOException e) {
      return false;
    }
    try (file) {
      if (file.sizeBytes() <= STEP_BYTES) {
        return false;
      }
      file.resize(file.sizeBytes() - STEP_BYTES);
      file.sync(); // or the file system would free many steps together
      return true;
    } catch (NoSpaceException e) {
      return false;
    }
  }

  /** Frees all blocks at once; returns false if there were none. */
  synchronized boolean deleteAll() throws IOException {
    boolean any = !names.isEmpty();
    while (!names.isEmpty()) {
      SegmentFiles.deleteSpare(disk, names.remove());
    }
    return any;
  }
}

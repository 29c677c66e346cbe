package org.ackmark.wal.segment;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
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

  synchronized void add(String name) {
    names.add(name);
  }

  /** Frees some blocks; returns false if there were none. */
  synchronized boolean shrink() throws IOException {
    if (names.isEmpty()) {
      return false;
    }
    try (LogFile file = disk.open(names.element(), FileMethod.FDATASYNC)) {
      if (file.sizeBytes() > STEP_BYTES) {
        file.resize(file.sizeBytes() - STEP_BYTES);
        file.sync(); // or the file system would free many steps together
        return true;
      }
    } catch (NoSpaceException e) {
      // a full copy-on-write file system may still delete it
    }
    disk.delete(names.remove());
    return true;
  }

  /** Frees all blocks at once; returns false if there were none. */
  synchronized boolean deleteAll() throws IOException {
    boolean any = !names.isEmpty();
    while (!names.isEmpty()) {
      disk.delete(names.remove());
    }
    return any;
  }
}

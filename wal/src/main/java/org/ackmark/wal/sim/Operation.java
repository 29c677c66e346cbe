package org.ackmark.wal.sim;

import org.ackmark.wal.io.FileMethod;

/**
 * One system call on the simulated disk. A sync does not count as an operation if it needs no
 * system call, as for a file opened with {@code O_DSYNC}.
 *
 * @param number the sequence number, starting at 1, among the operations that change the disk (see
 *     {@link Kind#changes}). Any other operation repeats the number of the latest change
 * @param name the file's current path relative to the disk's root ({@code "."} for the root); the
 *     old path for a rename
 * @param method how the file was opened; null for directories, links, renames and deletions
 * @param offset offset in the file; 0 when that has no meaning
 * @param lengthBytes bytes to write or read, the new size, or the range of a sync of part of a
 *     file; 0 when that has no meaning
 */
public record Operation(
    long number, Kind kind, String name, FileMethod method, long offset, long lengthBytes) {

  /** The kinds of operations. */
  public enum Kind {
    /** Creates and opens a file, or creates a directory or a hard link. */
    CREATE(true),
    /** Opens a file. */
    OPEN(false),
    /** Writes to a file. */
    WRITE(true),
    /** Reads from a file. */
    READ(false),
    /** Changes a file's size. */
    RESIZE(true),
    /** Syncs a file. */
    SYNC(true),
    /** Renames a file. */
    RENAME(true),
    /** Deletes a file. */
    DELETE(true),
    /** Syncs a directory. */
    SYNC_DIRECTORY(true);

    private final boolean changes;

    Kind(boolean changes) {
      this.changes = changes;
    }

    /** Whether the operation can change what a crash leaves. */
    public boolean changes() {
      return changes;
    }
  }
}

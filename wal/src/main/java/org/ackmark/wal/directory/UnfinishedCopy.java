package org.ackmark.wal.directory;

import java.io.IOException;
import java.util.List;
import org.ackmark.wal.io.Disk;

/**
 * The empty files that mark a directory while a log is copied into it. Without them, a part of a
 * log would open as a shorter log.
 */
public final class UnfinishedCopy {
  /** Exists until the first backup into a directory has finished. */
  public static final String BACKUP = "backup.unfinished";

  /** Exists until a restore has finished. */
  public static final String RESTORE = "restore.unfinished";

  private UnfinishedCopy() {}

  /** Throws if {@code names}, the files of {@code disk}, include one of the marks. */
  public static void refuse(Disk disk, List<String> names) throws IOException {
    if (names.contains(BACKUP)) {
      throw new IOException(
          "directory=" + disk + " holds a first backup that did not finish; repeat the backup");
    }
    if (names.contains(RESTORE)) {
      throw new IOException(
          "directory=" + disk + " holds a restore that did not finish; repeat the restore");
    }
  }
}

package org.ackmark.wal.directory;

import java.io.IOException;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.NoSpaceException;

/**
 * An empty file which says that a store with the default options may clean the log in its
 * directory. Without it, somebody may need the records: the log itself does not show whether it was
 * kept on purpose. Every method blocks on disk I/O, and its result is durable on return.
 */
public final class BoundedMark {
  /** The file's name. */
  public static final String NAME = "store.bounded";

  private BoundedMark() {}

  /** Whether the directory has the mark. */
  public static boolean isIn(Disk disk) throws IOException {
    return disk.list().contains(NAME);
  }

  /** Sets or removes the mark. On a full disk it may stay unset, which only keeps more records. */
  public static void set(Disk disk, boolean bounded) throws IOException {
    if (isIn(disk) == bounded) {
      return;
    }
    try {
      if (bounded) {
        disk.create(NAME, FileMethod.FDATASYNC).close();
      } else {
        disk.delete(NAME);
      }
    } catch (NoSpaceException e) {
      if (bounded) {
        return; // a store must open on a full disk, so that space can be freed
      }
      throw e;
    }
    disk.sync();
  }
}

package org.ackmark.wal.directory;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;

/**
 * Writes a file atomically: writes and syncs a temporary file, renames it, and syncs the directory.
 * The file is durable when {@link #write} or {@link #finish} returns. A crash therefore can't leave
 * a partly written file under the final name. If that file is invalid, it has been corrupted.
 * Blocks on disk I/O.
 */
public final class WholeFile {
  private WholeFile() {}

  /** The bytes of a file. */
  @FunctionalInterface
  public interface Content {
    /** Writes the bytes; need not sync them. */
    void writeTo(LogFile file) throws IOException;
  }

  /**
   * Writes a file, which replaces any file with that name.
   *
   * @param temporary the name that the file has until it is synced
   * @throws IOException when that fails; a crash may then leave the old file or the new one
   */
  public static void write(Disk disk, String temporary, String name, Content content)
      throws IOException {
    begin(disk, temporary);
    finish(disk, temporary, name, content);
  }

  /** Creates an empty file. Deletes the one that a crash may have left under this name. */
  public static void begin(Disk disk, String temporary) throws IOException {
    try { // a list of the directory would take longer with each segment of a growing log
      disk.create(temporary, FileMethod.FDATASYNC).close();
    } catch (FileAlreadyExistsException e) {
      disk.delete(temporary);
      disk.create(temporary, FileMethod.FDATASYNC).close();
    }
  }

  /** Like {@link #write}, but writes to the file that has the temporary name already. */
  public static void finish(Disk disk, String temporary, String name, Content content)
      throws IOException {
    try {
      writeAndSync(disk, temporary, content);
      disk.rename(temporary, name);
    } catch (IOException e) {
      deleteAfter(e, disk, temporary);
      throw e;
    }
    disk.sync();
  }

  private static void writeAndSync(Disk disk, String name, Content content) throws IOException {
    try (LogFile file = disk.open(name, FileMethod.FDATASYNC)) {
      content.writeTo(file);
      file.sync();
    }
  }

  /** Deletes a file after a failure; if that fails too, adds that to {@code cause}. */
  public static void deleteAfter(IOException cause, Disk disk, String name) {
    try {
      disk.delete(name); // frees its blocks on a full disk
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
  }
}

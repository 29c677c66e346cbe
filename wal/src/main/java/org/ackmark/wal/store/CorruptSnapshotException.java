package org.ackmark.wal.store;

import java.io.IOException;

/**
 * Thrown when a key-value store snapshot is corrupt or missing, and its contents can't be rebuilt
 * from the log. The directory is left unchanged.
 */
public class CorruptSnapshotException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String file;
  private final long offset;

  /**
   * Creates an exception that identifies the location of the corruption.
   *
   * @param file name of the snapshot file
   * @param offset bytes from the start of the file
   * @param reason what is wrong
   */
  public CorruptSnapshotException(String file, long offset, String reason) {
    super("file=" + file + " offset=" + offset + ": " + reason);
    this.file = file;
    this.offset = offset;
  }

  /** Name of the snapshot file. */
  public String file() {
    return file;
  }

  /** Bytes from the start of the file. */
  public long offset() {
    return offset;
  }
}

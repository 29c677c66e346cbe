package org.ackmark.wal;

import java.io.IOException;

/**
 * Thrown when a log record that was known to be durable is corrupt, or a segment header is invalid.
 * The log files are left unchanged.
 */
public class CorruptLogException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String file;
  private final long offset;
  private final long lsn;

  /**
   * Creates an exception that identifies the location of the corruption.
   *
   * @param file name of the segment file
   * @param offset bytes from the start of the file
   * @param lsn the LSN that was expected there, or 0 when unknown
   * @param reason what is wrong
   */
  public CorruptLogException(String file, long offset, long lsn, String reason) {
    super("file=" + file + " offset=" + offset + " lsn=" + lsn + ": " + reason);
    this.file = file;
    this.offset = offset;
    this.lsn = lsn;
  }

  /** Name of the segment file. */
  public String file() {
    return file;
  }

  /** Bytes from the start of the file. */
  public long offset() {
    return offset;
  }

  /** The LSN that was expected there, or 0 when unknown. */
  public long lsn() {
    return lsn;
  }
}

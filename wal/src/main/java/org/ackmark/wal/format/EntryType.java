package org.ackmark.wal.format;

/**
 * The type of a log entry. Zero is not a type, so preallocated zeros are never read as an entry.
 */
public enum EntryType {
  /** A record that a caller appended. */
  RECORD(1),
  /** A mark with the log's durable LSN; takes no LSN of its own. */
  MARK(2),
  /** A mark that ends an epoch: the log was closed, and nothing follows. */
  SEAL(3),
  /** A mark whose LSN field is the low-water mark. */
  LOW_WATER(4);

  private static final EntryType[] BY_CODE = {null, RECORD, MARK, SEAL, LOW_WATER};

  private final byte code;

  EntryType(int code) {
    this.code = (byte) code;
  }

  /** The byte that represents the type in the file. */
  public byte code() {
    return code;
  }

  static EntryType of(byte code) {
    return code > 0 && code < BY_CODE.length ? BY_CODE[code] : null;
  }
}

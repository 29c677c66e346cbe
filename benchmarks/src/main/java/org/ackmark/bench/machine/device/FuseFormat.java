package org.ackmark.bench.machine.device;

/**
 * Constants and field offsets of the FUSE kernel protocol, version 7 (linux/fuse.h).
 *
 * <pre>
 *   request:  length(4) opcode(4) unique(8) node(8) uid gid pid …   40 bytes, then the body
 *   answer:   length(4) error(4)  unique(8)                         16 bytes, then the body
 * </pre>
 */
final class FuseFormat {
  static final int MAJOR = 7;

  /** The newest minor version whose structures are used here. */
  static final int MINOR = 31;

  static final int LOOKUP = 1;
  static final int FORGET = 2;
  static final int GETATTR = 3;
  static final int SETATTR = 4;
  static final int OPEN = 14;
  static final int READ = 15;
  static final int WRITE = 16;
  static final int STATFS = 17;
  static final int RELEASE = 18;
  static final int FSYNC = 20;
  static final int FLUSH = 25;
  static final int INIT = 26;
  static final int OPENDIR = 27;
  static final int READDIR = 28;
  static final int RELEASEDIR = 29;
  static final int INTERRUPT = 36;
  static final int DESTROY = 38;
  static final int BATCH_FORGET = 42;
  static final int FALLOCATE = 43;

  static final int OPCODE = 4;
  static final int UNIQUE = 8;
  static final int NODE = 16;
  static final int REQUEST_BODY = 40;

  static final int ERROR = 4;
  static final int ANSWER_BODY = 16;

  /** Position of the file offset in READ, WRITE and FALLOCATE, after the file handle. */
  static final int IO_OFFSET = REQUEST_BODY + 8;

  static final int IO_SIZE = REQUEST_BODY + 16;
  static final int WRITE_DATA = REQUEST_BODY + 40;
  static final int ALLOCATE_LENGTH = REQUEST_BODY + 16;
  static final int ALLOCATE_MODE = REQUEST_BODY + 24;

  /** {@code FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE}: both leave zeros. */
  static final int ALLOCATE_ZEROS = 0x12;

  /** {@code ASYNC_READ | BIG_WRITES | ASYNC_DIO | MAX_PAGES}: large requests, several at once. */
  static final int WANTED = 1 | 1 << 5 | 1 << 15 | 1 << 22;

  /** {@code FOPEN_DIRECT_IO | FOPEN_PARALLEL_DIRECT_WRITES}: no page cache before the image. */
  static final int DIRECT = 1 | 1 << 6;

  /** The maximum size of a request's data. */
  static final int DATA_BYTES = 1 << 20;

  static final int ROOT = 1;

  private FuseFormat() {}

  /** Returns the maximum size of a request's data, in pages of the kernel. */
  static int dataPages(long pageBytes) {
    return (int) (DATA_BYTES / pageBytes);
  }
}

package org.ackmark.bench.trace;

import org.ackmark.bench.machine.device.InodeFlags;
import org.ackmark.results.judge.watch.FileFamily.Blocks;

/**
 * The system call tracer's model of a file or directory, shared by all of its hard links. Not
 * thread-safe.
 */
final class Inode {
  final long number;
  long sizeBytes = FileCall.UNKNOWN;
  boolean folder;

  /** Whether all names in this directory are known, so that any other one does not exist. */
  boolean complete;

  /** The target of a symbolic link, as an event shows it; null for other files. */
  String target;

  /** Whether a listener has seen its number. */
  boolean reported;

  /** Its file system; null if that is not known. */
  Disk disk;

  /** Whether {@link #disk} was checked from the point of view of a thread that uses it. */
  boolean located;

  /** Whether it stores nothing, like a terminal, a pipe or a file in {@code /proc}. */
  boolean special;

  /** The length of its beginning whose blocks have been written; the rest is only reserved. */
  long writtenBytes;

  /** Whether {@link #writtenBytes} is only a guess from its size. */
  boolean mayBeReserved;

  /** Its attributes as they were last read; null if they never were. */
  InodeFlags attributes;

  /** A descriptor of its last write, unless that was a copy. */
  int lastDescriptor = -1;

  /** The state of the blocks before the last write; null if that is not known. */
  Blocks lastWrite;

  Inode(long number) {
    this.number = number;
  }

  void resize(long newBytes) {
    sizeBytes = newBytes;
    mayBeReserved &= newBytes > 0;
    writtenBytes = Math.min(writtenBytes, newBytes);
  }

  void write(long offset, long lengthBytes) {
    long end = offset + lengthBytes;
    if (offset == FileCall.UNKNOWN || sizeBytes == FileCall.UNKNOWN) {
      lastWrite = null;
    } else if (end > sizeBytes) {
      lastWrite = Blocks.GROWING;
    } else {
      lastWrite = end > writtenBytes ? Blocks.RESERVED : Blocks.OVERWRITTEN;
    }
    writtenBytes = Math.max(writtenBytes, end);
    extend(offset, lengthBytes);
  }

  /** Notes that the file now reaches at least to the end of a range. */
  void extend(long offset, long lengthBytes) {
    boolean known = offset != FileCall.UNKNOWN && sizeBytes != FileCall.UNKNOWN;
    sizeBytes = known ? Math.max(sizeBytes, offset + lengthBytes) : FileCall.UNKNOWN;
  }
}

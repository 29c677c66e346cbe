package org.ackmark.bench.crash.step;

import org.ackmark.bench.trace.pause.SystemCall;

/**
 * A system call that is about to change or sync a file. Immutable.
 *
 * @param path the affected file, or the last of two; empty if it is not known
 * @param inside whether it is known to affect the test directory
 * @param inode the number of the file, if the call takes a descriptor; otherwise 0
 * @param lengthBytes what a write asks to write; otherwise 0
 */
public record Step(SystemCall call, String path, boolean inside, long inode, long lengthBytes) {
  /** Stands for the end of a program, as the step after its last. */
  static final Step END = new Step(SystemCall.SYNC, "", false, 0, 0);

  /** What a step does to its file. */
  public enum Effect {
    /** It changes a name, a size or an attribute. */
    METADATA,
    /** It writes data, or maps the file for writing. */
    WRITE,
    SYNC
  }

  public Effect effect() {
    return switch (call) {
      case WRITE,
          PWRITE64,
          WRITEV,
          PWRITEV,
          PWRITEV2,
          SENDFILE,
          SPLICE,
          COPY_FILE_RANGE,
          MMAP,
          IO_SUBMIT ->
          Effect.WRITE;
      case FSYNC, FDATASYNC, SYNC_FILE_RANGE, SYNCFS, SYNC, MSYNC -> Effect.SYNC;
      default -> Effect.METADATA;
    };
  }

  /** Returns whether it and the previous step both write to the same file. */
  public boolean continues(Step previous) {
    return effect() == Effect.WRITE && previous.effect() == Effect.WRITE && inode == previous.inode;
  }

  /** Returns the call and the name of its file, such as {@code write of data.tmp}. */
  public String text() {
    String name = path.substring(path.lastIndexOf('/') + 1);
    return name.isEmpty() ? call.text() : call.text() + " of " + name;
  }
}

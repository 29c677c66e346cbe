package org.ackmark.wal.io;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.ackmark.wal.io.LibC.CALL_STATE;
import static org.ackmark.wal.io.LibC.check;
import static org.ackmark.wal.io.LibC.link;
import static org.ackmark.wal.io.LibC.linkWithoutErrno;
import static org.ackmark.wal.io.LibC.rethrown;
import static org.ackmark.wal.io.LibC.returningInt;
import static org.ackmark.wal.io.LibC.wasInterrupted;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.invoke.MethodHandle;

/** The Linux system calls for memory-mapped files: msync(2), madvise(2) and the page size. */
final class MemoryCalls {
  static final int MS_SYNC = 4;
  static final int MADV_DONTNEED = 4;

  /** Since Linux 5.4. */
  static final int MADV_COLD = 20;

  /** Since Linux 5.14. */
  static final int MADV_POPULATE_READ = 22;

  private static final MethodHandle MSYNC =
      link("msync", returningInt(JAVA_LONG, JAVA_LONG, JAVA_INT));
  private static final MethodHandle MADVISE =
      link("madvise", returningInt(JAVA_LONG, JAVA_LONG, JAVA_INT));

  /** 4 KiB on x86, up to 64 KiB on other machines. A mapping is synced by whole pages. */
  static final long PAGE_BYTES = pageBytes();

  private MemoryCalls() {}

  private static long pageBytes() {
    try {
      return (int) linkWithoutErrno("getpagesize", FunctionDescriptor.of(JAVA_INT)).invokeExact();
    } catch (Throwable t) {
      throw new IllegalStateException(t);
    }
  }

  /** Flushes the pages of a mapping; {@code address} must be page-aligned. */
  static void msync(long address, long length, String path) throws IOException {
    try {
      int result;
      do {
        result = (int) MSYNC.invokeExact(CALL_STATE.get(), address, length, MS_SYNC);
      } while (wasInterrupted(result));
      check(result, "msync", path);
    } catch (Throwable t) {
      throw rethrown(t);
    }
  }

  /** Gives advice about pages of a mapping; returns false if the kernel does not take it. */
  static boolean madvise(long address, long length, int advice) {
    try {
      return (int) MADVISE.invokeExact(CALL_STATE.get(), address, length, advice) == 0;
    } catch (Throwable t) {
      throw new IllegalStateException(t);
    }
  }
}

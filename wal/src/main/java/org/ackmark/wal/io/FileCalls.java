package org.ackmark.wal.io;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.ackmark.wal.io.LibC.CALL_STATE;
import static org.ackmark.wal.io.LibC.EINTR;
import static org.ackmark.wal.io.LibC.EOPNOTSUPP;
import static org.ackmark.wal.io.LibC.check;
import static org.ackmark.wal.io.LibC.errno;
import static org.ackmark.wal.io.LibC.failure;
import static org.ackmark.wal.io.LibC.link;
import static org.ackmark.wal.io.LibC.rethrown;
import static org.ackmark.wal.io.LibC.returningInt;
import static org.ackmark.wal.io.LibC.wasInterrupted;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.OptionalInt;

/**
 * The Linux system calls that open, read, write, allocate and sync a file. The calls block on disk
 * I/O. {@link LibC} describes errors and thread safety.
 */
final class FileCalls {
  /** {@code O_DIRECT}: bypass the page cache. */
  static final int O_DIRECT = directFlag(System.getProperty("os.arch"));

  static final int O_RDONLY = 0;
  static final int O_RDWR = 2;
  static final int O_CREAT = 0x40;
  static final int O_EXCL = 0x80;
  static final int O_DSYNC = 0x1000;
  static final int O_CLOEXEC = 0x80000;

  /** Since Linux 6.17: linux/falloc.h. */
  private static final int FALLOC_FL_WRITE_ZEROES = 0x80;

  private static final int POSIX_FADV_DONTNEED = 4;
  private static final int AT_FDCWD = -100;

  /** Size of {@code struct statx} in linux/stat.h; the next three are for direct writes. */
  private static final int STATX_BYTES = 256;

  private static final int STATX_DIOALIGN = 0x2000;
  private static final int DIRECT_MEMORY_AT = 152;
  private static final int DIRECT_OFFSET_AT = 156;

  private static final MethodHandle OPEN =
      link("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT), 2);
  private static final MethodHandle CLOSE = link("close", returningInt(JAVA_INT));
  private static final MethodHandle PWRITE =
      link("pwrite64", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG));
  private static final MethodHandle PREAD =
      link("pread64", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG));
  private static final MethodHandle FDATASYNC = link("fdatasync", returningInt(JAVA_INT));
  private static final MethodHandle FSYNC = link("fsync", returningInt(JAVA_INT));
  private static final MethodHandle FTRUNCATE =
      link("ftruncate64", returningInt(JAVA_INT, JAVA_LONG));
  private static final MethodHandle FALLOCATE =
      link("fallocate64", returningInt(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG));
  private static final MethodHandle FADVISE =
      link("posix_fadvise", returningInt(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));
  private static final MethodHandle LSEEK =
      link("lseek64", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT));
  private static final MethodHandle STATX = // null before glibc 2.28
      Linker.nativeLinker().defaultLookup().find("statx").isEmpty()
          ? null
          : link(
              "statx",
              FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS));

  private FileCalls() {}

  /** See arch/ARCHITECTURE/include/uapi/asm/fcntl.h of Linux. */
  static int directFlag(String architecture) {
    return switch (architecture) {
      case "aarch64", "arm" -> 0x10000;
      case "ppc64", "ppc64le" -> 0x20000;
      default -> 0x4000;
    };
  }

  /** Opens {@code path}. Created files get mode 0644. */
  static int open(String path, int flags) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = CALL_STATE.get();
      int fd = (int) OPEN.invokeExact(state, arena.allocateFrom(path), flags | O_CLOEXEC, 0644);
      if (fd < 0) {
        throw failure("open", path, errno(state));
      }
      return fd;
    } catch (Throwable t) {
      throw rethrown(t);
    }
  }

  static void close(int fd, String path) throws IOException {
    try {
      int result = (int) CLOSE.invokeExact(CALL_STATE.get(), fd);
      if (!wasInterrupted(result)) { // after EINTR, Linux has closed it anyway: close(2)
        check(result, "close", path);
      }
    } catch (Throwable t) {
      throw rethrown(t);
    }
  }

  /** Writes all {@code length} bytes at native {@code address} to {@code offset} of the file. */
  static void pwrite(int fd, long address, long length, long offset, String path)
      throws IOException {
    long done = 0;
    while (done < length) {
      long n = pwriteSome(fd, address + done, length - done, offset + done);
      if (n == 0) {
        throw new IOException(
            "pwrite "
                + path
                + ": the call wrote nothing, although "
                + (length - done)
                + " bytes remained to be written");
      }
      if (n < 0 && errno(CALL_STATE.get()) != EINTR) {
        throw failure("pwrite", path, errno(CALL_STATE.get()));
      }
      done += Math.max(0, n);
    }
  }

  /** Reads up to {@code length} bytes; fewer only at the end of the file. */
  static long pread(int fd, long address, long length, long offset, String path)
      throws IOException {
    long done = 0;
    while (done < length) {
      long n = preadSome(fd, address + done, length - done, offset + done);
      if (n == 0) {
        break;
      }
      if (n < 0 && errno(CALL_STATE.get()) != EINTR) {
        throw failure("pread", path, errno(CALL_STATE.get()));
      }
      done += Math.max(0, n);
    }
    return done;
  }

  static void fdatasync(int fd, String path) throws IOException {
    try {
      int result;
      do {
        result = (int) FDATASYNC.invokeExact(CALL_STATE.get(), fd);
      } while (wasInterrupted(result));
      check(result, "fdatasync", path);
    } catch (Throwable t) {
      throw rethrown(t);
    }
  }

  static void fsync(int fd, String path) throws IOException {
    try {
      int result;
      do {
        result = (int) FSYNC.invokeExact(CALL_STATE.get(), fd);
      } while (wasInterrupted(result));
      check(result, "fsync", path);
    } catch (Throwable t) {
      throw rethrown(t);
    }
  }

  static void ftruncate(int fd, long sizeBytes, String path) throws IOException {
    try {
      int result;
      do {
        result = (int) FTRUNCATE.invokeExact(CALL_STATE.get(), fd, sizeBytes);
      } while (wasInterrupted(result));
      check(result, "ftruncate", path);
    } catch (Throwable t) {
      throw rethrown(t);
    }
  }

  /** Extends the file, and reserves its blocks if the file system supports that. */
  static void reserve(int fd, long sizeBytes, String path) throws IOException {
    if (!fallocate(fd, 0, 0, sizeBytes, path)) {
      ftruncate(fd, sizeBytes, path);
    }
  }

  /** Lets the device zero a range, which may extend the file. Returns false if it can't. */
  static boolean writeZeroes(int fd, long offset, long length, String path) throws IOException {
    try {
      return fallocate(fd, FALLOC_FL_WRITE_ZEROES, offset, length, path);
    } catch (InvalidArgumentException e) {
      return false; // how some file systems and sandboxes refuse a mode that they don't know
    }
  }

  /** Returns false if the mode is not supported. */
  private static boolean fallocate(int fd, int mode, long offset, long length, String path)
      throws IOException {
    try {
      int result;
      do {
        result = (int) FALLOCATE.invokeExact(CALL_STATE.get(), fd, mode, offset, length);
      } while (wasInterrupted(result));
      if (result != 0 && errno(CALL_STATE.get()) == EOPNOTSUPP) {
        return false;
      }
      check(result, "fallocate", path);
      return true;
    } catch (Throwable t) {
      throw rethrown(t);
    }
  }

  /**
   * Returns the alignment in bytes of the addresses, offsets and lengths of direct writes. Empty
   * when the kernel does not report it (before Linux 6.1, and for some file systems) or the file
   * does not support direct writes.
   */
  static OptionalInt directAlignmentBytes(String path) {
    if (STATX == null) {
      return OptionalInt.empty();
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment answer = arena.allocate(STATX_BYTES, Long.BYTES);
      int result =
          (int)
              STATX.invokeExact(
                  CALL_STATE.get(), AT_FDCWD, arena.allocateFrom(path), 0, STATX_DIOALIGN, answer);
      boolean known = result == 0 && (answer.get(JAVA_INT, 0) & STATX_DIOALIGN) != 0;
      int bytes =
          Math.max(answer.get(JAVA_INT, DIRECT_MEMORY_AT), answer.get(JAVA_INT, DIRECT_OFFSET_AT));
      return known && bytes > 0 ? OptionalInt.of(bytes) : OptionalInt.empty();
    } catch (Throwable t) {
      throw new IllegalStateException(t);
    }
  }

  /** Only advice, which a file system or a sandbox may ignore or refuse. */
  static void evict(int fd) throws IOException {
    try {
      var _ = (int) FADVISE.invokeExact(CALL_STATE.get(), fd, 0L, 0L, POSIX_FADV_DONTNEED);
    } catch (Throwable t) {
      throw rethrown(t);
    }
  }

  static long size(int fd, String path) throws IOException {
    try {
      long size = (long) LSEEK.invokeExact(CALL_STATE.get(), fd, 0L, 2);
      if (size < 0) {
        throw failure("lseek", path, errno(CALL_STATE.get()));
      }
      return size;
    } catch (Throwable t) {
      throw rethrown(t);
    }
  }

  // Each handle is invoked where it is a constant. Otherwise the call is not compiled, and it
  // allocates memory.

  private static long pwriteSome(int fd, long address, long length, long offset)
      throws IOException {
    try {
      return (long) PWRITE.invokeExact(CALL_STATE.get(), fd, address, length, offset);
    } catch (Throwable t) {
      throw rethrown(t);
    }
  }

  private static long preadSome(int fd, long address, long length, long offset) throws IOException {
    try {
      return (long) PREAD.invokeExact(CALL_STATE.get(), fd, address, length, offset);
    } catch (Throwable t) {
      throw rethrown(t);
    }
  }
}

package org.ackmark.wal.io;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.util.OptionalInt;

/**
 * Bindings for the Linux system calls that the log uses. No other class in this module calls native
 * code.
 *
 * <p>{@link java.nio.channels.FileChannel} closes itself when the calling thread is interrupted.
 * These calls do not, so a log may do its I/O on its callers' threads. Each call blocks on disk I/O
 * and may be made from any thread. When the kernel reports an error, it throws an {@link
 * IOException} with the name of the call, the file and the error; every return code is checked. For
 * semantics see section 2 of the man pages.
 */
@SuppressWarnings("restricted") // no other class links native code
public final class LibC {
  /** {@code O_DIRECT}: bypass the page cache. */
  static final int O_DIRECT = directFlag(System.getProperty("os.arch"));

  static final int O_RDONLY = 0;
  static final int O_RDWR = 2;
  static final int O_CREAT = 0x40;
  static final int O_EXCL = 0x80;
  static final int O_DSYNC = 0x1000;
  static final int O_CLOEXEC = 0x80000;
  static final int MS_SYNC = 4;

  /** Since Linux 5.4. */
  static final int MADV_COLD = 20;

  /** Since Linux 5.14. */
  static final int MADV_POPULATE_READ = 22;

  /** Since Linux 6.17: linux/falloc.h. */
  private static final int FALLOC_FL_WRITE_ZEROES = 0x80;

  private static final int FUTEX_WAIT_PRIVATE = 128;
  private static final int FUTEX_WAKE_PRIVATE = 129;

  private static final int F_OFD_GETLK = 36;
  private static final int F_OFD_SETLK = 37;
  private static final short F_WRLCK = 1;
  private static final short F_UNLCK = 2;

  /** Size of {@code struct flock}. Its type comes first; zeros in the rest mean the whole file. */
  private static final int FLOCK_BYTES = 32;

  private static final int FLOCK_PID_AT = 24;

  private static final int EINTR = 4;
  private static final int EAGAIN = 11;
  private static final int EACCES = 13;
  private static final int ENOSPC = 28;
  private static final int EOPNOTSUPP = 95;
  private static final int EDQUOT = 122;

  private static final int AT_FDCWD = -100;

  /** Size of {@code struct statx} in linux/stat.h; the next three are for direct writes. */
  private static final int STATX_BYTES = 256;

  private static final int STATX_DIOALIGN = 0x2000;
  private static final int DIRECT_MEMORY_AT = 152;
  private static final int DIRECT_OFFSET_AT = 156;

  private static final StructLayout STATE = Linker.Option.captureStateLayout();
  private static final VarHandle ERRNO =
      STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
  private static final ThreadLocal<MemorySegment> CALL_STATE =
      ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(STATE));

  private static final MethodHandle OPEN =
      link("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT), 2);
  private static final MethodHandle CLOSE = link("close", of(JAVA_INT));
  private static final MethodHandle PWRITE =
      link("pwrite64", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG));
  private static final MethodHandle PREAD =
      link("pread64", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG));
  private static final MethodHandle FDATASYNC = link("fdatasync", of(JAVA_INT));
  private static final MethodHandle FSYNC = link("fsync", of(JAVA_INT));
  private static final MethodHandle FTRUNCATE = link("ftruncate64", of(JAVA_INT, JAVA_LONG));
  private static final MethodHandle FALLOCATE =
      link("fallocate64", of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG));
  private static final MethodHandle LSEEK =
      link("lseek64", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT));
  private static final MethodHandle FCNTL = link("fcntl64", of(JAVA_INT, JAVA_INT, ADDRESS), 2);
  private static final MethodHandle MSYNC = link("msync", of(JAVA_LONG, JAVA_LONG, JAVA_INT));
  private static final MethodHandle MADVISE = link("madvise", of(JAVA_LONG, JAVA_LONG, JAVA_INT));
  private static final MethodHandle STATX = // null before glibc 2.28
      Linker.nativeLinker().defaultLookup().find("statx").isEmpty()
          ? null
          : link(
              "statx",
              FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS));
  private static final MethodHandle STRERROR =
      Linker.nativeLinker()
          .downcallHandle(symbol("strerror"), FunctionDescriptor.of(ADDRESS, JAVA_INT));

  private static final MethodHandle SYSCALL =
      Linker.nativeLinker()
          .downcallHandle(
              symbol("syscall"),
              FunctionDescriptor.of(
                  JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
              Linker.Option.firstVariadicArg(1));

  /** The C library has no function for futex(2). 0: the number is not known. */
  static final long FUTEX_NUMBER = futexNumber(System.getProperty("os.arch"));

  /** 4 KiB on x86, up to 64 KiB on other machines. A mapping is synced by whole pages. */
  static final long PAGE_BYTES = pageBytes();

  private LibC() {}

  /** See arch/ARCHITECTURE/include/uapi/asm/fcntl.h of Linux. */
  static int directFlag(String architecture) {
    return switch (architecture) {
      case "aarch64", "arm" -> 0x10000;
      case "ppc64", "ppc64le" -> 0x20000;
      default -> 0x4000;
    };
  }

  /** See the table of system calls of each architecture in Linux. */
  static long futexNumber(String architecture) {
    return switch (architecture) {
      case "amd64" -> 202;
      case "aarch64", "riscv64" -> 98;
      default -> 0;
    };
  }

  private static long pageBytes() {
    try {
      return (int)
          Linker.nativeLinker()
              .downcallHandle(symbol("getpagesize"), FunctionDescriptor.of(JAVA_INT))
              .invokeExact();
    } catch (Throwable t) {
      throw new IllegalStateException(t);
    }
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
            "pwrite " + path + ": wrote 0 bytes, remaining bytes=" + (length - done));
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

  /** Takes an open file description lock on the whole file; returns false if it is held. */
  static boolean tryLock(int fd, String path) throws IOException {
    return fcntl(fd, F_OFD_SETLK, F_WRLCK, path).isPresent();
  }

  static void unlock(int fd, String path) throws IOException {
    var _ = fcntl(fd, F_OFD_SETLK, F_UNLCK, path);
  }

  /** The process that holds a record lock on the file; not above 0 if none does. */
  static int lockHolder(int fd, String path) throws IOException {
    return fcntl(fd, F_OFD_GETLK, F_WRLCK, path).orElse(0);
  }

  /** Returns the process that the kernel put into the request; empty if another holds the lock. */
  private static OptionalInt fcntl(int fd, int command, short type, String path)
      throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment flock = arena.allocate(FLOCK_BYTES, Long.BYTES);
      flock.set(ValueLayout.JAVA_SHORT, 0, type);
      int result;
      do {
        result = (int) FCNTL.invokeExact(CALL_STATE.get(), fd, command, flock);
      } while (wasInterrupted(result));
      int errno = errno(CALL_STATE.get());
      if (result != 0 && (errno == EAGAIN || errno == EACCES)) {
        return OptionalInt.empty();
      }
      check(result, "fcntl", path);
      return OptionalInt.of(flock.get(JAVA_INT, FLOCK_PID_AT));
    } catch (Throwable t) {
      throw rethrown(t);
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

  /**
   * Sleeps while the int at {@code address} is {@code value}, at most for the {@code struct
   * timespec} at {@code timeout}. May return early: the caller must check what it waits for.
   */
  static void futexWait(long address, int value, long timeout) {
    futex(address, FUTEX_WAIT_PRIVATE, value, timeout);
  }

  /** Wakes all threads of this process that sleep at {@code address}. */
  static void futexWake(long address) {
    futex(address, FUTEX_WAKE_PRIVATE, Integer.MAX_VALUE, 0);
  }

  private static void futex(long address, long operation, long value, long timeout) {
    try {
      long _ = (long) SYSCALL.invokeExact(FUTEX_NUMBER, address, operation, value, timeout);
    } catch (Throwable t) {
      throw new IllegalStateException(t);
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

  /**
   * Whether a signal interrupted the call before it had a result, which happens on network file
   * systems. The call is then made again, because no sync has failed. After any other error a sync
   * is never repeated.
   */
  private static boolean wasInterrupted(int result) {
    return result != 0 && errno(CALL_STATE.get()) == EINTR;
  }

  private static void check(int result, String call, String path) throws IOException {
    if (result != 0) {
      throw failure(call, path, errno(CALL_STATE.get()));
    }
  }

  private static int errno(MemorySegment state) {
    return (int) ERRNO.get(state, 0L);
  }

  private static IOException failure(String call, String path, int errno) {
    String message = call + " " + path + ": " + describe(errno);
    return switch (errno) {
      case ENOSPC, EDQUOT -> new NoSpaceException(message);
      case 2 -> new java.nio.file.NoSuchFileException(path, null, describe(errno));
      case 17 -> new java.nio.file.FileAlreadyExistsException(path, null, describe(errno));
      case EACCES, 30 -> new java.nio.file.AccessDeniedException(path, null, describe(errno));
      case 22 -> new InvalidArgumentException(message);
      default -> new IOException(message);
    };
  }

  private static String describe(int errno) {
    try {
      MemorySegment text = (MemorySegment) STRERROR.invokeExact(errno);
      return text.reinterpret(256).getString(0) + " (errno=" + errno + ")";
    } catch (Throwable t) {
      return "errno=" + errno;
    }
  }

  private static FunctionDescriptor of(ValueLayout... arguments) {
    return FunctionDescriptor.of(JAVA_INT, arguments);
  }

  private static MemorySegment symbol(String name) {
    SymbolLookup lookup = Linker.nativeLinker().defaultLookup();
    return lookup
        .find(name)
        .or(() -> lookup.find(name.replace("64", ""))) // musl has no separate large-file functions
        .orElseThrow(() -> new UnsupportedOperationException("the C library has no " + name));
  }

  private static MethodHandle link(String name, FunctionDescriptor descriptor) {
    return Linker.nativeLinker()
        .downcallHandle(symbol(name), descriptor, Linker.Option.captureCallState("errno"));
  }

  private static MethodHandle link(String name, FunctionDescriptor descriptor, int fixedArguments) {
    return Linker.nativeLinker()
        .downcallHandle(
            symbol(name),
            descriptor,
            Linker.Option.captureCallState("errno"),
            Linker.Option.firstVariadicArg(fixedArguments));
  }

  private static IOException rethrown(Throwable t) {
    return switch (t) {
      case IOException e -> e;
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      default -> new IOException(t);
    };
  }
}

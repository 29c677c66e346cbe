package org.ackmark.bench.machine.device;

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
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.machine.NativeFunctions;
import org.ackmark.wal.io.NoSpaceException;

/**
 * Native bindings for the Linux system calls that create block devices, mount file systems and
 * pause programs.
 *
 * <p>Each method returns the call's result or a negated errno, which {@link #checked} converts to
 * an exception. Calls that perform I/O block. See section 2 of the man pages for their semantics.
 * Thread-safe.
 */
@SuppressWarnings("restricted") // reads a string of the C library
public final class SystemCalls {
  static final int O_RDONLY = 0;
  static final int O_RDWR = 2;
  static final int SEEK_DATA = 3;
  static final int SEEK_HOLE = 4;

  static final int EPERM = 1;
  public static final int ENOENT = 2;
  public static final int EINTR = 4;
  static final int EIO = 5;
  static final int EAGAIN = 11;
  public static final int EACCES = 13;
  static final int EBUSY = 16;
  static final int ENODEV = 19;
  public static final int EINVAL = 22;
  static final int ENOSPC = 28;
  public static final int ENOSYS = 38;
  static final int EOPNOTSUPP = 95;

  private static final int O_CLOEXEC = 0x80000;
  private static final int MFD_CLOEXEC = 1;
  private static final long SYS_FILE_GETATTR = 468;
  private static final long AT_FDCWD = -100;

  /** {@code FALLOC_FL_KEEP_SIZE | FALLOC_FL_PUNCH_HOLE}. */
  private static final int PUNCH_HOLE = 3;

  private static final int PR_SET_IO_FLUSHER = 57;
  private static final int PR_SET_NO_NEW_PRIVS = 38;
  private static final int POLLIN = 1;
  private static final int POLLERR = 8;

  private static final Linker.Option WITH_ERRNO = Linker.Option.captureCallState("errno");
  private static final StructLayout STATE = Linker.Option.captureStateLayout();
  private static final VarHandle ERRNO =
      STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
  private static final ThreadLocal<MemorySegment> CALL_STATE =
      ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(STATE));

  private static final MethodHandle OPEN = link("open", 2, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT);
  private static final MethodHandle CLOSE = link("close", JAVA_INT, JAVA_INT);
  private static final MethodHandle READ = link("read", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
  private static final MethodHandle WRITE = link("write", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
  private static final MethodHandle IOCTL =
      link("ioctl", 2, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG);
  private static final MethodHandle FILE_GETATTR =
      link("syscall", 1, JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, ADDRESS, JAVA_LONG, JAVA_LONG);

  private static final MethodHandle LSEEK = link("lseek", JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT);
  private static final MethodHandle FALLOCATE =
      link("fallocate", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG);
  private static final MethodHandle MEMFD_CREATE =
      link("memfd_create", JAVA_INT, ADDRESS, JAVA_INT);
  private static final MethodHandle MOUNT =
      link("mount", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);
  private static final MethodHandle UMOUNT = link("umount2", JAVA_INT, ADDRESS, JAVA_INT);
  private static final MethodHandle PRCTL =
      link("prctl", 1, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);
  private static final MethodHandle SYSCALL =
      link(
          "syscall", 1, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG,
          JAVA_LONG);
  private static final MethodHandle POLL = link("poll", JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
  private static final MethodHandle STRERROR =
      NativeFunctions.link("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT));

  private SystemCalls() {}

  /** The kernel's page size in bytes: 4 KiB on x86, up to 64 KiB elsewhere. */
  static int pageBytes() {
    return (int)
        NativeFunctions.call(NativeFunctions.link("getpagesize", FunctionDescriptor.of(JAVA_INT)));
  }

  /**
   * Returns {@code result}. If it is an error, throws an exception that names the operation {@code
   * what}.
   */
  public static long checked(long result, String what) throws IOException {
    if (result >= 0) {
      return result;
    }
    String message = what + ": " + describe((int) -result);
    throw -result == ENOSPC ? new NoSpaceException(message) : new IOException(message);
  }

  /** Calls a function, and passes strings as C strings. */
  private static long call(MethodHandle function, Object... arguments) {
    MemorySegment state = CALL_STATE.get();
    try (Arena arena = Arena.ofConfined()) {
      List<Object> all = new ArrayList<>(List.of(state));
      for (Object argument : arguments) {
        all.add(argument instanceof String text ? arena.allocateFrom(text) : argument);
      }
      long result = ((Number) NativeFunctions.call(function, all.toArray())).longValue();
      return result < 0 ? -(int) ERRNO.get(state, 0L) : result;
    }
  }

  static int open(String path, int flags) {
    return (int) call(OPEN, path, flags | O_CLOEXEC, 0);
  }

  static int openOrThrow(String path, int flags) throws IOException {
    return (int) checked(open(path, flags), "open " + path);
  }

  public static int close(int fd) {
    return (int) call(CLOSE, fd);
  }

  static long read(int fd, MemorySegment target, long lengthBytes) {
    return call(READ, fd, target, lengthBytes);
  }

  static long write(int fd, MemorySegment source, long lengthBytes) {
    return call(WRITE, fd, source, lengthBytes);
  }

  /** {@code argument} is a number, or the address of native memory. */
  public static int ioctl(int fd, long request, long argument) {
    return (int) call(IOCTL, fd, request, argument);
  }

  /** Calls {@code file_getattr}, which Linux has from 6.17 on. */
  static int fileAttributes(String path, MemorySegment target) {
    return (int)
        call(FILE_GETATTR, SYS_FILE_GETATTR, AT_FDCWD, path, target, target.byteSize(), 0L);
  }

  static long lseek(int fd, long offset, int whence) {
    return call(LSEEK, fd, offset, whence);
  }

  /** Frees the blocks of a range, which then reads as zeros. */
  static int punchHole(int fd, long offset, long lengthBytes) {
    return (int) call(FALLOCATE, fd, PUNCH_HOLE, offset, lengthBytes);
  }

  /** Creates an empty file in memory, which exists as long as it is open. */
  static int memoryFile(String name) {
    return (int) call(MEMFD_CREATE, name, MFD_CLOEXEC);
  }

  static int mount(String source, String folder, String type, long flags, String options) {
    return (int) call(MOUNT, source, folder, type, flags, options);
  }

  static int unmount(String folder, int flags) {
    return (int) call(UMOUNT, folder, flags);
  }

  /**
   * Marks this thread as an I/O flusher: when memory is short, the kernel does not make it wait for
   * the writes that it serves itself. Has no effect on kernels without that flag.
   */
  static int markAsFlusher() {
    return (int) call(PRCTL, PR_SET_IO_FLUSHER, 1L, 0L, 0L, 0L);
  }

  /** Keeps this thread and its descendants from gaining privileges through setuid programs. */
  public static int renouncePrivileges() {
    return (int) call(PRCTL, PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L);
  }

  /** Makes a call for which the C library has no function. Further arguments are 0. */
  public static long syscall(long number, long first, long second, long third) {
    return call(SYSCALL, number, first, second, third, 0L, 0L);
  }

  /** Blocks until a seccomp listener has input. Returns false if none can come any more. */
  public static boolean awaitInput(int fd) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment polled = arena.allocateFrom(JAVA_INT, fd, POLLIN); // struct pollfd
      while (true) {
        long result = call(POLL, polled, 1L, -1);
        int events = polled.getAtIndex(JAVA_INT, 1) >>> Short.SIZE;
        if (result != -EINTR && events != POLLERR) { // a listener reports a signal as POLLERR
          return (events & POLLIN) != 0;
        }
      }
    }
  }

  private static String describe(int errno) {
    MemorySegment text = (MemorySegment) NativeFunctions.call(STRERROR, errno);
    return text.reinterpret(256).getString(0) + " (errno=" + errno + ")";
  }

  private static MethodHandle link(String name, MemoryLayout result, MemoryLayout... arguments) {
    return NativeFunctions.link(name, FunctionDescriptor.of(result, arguments), WITH_ERRNO);
  }

  private static MethodHandle link(
      String name, int fixedArguments, MemoryLayout result, MemoryLayout... arguments) {
    Linker.Option variadic = Linker.Option.firstVariadicArg(fixedArguments);
    return NativeFunctions.link(
        name, FunctionDescriptor.of(result, arguments), WITH_ERRNO, variadic);
  }
}

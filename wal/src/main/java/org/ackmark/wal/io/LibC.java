package org.ackmark.wal.io;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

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

/**
 * Links functions of the C library, and converts {@code errno} to exceptions. The system calls
 * themselves are in {@code FileCalls}, {@code LockCalls} and {@code MemoryCalls}.
 *
 * <p>A log can safely make these system calls on application threads, because interrupts do not
 * affect them. In contrast, a {@link java.nio.channels.FileChannel} closes itself when the calling
 * thread is interrupted.
 *
 * <p>Each call blocks on disk I/O and may be made from any thread. When the kernel reports an
 * error, the call throws an {@link IOException} with the name of the call, the file and the error;
 * every return code is checked. For semantics see section 2 of the man pages.
 */
@SuppressWarnings("restricted") // links native code
final class LibC {

  static final int EINTR = 4;
  static final int EAGAIN = 11;
  static final int EACCES = 13;
  private static final int ENOSPC = 28;
  static final int EOPNOTSUPP = 95;
  private static final int EDQUOT = 122;

  private static final StructLayout STATE = Linker.Option.captureStateLayout();
  private static final VarHandle ERRNO =
      STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
  static final ThreadLocal<MemorySegment> CALL_STATE =
      ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(STATE));
  private static final MethodHandle STRERROR =
      linkWithoutErrno("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT));

  private LibC() {}

  /**
   * Whether a signal interrupted the call before it had a result, which happens on network file
   * systems. The call is then made again, because no sync has failed. After any other error a sync
   * is never repeated.
   */
  static boolean wasInterrupted(int result) {
    return result != 0 && errno(CALL_STATE.get()) == EINTR;
  }

  static void check(int result, String call, String path) throws IOException {
    if (result != 0) {
      throw failure(call, path, errno(CALL_STATE.get()));
    }
  }

  static int errno(MemorySegment state) {
    return (int) ERRNO.get(state, 0L);
  }

  static IOException failure(String call, String path, int errno) {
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

  static FunctionDescriptor returningInt(ValueLayout... arguments) {
    return FunctionDescriptor.of(JAVA_INT, arguments);
  }

  private static MemorySegment symbol(String name) {
    SymbolLookup lookup = Linker.nativeLinker().defaultLookup();
    return lookup
        .find(name)
        .or(() -> lookup.find(name.replace("64", ""))) // musl has no separate large-file functions
        .orElseThrow(
            () -> new UnsupportedOperationException("the C library has no function named " + name));
  }

  static MethodHandle link(String name, FunctionDescriptor descriptor) {
    return Linker.nativeLinker()
        .downcallHandle(symbol(name), descriptor, Linker.Option.captureCallState("errno"));
  }

  static MethodHandle link(String name, FunctionDescriptor descriptor, int fixedArguments) {
    return Linker.nativeLinker()
        .downcallHandle(
            symbol(name),
            descriptor,
            Linker.Option.captureCallState("errno"),
            Linker.Option.firstVariadicArg(fixedArguments));
  }

  static MethodHandle linkWithoutErrno(
      String name, FunctionDescriptor descriptor, Linker.Option... options) {
    return Linker.nativeLinker().downcallHandle(symbol(name), descriptor, options);
  }

  static IOException rethrown(Throwable t) {
    return switch (t) {
      case IOException e -> e;
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      default -> new IOException(t);
    };
  }
}

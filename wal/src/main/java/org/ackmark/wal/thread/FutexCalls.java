package org.ackmark.wal.thread;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.util.NoSuchElementException;

/** The futex(2) operations behind {@link Futex}. */
final class FutexCalls {

  private static final int FUTEX_WAIT_PRIVATE = 128;
  private static final int FUTEX_WAKE_PRIVATE = 129;

  /** The C library has no function for futex(2). 0: the number is not known. */
  private static final long FUTEX_NUMBER = futexNumber(System.getProperty("os.arch"));

  private static final MethodHandle SYSCALL = link(); // null if futexes can't be used

  private FutexCalls() {}

  static boolean isLinked() {
    return SYSCALL != null;
  }

  @SuppressWarnings("restricted") // links native code
  private static MethodHandle link() {
    if (FUTEX_NUMBER == 0 || !System.getProperty("os.name").equals("Linux")) {
      return null;
    }
    try {
      Linker linker = Linker.nativeLinker();
      return linker.downcallHandle(
          linker.defaultLookup().findOrThrow("syscall"),
          FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
          Linker.Option.firstVariadicArg(1));
    } catch (IllegalCallerException | UnsupportedOperationException | NoSuchElementException e) {
      return null;
    }
  }

  /** See the table of system calls of each architecture in Linux. */
  private static long futexNumber(String architecture) {
    return switch (architecture) {
      case "amd64" -> 202;
      case "aarch64", "riscv64" -> 98;
      default -> 0;
    };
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
}

package org.ackmark.wal.io;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.ackmark.wal.io.LibC.linkWithoutErrno;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/** The futex(2) operations behind {@link Futex}. */
final class FutexCalls {

  private static final int FUTEX_WAIT_PRIVATE = 128;
  private static final int FUTEX_WAKE_PRIVATE = 129;

  private static final MethodHandle SYSCALL =
      linkWithoutErrno(
          "syscall",
          FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
          Linker.Option.firstVariadicArg(1));

  /** The C library has no function for futex(2). 0: the number is not known. */
  static final long FUTEX_NUMBER = futexNumber(System.getProperty("os.arch"));

  private FutexCalls() {}

  /** See the table of system calls of each architecture in Linux. */
  static long futexNumber(String architecture) {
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

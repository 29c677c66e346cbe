package org.ackmark.bench.trace.pause;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Set;
import java.util.stream.LongStream;
import org.ackmark.bench.machine.device.SystemCalls;

/** Installs the seccomp filter that reports chosen system calls to a listener; see seccomp(2). */
final class Seccomp {
  private static final String PROCESSOR = System.getProperty("os.arch");
  static final boolean ARM = PROCESSOR.equals("aarch64");

  /** The {@code AUDIT_ARCH_} value of this machine's 64-bit programs. */
  static final int NATIVE = ARM ? 0xC00000B7 : 0xC000003E;

  private static final long SECCOMP = ARM ? 277 : 317;
  private static final long SET_MODE_FILTER = 1;
  private static final long SPEC_ALLOW = 4; // older kernels would slow the program down
  private static final long NEW_LISTENER = 8;
  private static final long WAIT_KILLABLE_RECV = 32; // since Linux 5.19

  // Classic BPF
  private static final int LOAD = 0x20;
  private static final int JUMP_IF_EQUAL = 0x15;
  private static final int JUMP_IF_SET = 0x45;
  private static final int JUMP = 0x05;
  private static final int RETURN = 0x06;
  private static final int NUMBER_OFFSET = 0;
  private static final int ARCHITECTURE_OFFSET = 4;
  private static final int MMAP_FLAGS_OFFSET = 40;
  private static final int MAP_SHARED = 1;
  private static final int ALLOW = 0x7fff0000;
  private static final int USER_NOTIF = 0x7fc00000;

  private Seccomp() {}

  /**
   * Filters the calling thread, and all threads and processes that it starts, for good. Without
   * root, they can no longer gain privileges through setuid programs.
   *
   * @return the descriptor of the listener
   */
  static int install(Set<SystemCall> calls) throws IOException {
    if (!System.getProperty("os.name").equals("Linux") || !(ARM || PROCESSOR.equals("amd64"))) {
      throw new IOException("seccomp is supported only on Linux for x86-64 and ARM64");
    }
    try (Arena arena = Arena.ofConfined()) {
      long[] filter = filter(calls);
      MemorySegment program =
          arena.allocateFrom(
              JAVA_LONG, filter.length, arena.allocateFrom(JAVA_LONG, filter).address());
      long listener = install(program);
      if (listener == -SystemCalls.EACCES) {
        SystemCalls.checked(SystemCalls.renouncePrivileges(), "prctl");
        listener = install(program);
      }
      return (int) SystemCalls.checked(listener, "seccomp");
    }
  }

  private static long install(MemorySegment program) {
    long flags = NEW_LISTENER | SPEC_ALLOW;
    long listener =
        SystemCalls.syscall(
            SECCOMP, SET_MODE_FILTER, flags | WAIT_KILLABLE_RECV, program.address());
    return listener == -SystemCalls.EINVAL
        ? SystemCalls.syscall(SECCOMP, SET_MODE_FILTER, flags, program.address())
        : listener;
  }

  private static long[] filter(Set<SystemCall> calls) {
    LongStream.Builder filter = LongStream.builder();
    filter.add(instruction(LOAD, 0, ARCHITECTURE_OFFSET));
    filter.add(instruction(JUMP_IF_EQUAL, 1, NATIVE));
    filter.add(instruction(RETURN, 0, calls.contains(SystemCall.FOREIGN) ? USER_NOTIF : ALLOW));
    filter.add(instruction(LOAD, 0, NUMBER_OFFSET));
    // The JVM maps private memory while it holds locks that the supervisor's threads need.
    filter.add(instruction(JUMP_IF_EQUAL, 1, SystemCall.MMAP.number()));
    filter.add(instruction(JUMP, 0, 4));
    filter.add(instruction(LOAD, 0, MMAP_FLAGS_OFFSET));
    filter.add(instruction(JUMP_IF_SET, 1, MAP_SHARED));
    filter.add(instruction(RETURN, 0, ALLOW));
    filter.add(instruction(LOAD, 0, NUMBER_OFFSET));
    int[] numbers = calls.stream().mapToInt(SystemCall::number).filter(n -> n >= 0).toArray();
    for (int i = 0; i < numbers.length; i++) {
      filter.add(instruction(JUMP_IF_EQUAL, numbers.length - i, numbers[i]));
    }
    filter.add(instruction(RETURN, 0, ALLOW));
    filter.add(instruction(RETURN, 0, USER_NOTIF));
    return filter.build().toArray();
  }

  /** Returns a little-endian {@code struct sock_filter}. */
  private static long instruction(int code, int skippedIfTrue, int operand) {
    return code | ((long) skippedIfTrue << 16) | ((long) operand << 32);
  }
}

package org.ackmark.bench.trace.pause;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import org.ackmark.bench.machine.device.SystemCalls;

/**
 * Answers the notifications of one seccomp filter, until no thread has that filter any more.
 *
 * @param listener the filter's descriptor, which this class closes
 */
record Supervisor(int listener, CallGate.Handler handler) {
  static final ThreadFactory THREADS = Thread.ofPlatform().daemon().name("ackmark-gate").factory();

  private static final long NOTIF_RECV = 0xC0502100L;
  private static final long NOTIF_SEND = 0xC0182101L;

  // struct seccomp_notif
  private static final int NOTIFICATION_BYTES = 80;
  private static final int THREAD = 8;
  private static final int NUMBER = 16;
  private static final int ARCHITECTURE = 20;
  private static final int ARGUMENTS = 32;

  // The error and the flags of struct seccomp_notif_resp, as one word
  private static final long CONTINUE = 1L << 32;
  private static final long UNSUPPORTED = Integer.toUnsignedLong(-SystemCalls.ENOSYS);

  /** Receives on one thread and handles on another: a signal can't interrupt a received call. */
  void run() {
    try (Arena arena = Arena.ofConfined();
        ExecutorService handling = Executors.newSingleThreadExecutor(THREADS)) {
      MemorySegment received = arena.allocate(NOTIFICATION_BYTES, Long.BYTES);
      while (SystemCalls.awaitInput(listener)) {
        int result = SystemCalls.ioctl(listener, NOTIF_RECV, received.fill((byte) 0).address());
        if (result == 0) {
          long id = received.get(JAVA_LONG, 0);
          PausedCall call = decode(received);
          handling.execute(() -> handle(id, call));
        } else if (result != -SystemCalls.ENOENT && result != -SystemCalls.EINTR) {
          throw new IllegalStateException("no paused call can be received: errno=" + -result);
        }
      }
    } finally {
      SystemCalls.close(listener);
    }
  }

  private static PausedCall decode(MemorySegment received) {
    int number = received.get(JAVA_INT, NUMBER);
    SystemCall call =
        received.get(JAVA_INT, ARCHITECTURE) != Seccomp.NATIVE
            ? SystemCall.FOREIGN
            : Arrays.stream(SystemCall.values())
                .filter(each -> each.number() == number)
                .findFirst()
                .orElseThrow();
    long[] arguments = received.asSlice(ARGUMENTS).toArray(JAVA_LONG);
    return new PausedCall(
        call, received.get(JAVA_INT, THREAD), Arrays.stream(arguments).boxed().toList());
  }

  private void handle(long id, PausedCall call) {
    long answer = UNSUPPORTED;
    try {
      answer = handler.admits(call) ? CONTINUE : UNSUPPORTED;
    } finally {
      try (Arena arena = Arena.ofConfined()) {
        // This fails only if the thread no longer waits, because of a signal.
        SystemCalls.ioctl(
            listener, NOTIF_SEND, arena.allocateFrom(JAVA_LONG, id, 0, answer).address());
      }
    }
  }
}

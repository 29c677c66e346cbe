package org.ackmark.wal.schedules;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The threads of a scenario. Fray takes whatever one of them throws for a failure. */
final class Threads {
  /**
   * In virtual time, which jumps when all threads sleep. Shorter than the second after which some
   * waits of the log poll, so that a lost wake-up shows there too.
   */
  private static final long STUCK_NS = 900_000_000;

  private Threads() {}

  @FunctionalInterface
  interface Work {
    void run() throws Exception;
  }

  /** Threads that sleep until a condition on plain fields holds. */
  static final class Signal {
    private final List<Thread> sleeping = new ArrayList<>();

    void await(BooleanSupplier condition) {
      while (!condition.getAsBoolean()) {
        sleeping.add(Thread.currentThread());
        LockSupport.park();
        Thread.interrupted(); // meant for a call of the log
      }
    }

    void changed() {
      while (!sleeping.isEmpty()) {
        LockSupport.unpark(sleeping.removeLast());
      }
    }
  }

  static Thread start(String name, Work work) {
    return Thread.ofPlatform().name(name).start(() -> run(work));
  }

  private static void run(Work work) {
    try {
      work.run();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** Fails when the work does not end: all threads sleep or spin, and one still waits. */
  static void watched(Work work) {
    boolean[] ended = {false};
    long deadlineNs = System.nanoTime() + STUCK_NS;
    Thread watchdog =
        start(
            "watchdog",
            () -> {
              while (!ended[0]) {
                long leftNs = deadlineNs - System.nanoTime();
                if (leftNs <= 0) {
                  throw new AssertionError("stuck");
                }
                LockSupport.parkNanos(leftNs);
              }
            });
    run(work);
    ended[0] = true;
    LockSupport.unpark(watchdog);
  }

  /** Where each thread stands in the log and in the scenario. */
  static String stacks() {
    StringBuilder text = new StringBuilder();
    Thread.getAllStackTraces()
        .forEach((thread, frames) -> {
          String own =
              Arrays.stream(frames)
                  .filter(frame -> frame.getClassName().startsWith("org.ackmark"))
                  .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                  .collect(Collectors.joining(" "));
          text.append(own.isEmpty() ? "" : "  " + thread.getName() + ": " + own + "\n");
        });
    return text.toString();
  }
}

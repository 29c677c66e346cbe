package org.ackmark.bench.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reduces a thread's timer slack, the time by which the kernel may delay waking the thread from
 * sleep (proc(5), {@code timerslack_ns}).
 */
public final class TimerSlack {
  private TimerSlack() {}

  /**
   * Reduces the slack of the calling thread. The default is 50 µs, which is most of the error of a
   * short sleep. If that is not allowed, the slack stays as it is. New threads inherit it.
   */
  public static void shorten() {
    try {
      Path thread = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
      Files.writeString(Path.of("/proc").resolve(thread).resolve("timerslack_ns"), "1");
    } catch (IOException | UnsupportedOperationException e) {
      return; // callers measure how late they wake
    }
  }
}

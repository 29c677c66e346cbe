package org.ackmark.bench.crash.driver;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ObjLongConsumer;
import org.ackmark.bench.crash.lab.HangTimer;
import org.ackmark.bench.crash.lab.TooSlowException;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.process.AwakeClock;
import org.ackmark.bench.trace.pause.CallGate;

/**
 * An operating system process that executes one action of a crash test driver. Terminating the
 * process also terminates its children. Not thread-safe; the output listener runs on a separate
 * thread.
 */
final class DriverProcess implements AutoCloseable {
  private static final long POLL_INTERVAL_MS = 10;
  private static final long LAST_OUTPUT_MS = 5_000;
  private static final long UNFINISHED_LINE_NS = 1_000_000_000;

  /** A call may take this many times as long as a hang, since progress can be endless too. */
  private static final int MAX_HANG_TIMES = 10;

  private final Process process;
  private final TimedLines lines;
  private final ErrorLines errorLines = new ErrorLines();
  private final CallProgress progress = new CallProgress();
  private final Thread output;
  private final Thread errors;
  private final AtomicLong emptyPolls = new AtomicLong(); // of its standard error
  private volatile RuntimeException broken; // the listener's exception; null if there is none

  private DriverProcess(Process process, boolean timed, ObjLongConsumer<String> listener) {
    this.process = process;
    this.lines =
        new TimedLines(
            timed,
            (line, ns) -> {
              listener.accept(line, ns);
              progress.add(line);
            });
    this.output = Thread.ofPlatform().daemon().name("driver-output").start(this::readOutput);
    this.errors = Thread.ofPlatform().daemon().name("driver-errors").start(this::readErrors);
  }

  /**
   * Starts a command.
   *
   * @param timed whether the times of its lines matter, so that it must not buffer them
   * @param listener receives the lines of its standard output; an exception from it ends the call
   */
  static DriverProcess start(
      List<String> command,
      Isolation isolation,
      CallGate gate,
      boolean timed,
      ObjLongConsumer<String> listener)
      throws IOException {
    List<String> words = new ArrayList<>(isolation.prefix());
    words.addAll(command);
    return new DriverProcess(gate.start(new ProcessBuilder(words)), timed, listener);
  }

  private void readOutput() {
    try {
      lines.read(process.getInputStream());
    } catch (IOException e) {
      // the output ended because the process was killed
    } catch (RuntimeException e) {
      broken = e;
    }
  }

  private void readErrors() {
    try (BufferedReader lines = process.errorReader()) {
      for (String line = nextError(lines); line != null; line = nextError(lines)) {
        errorLines.add(line);
        progress.add(line);
      }
    } catch (IOException e) {
      // the output ended because the process was killed
    }
  }

  /** Polls, because nobody could tell a blocked reader from one that is waiting for a CPU. */
  private String nextError(BufferedReader lines) throws IOException {
    while (!lines.ready() && process.isAlive()) {
      emptyPolls.incrementAndGet();
      LockSupport.parkNanos(POLL_INTERVAL_MS * 1_000_000);
    }
    return lines.readLine();
  }

  /** Like {@link #said}, but first waits for errors that were printed and are not read yet. */
  String saidSoFar(Path directory) throws InterruptedException {
    long enough = emptyPolls.get() + 2; // the next poll may have begun before this call
    AwakeClock clock = new AwakeClock();
    while (said(directory).isEmpty()
        && emptyPolls.get() < enough
        && errors.isAlive()
        && clock.elapsedNs() < UNFINISHED_LINE_NS) {
      LockSupport.unpark(errors);
      Thread.sleep(Duration.ofNanos(100_000));
    }
    return said(directory);
  }

  /** Returns whether it is still running, and its output was valid so far. */
  boolean works() {
    return process.isAlive() && broken == null;
  }

  /**
   * Waits at most this long, without pauses of this JVM, for it to exit. Returns whether it has.
   */
  boolean await(long ns) throws InterruptedException {
    AwakeClock clock = new AwakeClock();
    while (works() && clock.elapsedNs() < ns) {
      process.waitFor(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }
    return !process.isAlive();
  }

  /**
   * Waits until it exits, or has made no progress for {@code hangNs}. Returns whether it has
   * exited.
   *
   * @throws TooSlowException if it does neither for a long time
   */
  boolean awaitUnlessHung(long hangNs, Path directory) throws IOException, InterruptedException {
    AwakeClock clock = new AwakeClock();
    HangTimer timer = new HangTimer(process.toHandle(), hangNs);
    Path real = directory.toFile().getCanonicalFile().toPath(); // a crash may have lost it
    while (works() && !timer.isOver(tree -> progress.count(tree, real))) {
      if (clock.elapsedNs() > MAX_HANG_TIMES * hangNs) {
        kill();
        throw new TooSlowException(
            "the program was still working or waiting for a CPU after "
                + Quantity.ofNs(MAX_HANG_TIMES * hangNs),
            "repeat the test on an idle machine");
      }
      process.waitFor(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }
    return !process.isAlive();
  }

  /**
   * Kills all its processes, and blocks until they have ended and their output was read.
   *
   * @throws RuntimeException if the listener threw one
   */
  void kill() throws InterruptedException {
    while (process.isAlive()) {
      List<ProcessHandle> below = process.descendants().toList();
      if (below.isEmpty()) {
        process.toHandle().destroyForcibly(); // Process.destroyForcibly would discard unread output
      }
      below.forEach(ProcessHandle::destroyForcibly);
      process.waitFor(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }
    LockSupport.unpark(errors);
    output.join(LAST_OUTPUT_MS); // without namespaces, a detached process may keep the output open
    errors.join(LAST_OUTPUT_MS);
    if (broken != null) {
      throw broken;
    }
  }

  /** Returns whether its output ends where a buffer may have been full. */
  boolean endsWithABuffer() {
    return lines.endsWithABuffer();
  }

  /** Returns whether it has ended with another exit code than 0. */
  boolean hasFailed() {
    return !process.isAlive() && process.exitValue() != 0;
  }

  int exitCode() {
    return process.exitValue();
  }

  /** Returns the reason for a failure in a directory; empty if it printed no error. */
  String said(Path directory) {
    return errorLines.said(directory);
  }

  /** Kills its processes if they are running, without waiting for their output. */
  @Override
  public void close() {
    if (process.isAlive()) { // avoids a useless search through all processes
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.onExit().join();
    }
  }
}

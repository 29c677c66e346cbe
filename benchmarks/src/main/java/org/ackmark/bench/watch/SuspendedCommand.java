package org.ackmark.bench.watch;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.TaskStat;
import org.ackmark.bench.process.Tool;

/**
 * Starts the user's command in a suspended state, so that tracing can attach before its first
 * system call. A wrapper shell stops itself with SIGSTOP and executes the command when resumed.
 * Ackmark sends no further signals, so the command may keep running after Ackmark exits.
 */
final class SuspendedCommand implements AutoCloseable {
  /** Its output goes to standard error, since standard output is the result's. */
  private static final String HOLD = "kill -STOP $$; exec \"$@\" >&2";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Process process;
  private boolean released;

  private SuspendedCommand(Process process) {
    this.process = process;
  }

  /** Throws a {@link UsageException} unless a shell would find the program. */
  static void requireProgram(String program) {
    if (Tool.find(program, program.contains("/") ? "" : Tool.searchPath()).isEmpty()) {
      throw new UsageException(
          "program '%s' not found; specify its path, or use sh -c 'LINE' for a shell command"
              .formatted(program));
    }
  }

  /** Starts the shell, and blocks until it has stopped. */
  static SuspendedCommand start(List<String> command) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", HOLD, "sh"));
    words.addAll(command);
    ProcessBuilder builder = new ProcessBuilder(words).inheritIO();
    restore(builder.environment());
    SuspendedCommand held = new SuspendedCommand(builder.start());
    long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
    while (!held.isStopped()) {
      if (held.process.waitFor(1, TimeUnit.MILLISECONDS) || System.nanoTime() > deadlineNs) {
        held.close();
        throw new IOException("could not suspend the command before tracing it");
      }
    }
    return held;
  }

  /** Undoes the launcher's changes. Another locale would change what the command does. */
  private static void restore(Map<String, String> environment) {
    String former = environment.remove("ACKMARK_FORMER_LC_ALL");
    if (former != null) {
      environment.compute("LC_ALL", (_, _) -> former.isEmpty() ? null : former);
    }
    environment.remove("ACKMARK_ASCII");
    environment.remove("ACKMARK_ERR_IS_TERMINAL");
    environment.remove("ACKMARK_TYPED_AS");
  }

  private boolean isStopped() {
    return TaskStat.of(Path.of("/proc/" + pid())).filter(stat -> stat.isIn("T")).isPresent();
  }

  int pid() {
    return (int) process.pid();
  }

  /** Lets the command begin. */
  void release() throws IOException, InterruptedException {
    released = true; // from here on it may be the user's program
    Tool.of(List.of("/bin/sh", "-c", "kill -CONT " + pid()), TIMEOUT).run();
  }

  /** Returns its exit code; empty if it is still running. Blocks for a moment then. */
  OptionalInt exitCode() throws InterruptedException {
    return process.waitFor(100, TimeUnit.MILLISECONDS)
        ? OptionalInt.of(process.exitValue())
        : OptionalInt.empty();
  }

  /** Ends the shell if it was never released, so that the command does not run unwatched. */
  @Override
  public void close() {
    if (!released) {
      process.destroyForcibly();
    }
  }
}

package org.ackmark.bench.job;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.ExitHook;
import org.ackmark.bench.process.Repository;
import org.ackmark.bench.process.Tool;

/**
 * The machine on which a job runs.
 *
 * @param directory the project's directory, against which relative paths are resolved
 * @param output where the programs that the job starts print
 * @param user the numeric ID of the job's user
 * @param pause the shortest wait before a remote is tried again
 */
record Runner(
    Path directory,
    Map<String, String> environment,
    Terminal terminal,
    Redirect output,
    int user,
    Duration pause) {
  /** Returns the runner of this process. */
  static Runner current(Terminal terminal) {
    try {
      int user = (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
      return new Runner(
          Path.of(""), System.getenv(), terminal, Redirect.INHERIT, user, Duration.ofSeconds(1));
    } catch (IOException e) {
      throw new UncheckedIOException("the job needs Linux", e);
    }
  }

  /** Returns a variable, unless it is empty: CI systems pass an input that was left out so. */
  Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(it -> !it.isEmpty());
  }

  /** Prints a heading, so that the answer of a step is not taken for the verdict. */
  void step(String title) {
    terminal.out().println("\n=== " + title);
    terminal.out().flush();
  }

  void say(String sentence) {
    terminal.err().println("ackmark-ci: " + sentence);
  }

  /** Runs a program, and returns its exit code. If the job is cancelled, so is the program. */
  int run(List<String> command, Path in, Map<String, String> variables)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(in.toAbsolutePath().toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    builder.environment().putAll(variables);
    builder.environment().keySet().removeAll(Repository.REDIRECTING);
    Process process = builder.redirectOutput(output).redirectError(output).start();
    ExitHook hook = new ExitHook("ackmark-job-step", () -> cancel(process));
    try {
      hook.add();
      process.getOutputStream().close();
      return process.waitFor();
    } finally {
      if (process.isAlive()) {
        cancel(process);
      }
      hook.remove();
    }
  }

  /** SIGTERM lets a crash test unmount its disks. */
  private static void cancel(Process process) {
    List<ProcessHandle> below = process.descendants().toList();
    process.destroy();
    below.forEach(ProcessHandle::destroy);
  }

  /** Returns the words that run a command as root; empty if that would need a password. */
  List<String> sudo() {
    try {
      Path sudo = Tool.installed("sudo", variable("PATH").orElse("")).orElseThrow();
      Tool.of(List.of(sudo.toString(), "-n", "true"), Duration.ofMinutes(1)).runAsIo();
      return List.of(sudo.toString(), "-n");
    } catch (NoSuchElementException | IOException _) {
      return List.of();
    }
  }

  /**
   * Blocks until no other job uses a directory, and keeps others out until the result is closed or
   * this process ends. Java's own locks exclude neither directories nor users of {@code flock}.
   */
  Closeable lock(Path folder) throws IOException {
    Process holder = holding(folder, "--nonblock");
    if (holder.getInputStream().read() < 0) {
      say("waiting for another job that uses " + folder);
      holder = holding(folder, "--exclusive");
      if (holder.getInputStream().read() < 0) {
        throw new UsageException(folder + " can't be locked; set DATA to a local directory");
      }
    }
    Process held = holder;
    return () -> {
      held.getOutputStream().close();
      held.onExit().join();
    };
  }

  private static Process holding(Path folder, String how) {
    String path = folder.toAbsolutePath().toString();
    try {
      return new ProcessBuilder("flock", how, path, "sh", "-c", "echo; exec cat").start();
    } catch (IOException e) {
      throw new UsageException("the job needs the program flock; install util-linux", e);
    }
  }
}

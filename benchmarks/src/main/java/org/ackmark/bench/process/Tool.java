package org.ackmark.bench.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.process.ToolException.Reason;

/**
 * Runs an external program, such as git or mkfs, to completion with a timeout. The program's
 * standard input is empty. Not thread-safe.
 *
 * <p>The program and all its descendants are killed if the timeout expires, if the program prints
 * too much output, or if the calling thread is interrupted. A process whose parent has already
 * exited no longer counts as a descendant, so it is neither killed nor waited for.
 */
public final class Tool {
  /** Far more than any tool here prints; bounds the memory that a runaway tool can take. */
  static final int MAX_OUTPUT_BYTES = 16 << 20;

  private static final long POLL_INTERVAL_MS = 5;

  /** A process that is stuck in the kernel survives SIGKILL, so even this wait is bounded. */
  private static final long KILL_TIMEOUT_S = 5;

  private final ProcessBuilder builder;
  private final Duration timeout;

  private Tool(List<String> command, Duration timeout) {
    if (command.isEmpty()) {
      throw new IllegalArgumentException("command must name a program: command=" + command);
    }
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException("timeout must be positive: timeout=" + timeout);
    }
    this.builder = new ProcessBuilder(List.copyOf(command)).redirectErrorStream(true);
    this.timeout = timeout;
  }

  /** Returns a tool with the working directory and the environment of this process. */
  public static Tool of(List<String> command, Duration timeout) {
    return new Tool(command, timeout);
  }

  /** Sets the working directory. */
  Tool in(Path directory) {
    builder.directory(directory.toFile());
    return this;
  }

  /** Adds variables to the environment. */
  public Tool with(Map<String, String> variables) {
    builder.environment().putAll(variables);
    return this;
  }

  /** Removes variables from the environment. */
  Tool without(List<String> variables) {
    variables.forEach(builder.environment()::remove);
    return this;
  }

  /** Discards standard error, which is otherwise part of the output. */
  Tool discardingErrors() {
    builder.redirectErrorStream(false).redirectError(ProcessBuilder.Redirect.DISCARD);
    return this;
  }

  /**
   * Runs the program and returns its output.
   *
   * @throws ToolException if it can't be started, fails, or exceeds a limit
   */
  public String run() throws IOException, InterruptedException {
    Process process = start();
    try (InputStream pipe = process.getInputStream()) {
      try {
        process.getOutputStream().close();
        String output = readUntilExit(process, pipe);
        if (process.exitValue() != 0) {
          String message = String.join(" ", builder.command()) + ": " + output.strip();
          throw new ToolException(Reason.EXIT_CODE, message, output);
        }
        return output;
      } finally {
        // Before the pipe closes: SIGPIPE could end the tool and so hide its descendants.
        if (process.isAlive()) {
          killTree(process.toHandle());
          process.waitFor(KILL_TIMEOUT_S, TimeUnit.SECONDS);
        }
      }
    }
  }

  /**
   * Runs the program like {@link #run}, for callers that can throw only an {@link IOException}.
   *
   * @throws InterruptedIOException if the thread is interrupted; its interrupt status stays set
   */
  public String runAsIo() throws IOException {
    try {
      return run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while " + name() + " ran");
    }
  }

  private Process start() throws ToolException {
    try {
      return builder.start();
    } catch (IOException e) {
      throw new ToolException(Reason.NOT_STARTED, e.getMessage(), "");
    }
  }

  /**
   * Polls the pipe, because a blocking read ignores both the time limit and interrupts, and lasts
   * as long as any child of the tool keeps the pipe open.
   */
  private String readUntilExit(Process process, InputStream pipe)
      throws IOException, InterruptedException {
    AwakeClock clock = new AwakeClock();
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    while (true) {
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while " + name() + " ran");
      }
      boolean exited = !process.isAlive(); // if so, the next read gets all that it wrote
      byte[] bytes = pipe.readNBytes(pipe.available());
      output.writeBytes(bytes);
      if (output.size() > MAX_OUTPUT_BYTES) {
        throw killed("printed more than " + Quantity.ofBytes(MAX_OUTPUT_BYTES), output);
      }
      if (exited) {
        return output.toString(UTF_8);
      }
      if (clock.elapsedNs() > timeout.toNanos()) {
        throw killed("did not finish within " + Quantity.ofNs(timeout.toNanos()), output);
      }
      if (bytes.length == 0) {
        process.waitFor(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
      }
    }
  }

  private ToolException killed(String cause, ByteArrayOutputStream output) {
    return new ToolException(
        Reason.KILLED, name() + " " + cause + " and was killed", output.toString(UTF_8));
  }

  /** Kills each parent before its children, so that it can't replace them. */
  public static void killTree(ProcessHandle parent) {
    List<ProcessHandle> children = parent.children().toList();
    parent.destroyForcibly();
    children.forEach(Tool::killTree);
  }

  private String name() {
    return "'" + String.join(" ", builder.command()) + "'";
  }

  /**
   * Returns the program of this name that is installed in such directories. It ignores relative
   * ones, such as the empty entry that stands for the current directory.
   */
  public static Optional<Path> installed(String program, String searchPath) {
    return Stream.of(searchPath.split(":", -1))
        .filter(folder -> folder.startsWith("/"))
        .flatMap(folder -> find(program, folder).stream())
        .findFirst();
  }

  /** Returns the directories in which a shell looks for programs, separated by colons. */
  public static String searchPath() {
    return System.getenv().getOrDefault("PATH", "/usr/bin:/bin");
  }

  /** Returns the first executable file of this name in such directories. */
  public static Optional<Path> find(String program, String searchPath) {
    return Stream.of(searchPath.split(":", -1))
        .map(folder -> Path.of(folder, program))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }
}

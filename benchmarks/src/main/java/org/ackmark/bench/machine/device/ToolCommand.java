package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

final class ToolCommand {
  /** Folders of the tools for root, which a user's {@code PATH} often lacks. */
  private static final String ROOT_FOLDERS = ":/usr/local/sbin:/usr/sbin:/sbin";

  private ToolCommand() {}

  /** Returns the path of {@code program}; empty if it isn't installed. */
  static Optional<Path> find(String program) {
    String folders = System.getenv().getOrDefault("PATH", "/usr/bin:/bin") + ROOT_FOLDERS;
    return Arrays.stream(folders.split(":", -1))
        .map(folder -> Path.of(folder, program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /**
   * Runs a program to its end, and returns its output, including errors.
   *
   * @throws IOException with the output if the program is missing or fails
   */
  static String run(String... command) throws IOException {
    return run(List.of(command), Map.of());
  }

  static String run(List<String> command, Map<String, String> environment) throws IOException {
    List<String> line = new ArrayList<>(command);
    line.set(0, find(command.getFirst()).map(Path::toString).orElse(command.getFirst()));
    ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
    builder.environment().putAll(environment);
    builder.environment().put("LC_ALL", "C");
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (exit(process) != 0) {
      throw new IOException(String.join(" ", command) + ": " + output.strip());
    }
    return output;
  }

  private static int exit(Process process) throws InterruptedIOException {
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while a program ran");
    }
  }
}

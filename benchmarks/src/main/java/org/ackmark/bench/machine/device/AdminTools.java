package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.process.Tool;

/**
 * Finds and runs administration tools such as mkfs, in the C locale so that output can be parsed.
 */
final class AdminTools {
  /** Directories of the tools for root, which a user's {@code PATH} often lacks. */
  private static final String ROOT_FOLDERS = ":/usr/local/sbin:/usr/sbin:/sbin";

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private AdminTools() {}

  /** Returns the path of {@code program}; empty if it isn't installed. */
  static Optional<Path> find(String program) {
    return Tool.installed(program, Tool.searchPath() + ROOT_FOLDERS);
  }

  /**
   * Runs a program to its end, and returns its output, including errors.
   *
   * @throws IOException if the program is missing, fails or takes too long
   */
  static String run(String... command) throws IOException {
    return run(List.of(command), Map.of());
  }

  static String run(List<String> command, Map<String, String> environment) throws IOException {
    List<String> line = new ArrayList<>(command);
    line.set(0, find(command.getFirst()).map(Path::toString).orElse(command.getFirst()));
    return Tool.of(line, TIMEOUT).with(environment).with(Map.of("LC_ALL", "C")).runAsIo();
  }
}

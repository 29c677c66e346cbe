package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The program in a JVM of its own, which can be stopped and killed. */
public final class Program {
  /** A JVM that finds options in one of these variables says so among the program's lines. */
  private static final Set<String> ANNOUNCED =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private static final long INTERRUPT = 1L << 2 - 1; // SIGINT's bit

  private Program() {}

  public static Process start(String... words) throws IOException {
    return start(Map.of(), words);
  }

  /** With more environment variables than this JVM has. */
  public static Process start(Map<String, String> variables, String... words) throws IOException {
    ProcessBuilder program = builder(List.of(words)).redirectErrorStream(true);
    program.environment().putAll(variables);
    return program.start();
  }

  static ProcessBuilder builder(List<String> words) throws IOException {
    List<String> command = new ArrayList<>(hearingInterrupts());
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("@" + Path.of("..", "jvm.options"));
    command.addAll(quickFlags());
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(Ackmark.class.getName());
    command.addAll(words);
    ProcessBuilder program = new ProcessBuilder(command);
    program.environment().keySet().removeAll(ANNOUNCED);
    return program;
  }

  /** The flags by which the build makes its tests quicker. */
  public static List<String> quickFlags() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.startsWith("-XX:") || flag.startsWith("-Dackmark.longestDiskWaitMs="))
        .toList();
  }

  /**
   * What begins the command of a program that can be interrupted. A shell lets a build in the
   * background ignore that signal, and programs inherit this.
   */
  private static List<String> hearingInterrupts() throws IOException {
    String ignored =
        Files.readAllLines(Path.of("/proc/self/status")).stream()
            .filter(line -> line.startsWith("SigIgn:"))
            .map(line -> line.substring("SigIgn:".length()).strip())
            .findFirst()
            .orElse("0");
    boolean deaf = (Long.parseUnsignedLong(ignored, 16) & INTERRUPT) != 0;
    return deaf ? List.of("env", "--default-signal=INT") : List.of();
  }

  /** Reads until a line begins so. */
  public static void awaitLine(Process process, String beginning) throws IOException {
    StringBuilder said = new StringBuilder();
    BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
    String line = output.readLine();
    while (line != null && !line.startsWith(beginning)) {
      said.append(line).append('\n');
      line = output.readLine();
    }
    assertTrue(line != null, () -> "no line begins with " + beginning + ": " + said);
  }

  /** To its end, that is to the process's. */
  public static String rest(Process process) {
    return process
        .inputReader(StandardCharsets.UTF_8)
        .lines()
        .collect(Collectors.joining(System.lineSeparator()));
  }
}

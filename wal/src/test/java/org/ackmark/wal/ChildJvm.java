package org.ackmark.wal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A program of the tests that needs a JVM with other flags than theirs. */
public final class ChildJvm {
  /** A JVM that finds options in one of these variables says so among the program's lines. */
  private static final Set<String> ANNOUNCED =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private ChildJvm() {}

  /** What it said until it ended, errors included. */
  public static String run(Class<?> program, Path directory, List<String> flags)
      throws IOException, InterruptedException {
    return run(program, directory, flags, System.getProperty("java.class.path"));
  }

  /** The same, with another class path. */
  public static String run(Class<?> program, Path directory, List<String> flags, String classPath)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(flags);
    command.addAll(List.of("-cp", classPath));
    command.addAll(List.of(program.getName(), directory.toString()));
    ProcessBuilder child = new ProcessBuilder(command).redirectErrorStream(true);
    child.environment().keySet().removeAll(ANNOUNCED);
    Process process = child.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int code = process.waitFor();
    return code == 0 ? output : output + "exit code " + code;
  }
}

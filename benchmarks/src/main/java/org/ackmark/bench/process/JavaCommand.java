package org.ackmark.bench.process;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the command line for a child JVM that uses the same Java installation, class path and
 * plugins as the current JVM.
 */
public final class JavaCommand {
  private static final List<String> ABOUT_THIS_JVM =
      List.of("-agentlib:jdwp", "-Xrunjdwp", "-javaagent", "-XX:CompileCommandFile");
  private static final String SETTING = "-Dackmark.";

  /** The launcher puts this before a flag that is meant only for the JVM which plans a run. */
  private static final String NOT_INHERITED = SETTING + "notInherited";

  private JavaCommand() {}

  /** Returns a command line that runs the class {@code program} with this class path. */
  public static List<String> of(List<String> flags, String program, List<String> words) {
    return of(System.getProperty("java.class.path"), flags, program, words);
  }

  /** Returns a command line for another build with its own class path. */
  public static List<String> of(
      String classPath, List<String> flags, String program, List<String> words) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    if (!ClassPath.plugins().isEmpty()) {
      command.add(ClassPath.argument(ClassPath.plugins()));
    }
    command.addAll(flags); // after the plugins, because a base build has its own
    command.addAll(List.of("-cp", classPath, program));
    command.addAll(words);
    return command;
  }

  /** Returns the arguments of this JVM, except those that concern only this process. */
  public static List<String> inherited() {
    return own(
        flag -> !flag.startsWith(SETTING) && ABOUT_THIS_JVM.stream().noneMatch(flag::startsWith));
  }

  /**
   * Returns only the arguments about modules and native access, which every log needs, and the
   * locale.
   */
  public static List<String> access() {
    return own(flag -> flag.startsWith("--") || flag.startsWith("-Duser."));
  }

  private static List<String> own(Predicate<String> wanted) {
    return arguments().stream().filter(wanted).toList();
  }

  /** Returns the arguments of this JVM, without the launcher's flag for a JVM that only plans. */
  public static List<String> arguments() {
    return withoutPlanning(ManagementFactory.getRuntimeMXBean().getInputArguments());
  }

  static List<String> withoutPlanning(List<String> arguments) {
    return IntStream.range(0, arguments.size())
        .filter(i -> !arguments.subList(Math.max(0, i - 1), i + 1).contains(NOT_INHERITED))
        .mapToObj(arguments::get)
        .toList();
  }

  /** Returns the jars and directories from which this JVM loads its classes. */
  public static List<Path> classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .toList();
  }
}

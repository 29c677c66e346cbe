package org.ackmark.results.model.environment;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the arguments of a JVM that results may hold: those that change how code runs, and have no
 * room for free text. System properties are never among them. Pure.
 */
public final class JvmArguments {
  /** The arguments that are stored whole. */
  private static final Pattern WHOLE =
      Pattern.compile(
          """
          -XX:[+-]\\w+ | -XX:\\w+=\\d+(\\.\\d+)?[kKmMgGtT]? | -X(ms|mx|mn|ss)\\d+[kKmMgGtT]?
          | -X(int|comp|batch|mixed|debug|rs|noclassgc|check:jni|share:(on|off|auto))
          | -(ea|da|esa|dsa|enableassertions|disableassertions|server|client)
          | --enable-preview | --add-modules=jdk\\.incubator\\.vector
          """,
          Pattern.COMMENTS);

  /** The beginnings of the arguments that are stored without their values. */
  private static final Pattern NAME =
      Pattern.compile(
          """
          -XX:\\w+= | -agentlib:jdwp | -(agentlib|agentpath|javaagent|ea|enableassertions)(?=[:…])
          | -X(log|runjdwp|run|bootclasspath|verify)
          """,
          Pattern.COMMENTS);

  private JvmArguments() {}

  /**
   * Returns the listed arguments, with an ellipsis for free text. A second call changes nothing.
   */
  public static List<String> storable(List<String> arguments) {
    return arguments.stream().flatMap(JvmArguments::storable).toList();
  }

  private static Stream<String> storable(String argument) {
    if (isStoredWhole(argument)) {
      return Stream.of(argument);
    }
    Matcher name = NAME.matcher(argument);
    return name.lookingAt() ? Stream.of(name.group() + "…") : Stream.empty();
  }

  public static boolean isStoredWhole(String argument) {
    return WHOLE.matcher(argument).matches();
  }
}

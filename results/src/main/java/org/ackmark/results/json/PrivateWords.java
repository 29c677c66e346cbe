package org.ackmark.results.json;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.results.environment.JvmArguments;

/**
 * Splits text that results must not hold into the words which a tested program may repeat in an
 * error message.
 */
final class PrivateWords {
  /** A shell, an assignment and a URL each split a text in another way. */
  private static final List<Pattern> SEPARATORS =
      Stream.of("['\"]", "[\\s'\"]+", "[\\s'\"=;|&<>()]+", "[^\\w-]+")
          .map(Pattern::compile)
          .toList();

  /** A shorter word would match ordinary text by chance. */
  private static final Pattern DISTINCT = Pattern.compile("(?s).{6,}|(?=.*\\d)(?=.*\\p{L}).{4,}");

  private static final Pattern MIXED = Pattern.compile("(?=.*\\d)(?=.*\\p{L})[^/].*");

  private PrivateWords() {}

  /** Returns the words of a command, and the value in an option such as {@code -pVALUE}. */
  static Stream<String> of(String text) {
    return SEPARATORS.stream()
        .flatMap(separator -> separator.splitAsStream(text))
        .flatMap(word -> Stream.of(word.strip(), word.replaceFirst("^-\\w", "").strip()))
        .filter(DISTINCT.asMatchPredicate());
  }

  /** Returns the values of this process's environment variables and unlisted JVM arguments. */
  static Stream<String> ofThisProcess() {
    Stream<String> arguments =
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(it -> !JvmArguments.isStoredWhole(it) && !it.startsWith("--"))
            .map(it -> it.substring(it.indexOf('=') + 1));
    return Stream.concat(System.getenv().values().stream(), arguments)
        .flatMap(PrivateWords::inValue);
  }

  /**
   * A value may be prose, such as a commit's message, so only its odd words count by themselves.
   */
  private static Stream<String> inValue(String value) {
    return Stream.concat(
        Stream.of(value).filter(DISTINCT.asMatchPredicate()),
        of(value).filter(MIXED.asMatchPredicate()));
  }
}

package org.ackmark.results.store.json;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.results.model.environment.JvmArguments;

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

  /** The words of Ackmark's own verdicts, which commands such as {@code git commit} use too. */
  private static final Set<String> LISTED =
      Set.of(
          """
          acknowledged before broken cannot command commit commits damaged delete directory driver
          failed failure guarantee kernel missing operation operations output passed prepare process
          program record records recovery rename repeat result states synced system timeout update
          writes written
          """
              .split("\\s+"));

  private PrivateWords() {}

  /** Returns the words of a command, and the value in an option such as {@code -pVALUE}. */
  static Stream<String> of(String text) {
    return SEPARATORS.stream()
        .flatMap(separator -> separator.splitAsStream(text))
        .flatMap(word -> Stream.of(word.strip(), word.replaceFirst("^-\\w", "").strip()))
        .filter(PrivateWords::isPrivate);
  }

  private static boolean isPrivate(String word) {
    return DISTINCT.matcher(word).matches() && !LISTED.contains(word.toLowerCase(Locale.ROOT));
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
        Stream.of(value).filter(PrivateWords::isPrivate),
        of(value).filter(MIXED.asMatchPredicate()));
  }
}

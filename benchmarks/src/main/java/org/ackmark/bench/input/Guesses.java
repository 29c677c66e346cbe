package org.ackmark.bench.input;

import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/** Translates the words of other tools into Ackmark's, for hints. */
public final class Guesses {
  private Guesses() {}

  /** Returns what a word may mean, the likeliest first, such as {@code --variant direct}. */
  public static List<String> meanings(String word) {
    String plain = word.replace('_', '-');
    // The case of a short option has a meaning.
    String guess = plain.matches("-[^-].*") ? plain : plain.toLowerCase(Locale.ROOT);
    return lines().stream()
        .filter(line -> List.of(line[1].split(" ", -1)).contains(guess))
        .map(line -> line[0])
        .toList();
  }

  /** Returns everything that a hint may suggest. */
  public static List<String> allMeanings() {
    return lines().stream().map(line -> line[0]).distinct().toList();
  }

  private static List<String[]> lines() {
    URL file = Guesses.class.getResource("guesses.txt");
    return Uncheck.get(() -> IOUtils.toString(file, StandardCharsets.UTF_8))
        .lines()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .map(line -> line.split(": ", 2))
        .toList();
  }
}

package org.ackmark.bench.input;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds the valid name that is closest to a mistyped name, by case-insensitive Damerau-Levenshtein
 * distance. An abbreviation of at least three letters is also recognised if exactly one valid name
 * begins with it. Has no side effects.
 */
public final class NearestName {
  /** One error in three letters is a typing error; more make another word. */
  private static final int LETTERS_PER_SLIP = 3;

  private static final int SHORTEST_START = 3;

  /** No valid name is longer. The cost of a comparison grows with the product of both lengths. */
  private static final int LONGEST_NAME = 64;

  private NearestName() {}

  /**
   * Returns the nearest of {@code valid}; on a tie one with the same first letter, then the first
   * of them. Returns empty if none is near.
   */
  public static Optional<String> of(String name, Collection<String> valid) {
    if (name.length() > LONGEST_NAME) {
      return Optional.empty();
    }
    int slips = Math.max(1, name.length() / LETTERS_PER_SLIP);
    return valid.stream()
        .filter(v -> !mayBeOpposite(name, v))
        .min(nearestTo(name))
        .filter(v -> distance(lower(name), lower(v)) <= slips)
        .filter(v -> name.length() > 1 || lower(name).equals(lower(v))) // one letter resembles any
        .or(() -> onlyOneStartingWith(name, valid));
  }

  /**
   * Returns the end of an error message: {@code did you mean 'x'?}, or the list of valid names. A
   * name of the same meaning comes before one of similar spelling.
   */
  public static String hint(String name, Collection<String> valid) {
    return Guesses.meanings(name).stream()
        .filter(valid::contains)
        .findFirst()
        .or(() -> of(name, valid))
        .map(nearest -> "did you mean '" + nearest + "'?")
        .orElseGet(() -> "valid values: " + String.join(", ", valid));
  }

  /**
   * Returns the smallest number of insertions, deletions, replacements and swaps of neighbours that
   * turn {@code a} into {@code b}, changing no letter twice (Damerau and Levenshtein, optimal
   * alignment).
   */
  public static int distance(String a, String b) {
    int[][] cost = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        cost[i][j] = i == 0 || j == 0 ? i + j : cheapest(cost, a, b, i, j);
      }
    }
    return cost[a.length()][b.length()];
  }

  /** One slip turns "on" into "no", and "of" is as near to "on" as to "off". */
  private static boolean mayBeOpposite(String name, String valid) {
    List<String> synonyms = Switch.synonyms(valid);
    return valid.length() == 2 && !synonyms.isEmpty() && !synonyms.contains(lower(name));
  }

  /** Punctuation counts for less than letters and digits: p999 is nearer to p99.9 than to p99. */
  private static Comparator<String> nearestTo(String name) {
    return Comparator.<String, Boolean>comparing(v -> !plain(name).equals(plain(v)))
        .thenComparingInt(v -> distance(lower(name), lower(v)))
        .thenComparing(
            v -> !name.isEmpty() && lower(v).startsWith(lower(name.substring(0, 1))),
            Comparator.reverseOrder());
  }

  private static int cheapest(int[][] cost, String a, String b, int i, int j) {
    int exchange = cost[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
    int best = Math.min(exchange, 1 + Math.min(cost[i - 1][j], cost[i][j - 1]));
    return swapped(a, b, i, j) ? Math.min(best, cost[i - 2][j - 2] + 1) : best;
  }

  private static boolean swapped(String a, String b, int i, int j) {
    return i > 1
        && j > 1
        && a.charAt(i - 1) == b.charAt(j - 2)
        && a.charAt(i - 2) == b.charAt(j - 1);
  }

  private static Optional<String> onlyOneStartingWith(String name, Collection<String> valid) {
    List<String> longer = valid.stream().filter(v -> lower(v).startsWith(lower(name))).toList();
    return name.length() >= SHORTEST_START && longer.size() == 1
        ? Optional.of(longer.getFirst())
        : Optional.empty();
  }

  private static String plain(String name) {
    return lower(name).replaceAll("[^a-z0-9]", "");
  }

  private static String lower(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}

package org.ackmark.bench.input;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a thousands separator that would split one number of a list into two. {@code 8,64,256} is
 * an ordinary list, so a comma is suspect only with a second sign: a leading zero ({@code 1,024}),
 * a single unit ({@code 1,500ms}), or spaces after all other commas ({@code 8, 1,500}).
 */
public final class ListCommas {
  private static final Pattern GROUPED =
      Pattern.compile(
          "(?<![^ ,+])([1-9][0-9]{0,2}(?:,[0-9]{3}(?![0-9])){1,6})((?:\\.[0-9]+)? ?[\\p{L}/]+)?");

  private ListCommas() {}

  /**
   * Fails, naming both readings, if a comma may separate thousands.
   *
   * @param list the items and their commas, spaced as they were typed
   */
  public static void requireOneReading(SourceLocation place, String list) {
    List<MatchResult> numbers = GROUPED.matcher(list).results().toList();
    String rest = GROUPED.matcher(list).replaceAll("0");
    boolean spaced = rest.contains(", ") && !rest.replace(", ", "").contains(",");
    for (MatchResult number : numbers) {
      if (spaced || number.group(2) != null || number.group(1).contains(",0")) {
        String unit = number.group(2) == null ? "" : number.group(2);
        String several =
            Stream.of(number.group(1).split(",", -1))
                .map(part -> Integer.parseInt(part) + unit)
                .collect(Collectors.joining(", "));
        throw new UsageException(
            place,
            "'%s' is ambiguous; did you mean '%s' or '%s'?"
                .formatted(number.group(), number.group().replace(",", ""), several));
      }
    }
  }
}

package org.ackmark.bench.command;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.UsageException;

/** Parses and validates command-line option values. Each error names the option and the value. */
public final class OptionValues {
  private OptionValues() {}

  /**
   * Parses the value of an option.
   *
   * @param reader throws an {@link IllegalArgumentException} whose message is printed after the
   *     option name
   */
  public static <T> T read(String option, String text, Function<String, T> reader) {
    try {
      return reader.apply(text);
    } catch (IllegalArgumentException e) {
      throw new UsageException(option + " " + e.getMessage(), e);
    }
  }

  /** Returns the element with this label, in upper or lower case. */
  public static <T> T oneOf(String option, String text, List<T> all, Function<T, String> label) {
    return all.stream()
        .filter(each -> label.apply(each).equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() ->
            new UsageException(
                "%s can't be '%s'; %s"
                    .formatted(
                        option, text, NearestName.hint(text, all.stream().map(label).toList()))));
  }

  /** Returns the one value of an option that takes several elsewhere; null if it has none. */
  public static <T> T single(String option, List<T> values) {
    if (values.size() > 1) {
      throw new UsageException(option + " takes one value here; ackmark run compares several");
    }
    return values.isEmpty() ? null : values.getFirst();
  }

  public static OptionalLong optional(Long value) {
    return value == null ? OptionalLong.empty() : OptionalLong.of(value);
  }

  public static int within(String option, int value, int min, int max) {
    if (value < min || value > max) {
      throw new UsageException(
          "%s is %s, must be from %s to %s".formatted(option, value, min, max));
    }
    return value;
  }

  public static long positive(String option, long value) {
    if (value < 1) {
      throw new UsageException("%s is %s, must be at least 1".formatted(option, value));
    }
    return value;
  }

  /**
   * Parses a quantity and checks its range.
   *
   * @param reader such as {@link org.ackmark.bench.input.Quantity#ns}
   * @param min the smallest value, as a user would write it
   * @param max the largest value, as a user would write it
   */
  static long quantity(
      String option, String text, Function<String, Long> reader, String min, String max) {
    long value = read(option, text, reader);
    if (value < reader.apply(min) || value > reader.apply(max)) {
      throw new UsageException("%s is %s, must be from %s to %s".formatted(option, text, min, max));
    }
    return value;
  }
}

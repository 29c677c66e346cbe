package org.ackmark.bench.input;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Parses and validates one configuration value. An invalid value causes an {@link
 * IllegalArgumentException}, whose message is printed after the name of the key.
 */
@FunctionalInterface
public interface Rule<T> {

  T read(String text);

  /** The largest whole number: 18 digits always fit in 64 bits. */
  long MAX_WHOLE = 999_999_999_999_999_999L;

  static Rule<String> text() {
    return text -> text;
  }

  /** Accepts {@code true} and {@code false}, in any case. */
  static Rule<Boolean> trueOrFalse() {
    return choice(List.of(true, false), String::valueOf);
  }

  /** Accepts a whole number without a unit. */
  static Rule<Long> wholeNumber(long min, long max) {
    return within(Rule::parsedWhole, Long.toString(min), Long.toString(max));
  }

  static Rule<Integer> count(int min, int max) {
    Rule<Long> whole = wholeNumber(min, max);
    return text -> Math.toIntExact(whole.read(text));
  }

  /**
   * Accepts a size, a duration or a rate, with a unit. The bounds tell which, and are written as a
   * user would write them: {@code between("1ms", "1h")} accepts durations.
   */
  static Rule<Long> between(String least, String most) {
    return within(Quantity.like(most), least, most);
  }

  /** Also accepts {@code off}, which is 0. */
  static Rule<Long> orOff(Rule<Long> rule) {
    return text -> Switch.isOff(text) ? Long.valueOf(0) : rule.read(text);
  }

  /** Accepts the name of a constant, such as {@code zero-filled}. */
  static <E extends Enum<E>> Rule<E> constant(Class<E> type) {
    return constant(List.of(type.getEnumConstants()));
  }

  /** Accepts the name of one of these constants. */
  static <E extends Enum<E>> Rule<E> constant(Collection<E> constants) {
    return choice(constants, Label::of);
  }

  /**
   * Accepts the label of one of the given values. Lowercase labels match case-insensitively, and
   * each word of a {@link Switch} matches its synonyms.
   */
  static <T> Rule<T> choice(Collection<T> things, Function<T, String> label) {
    Map<String, T> byLabel = new LinkedHashMap<>();
    things.forEach(thing -> byLabel.put(label.apply(thing), thing));
    return text ->
        Stream.concat(
                Stream.of(text, text.toLowerCase(Locale.ROOT)), Switch.synonyms(text).stream())
            .filter(byLabel::containsKey)
            .findFirst()
            .map(byLabel::get)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "can't be '" + text + "'; " + NearestName.hint(text, byLabel.keySet())));
  }

  /** Returns a rule that converts what this one accepts. */
  default <R> Rule<R> map(Function<T, R> conversion) {
    return text -> conversion.apply(read(text));
  }

  /** Returns a rule with one more condition; {@code sentence} is its error message. */
  default Rule<T> demanding(Predicate<T> demand, String sentence) {
    return text -> {
      T value = read(text);
      if (!demand.test(value)) {
        throw new IllegalArgumentException(sentence + ", but is '" + text + "'");
      }
      return value;
    };
  }

  private static long parsedWhole(String text) {
    if (!text.matches("[+-]?[0-9]{1,18}")) {
      throw new IllegalArgumentException("must be a whole number, not '" + text + "'");
    }
    return Long.parseLong(text);
  }

  private static Rule<Long> within(ToLongFunction<String> parse, String least, String most) {
    long min = parse.applyAsLong(least);
    long max = parse.applyAsLong(most);
    return text -> {
      long value = parse.applyAsLong(text);
      if (value < min || value > max) {
        throw new IllegalArgumentException(
            "must be from %s to %s, but is %s".formatted(least, most, text));
      }
      return value;
    };
  }
}

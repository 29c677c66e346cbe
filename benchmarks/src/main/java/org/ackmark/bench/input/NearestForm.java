package org.ackmark.bench.input;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Suggests a correction for a mistyped rate or latency bound, by applying small fixes in sequence
 * until the text parses. Has no side effects.
 */
public final class NearestForm {
  /** Messages with these words already contain a suggestion. */
  private static final String HINT = "did you mean";

  private static final String NUMBER_AT_END = ".*[0-9]";

  private static final List<UnaryOperator<String>> BOUND =
      List.of(
          text -> text.replaceFirst("^(?=[0-9])", "p99<"),
          text -> text.replaceFirst("\\s*(?:[=>:]=?|\\s)\\s*(?=[-0-9])", "<"),
          text -> text.replaceFirst("<(=?)\\s*-", "<$1"),
          text -> text.matches(NUMBER_AT_END) ? text + "ms" : text);

  private static final List<UnaryOperator<String>> RATE =
      List.of(
          text -> text.replaceFirst("^-", ""),
          text -> text.replaceFirst("(?i)\\s*(?:ps|per ?s\\w*|rps|ops)$", ""),
          text -> text.endsWith("/s") ? text : text + "/s");

  private NearestForm() {}

  /**
   * Reads a bound such as {@code p99<2ms}. The exception for an invalid text suggests a valid one.
   */
  public static <T> T ofBound(String text, Function<String, T> reader) {
    return read(text, reader, BOUND);
  }

  /** Reads a rate such as {@code 20k/s}. The exception for an invalid text suggests a valid one. */
  public static <T> T ofRate(String text, Function<String, T> reader) {
    return read(text, reader, RATE);
  }

  private static <T> T read(
      String text, Function<String, T> reader, List<UnaryOperator<String>> repairs) {
    try {
      return reader.apply(text);
    } catch (IllegalArgumentException e) {
      Optional<String> meant = repaired(text.strip(), reader, repairs);
      if (meant.isEmpty() || e.getMessage().contains(HINT)) {
        throw e;
      }
      throw new IllegalArgumentException(
          e.getMessage() + "; " + HINT + " '" + meant.get() + "'?", e);
    }
  }

  private static Optional<String> repaired(
      String text, Function<String, ?> reader, List<UnaryOperator<String>> repairs) {
    String form = text;
    for (UnaryOperator<String> repair : repairs) {
      form = repair.apply(form);
      if (!form.equals(text) && isValid(form, reader)) {
        return Optional.of(form);
      }
    }
    return Optional.empty();
  }

  private static boolean isValid(String text, Function<String, ?> reader) {
    try {
      var _ = reader.apply(text);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}

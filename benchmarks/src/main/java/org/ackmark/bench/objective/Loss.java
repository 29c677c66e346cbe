package org.ackmark.bench.objective;

import org.ackmark.bench.input.Quantity;
import org.ackmark.results.judge.crash.LossBound;

/**
 * Parses a data loss limit, such as {@code 10ms} or {@code 1MiB}, from a command-line option or
 * file.
 */
public final class Loss {
  private Loss() {}

  /**
   * Parses {@code nothing} or {@code none} in any case, a duration such as {@code 10ms}, or a size
   * such as {@code 1MiB}.
   *
   * @throws IllegalArgumentException whose message completes a sentence that begins with the name
   *     of the option or key
   */
  public static LossBound parse(String text) {
    String value = text.strip();
    if (value.matches("(?i)nothing|none|0\\s*[a-z]*")) {
      return LossBound.NOTHING;
    }
    Quantity.requireOneReading(value);
    try {
      return LossBound.ofTime(Quantity.ns(value));
    } catch (IllegalArgumentException notATime) {
      return LossBound.ofBytes(size(value));
    }
  }

  private static long size(String value) {
    try {
      return Quantity.bytes(value);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "must be 'nothing', a time such as 10ms or a size such as 1MiB, not '" + value + "'", e);
    }
  }
}

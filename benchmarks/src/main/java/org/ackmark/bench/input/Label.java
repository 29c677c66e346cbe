package org.ackmark.bench.input;

import java.util.Locale;

/**
 * Gives an enum constant a lowercase, hyphenated name for profiles, files and reports: {@code
 * ZERO_FILLED} becomes {@code zero-filled}.
 */
public interface Label {
  default String label() {
    return of((Enum<?>) this);
  }

  static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

package org.ackmark.bench.input;

import java.util.Locale;

/** A constant with a name in profiles, files and reports: {@code ZERO_FILLED} is zero-filled. */
public interface Label {
  default String label() {
    return of((Enum<?>) this);
  }

  static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

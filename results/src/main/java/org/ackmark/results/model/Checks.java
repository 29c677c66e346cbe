package org.ackmark.results.model;

import java.util.regex.Pattern;

/**
 * Validates the constructor arguments of result records. Each exception names the field and its
 * value. Pure.
 */
public final class Checks {
  private static final Pattern FIELD_NAME = Pattern.compile("[a-z][A-Za-z0-9]*");

  private Checks() {}

  public static <T> T present(String name, T value) {
    if (value == null) {
      throw new IllegalArgumentException(name + " is missing");
    }
    return value;
  }

  /** Rejects null and blank text. */
  public static void text(String name, String value) {
    present(name, value);
    if (value.isBlank()) {
      throw new IllegalArgumentException(name + " is empty");
    }
  }

  /** Rejects a value below {@code min}; null is allowed. */
  public static void atLeast(long min, String name, Number value) {
    if (value != null && value.longValue() < min) {
      throw new IllegalArgumentException(name + "=" + value + ", must be at least " + min);
    }
  }

  /** Rejects a value that is negative or not finite; null is allowed. */
  public static void quantity(String name, Double value) {
    if (value != null) {
      finite(name, value);
      if (value < 0) {
        throw new IllegalArgumentException(name + "=" + value + ", must not be negative");
      }
    }
  }

  /** Rejects fewer than {@code min} values, and any value that is not finite. */
  public static void values(String name, double[] values, int min) {
    if (values == null) {
      throw new IllegalArgumentException(name + "=null");
    }
    atLeast(min, name + ".length", values.length);
    for (int i = 0; i < values.length; i++) {
      if (!Double.isFinite(values[i])) {
        finite(name + "[" + i + "]", values[i]);
      }
    }
  }

  /** Rejects a share or probability that is not strictly between 0 and 1. */
  public static void share(String name, double value) {
    if (!(value > 0 && value < 1)) {
      throw new IllegalArgumentException(name + "=" + value + ", must be above 0 and below 1");
    }
  }

  public static void between(String name, Number value, Number min, Number max) {
    if (!(value.doubleValue() >= min.doubleValue() && value.doubleValue() <= max.doubleValue())) {
      throw new IllegalArgumentException(
          name + "=" + value + ", must be from " + min + " to " + max);
    }
  }

  public static void finite(String name, double value) {
    if (!Double.isFinite(value)) {
      throw new IllegalArgumentException(name + "=" + value + ", must be finite");
    }
  }

  static void fieldName(String name) {
    if (!FIELD_NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("field name \"" + name + "\" is not lowerCamelCase");
    }
  }
}

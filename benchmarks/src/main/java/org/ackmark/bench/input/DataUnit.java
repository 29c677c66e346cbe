package org.ackmark.bench.input;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A unit of data as it is written outside Ackmark, such as {@code MB}, {@code Gbit/s} or {@code
 * Mbps}.
 *
 * @param power 0 without a prefix, 1 for kilo, 2 for mega, and so on
 * @param binary whether the prefix is explicitly a power of 1024
 * @param bits whether it certainly counts bits
 * @param perhapsBits whether it has a small b, which people type for both bits and bytes
 */
record DataUnit(int power, boolean binary, boolean bits, boolean perhapsBits, boolean perSecond) {
  private static final String PREFIXES = "KMGT";
  private static final Pattern FORM =
      Pattern.compile(
          "(?i)([kmgt]i?|kilo|mega|giga|tera|kibi|mebi|gibi|tebi)?(bits?|bytes?|b)(/s|ps)?");

  static Optional<DataUnit> named(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      return Optional.empty();
    }
    String prefix = form.group(1) == null ? "" : form.group(1).toUpperCase(Locale.ROOT);
    return Optional.of(
        new DataUnit(
            prefix.isEmpty() ? 0 : PREFIXES.indexOf(prefix.charAt(0)) + 1,
            prefix.endsWith("I"),
            form.group(2).matches("(?i)bits?") || text.endsWith("bps"),
            form.group(2).equals("b") || text.endsWith("BPS"),
            form.group(3) != null));
  }

  /** Returns the bytes in this many units, if the units count bits. */
  BigDecimal bitsAsBytes(BigDecimal number) {
    return multiplied(number).divide(BigDecimal.valueOf(Byte.SIZE));
  }

  /** Returns a question that offers each amount that may be meant, with this suffix on its unit. */
  String hint(BigDecimal number, String suffix) {
    String ofBits = quoted(bitsAsBytes(number), "B" + suffix);
    if (bits) {
      return "did you mean " + ofBits + "?";
    }
    return "did you mean "
        + quoted(number, (power == 0 ? "B" : PREFIXES.charAt(power - 1) + "iB") + suffix)
        + (binary || power == 0 ? "" : " or " + quoted(multiplied(number), "B" + suffix))
        + (perhapsBits ? ", or " + ofBits + " if these are bits" : "")
        + "?";
  }

  private BigDecimal multiplied(BigDecimal number) {
    return number.multiply(BigDecimal.valueOf(binary ? 1024 : 1000).pow(power));
  }

  private static String quoted(BigDecimal number, String unit) {
    return "'" + number.stripTrailingZeros().toPlainString() + unit + "'";
  }
}

package org.ackmark.results.text;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Lists the possible interpretations of a number that the user typed. For example, {@code 1,200}
 * can mean 1.2 or 1200, depending on the locale. Pure.
 */
public final class Numeral {
  private static final Pattern AMBIGUOUS = Pattern.compile("[1-9][0-9]{0,2}[.,][0-9]{3}");
  private static final Pattern PLAIN = Pattern.compile("[0-9]+|[0-9]*[.,][0-9]+");
  private static final Pattern GROUPED =
      Pattern.compile(
          "[1-9][0-9]{0,2}([.,'\\h])[0-9]{3}(?:\\1[0-9]{3}){0,5}(?:(?!\\1)[.,][0-9]+)?");

  private Numeral() {}

  /**
   * Returns the readings of a number without a sign: one for {@code 1,200.50}, two for {@code
   * 20.000}, and none for a text that is no number. Each is written with a decimal point or no
   * mark, and has only one reading itself.
   */
  public static List<String> readings(String text) {
    if (AMBIGUOUS.matcher(text).matches()) {
      String decimal = new BigDecimal(text.replace(',', '.')).stripTrailingZeros().toPlainString();
      return List.of(
          AMBIGUOUS.matcher(decimal).matches() ? decimal + "0" : decimal,
          text.replaceAll("[.,]", ""));
    }
    if (PLAIN.matcher(text).matches()) {
      return List.of(text.replace(',', '.'));
    }
    var grouped = GROUPED.matcher(text);
    return grouped.matches()
        ? List.of(text.replace(grouped.group(1), "").replace(',', '.'))
        : List.of();
  }
}

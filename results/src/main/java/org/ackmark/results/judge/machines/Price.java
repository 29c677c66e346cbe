package org.ackmark.results.judge.machines;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.text.Numeral;

/**
 * The price of a host, as the user wrote it. Immutable.
 *
 * @param text the whole text, such as {@code 40 € a month}
 * @param amount the number in it, above 0
 * @param unit the rest, such as {@code € a month}
 */
public record Price(String text, double amount, String unit) {
  /** A mark begins the number in $.50, but ends a word in Rs.50. */
  private static final Pattern FORM =
      Pattern.compile(
          "([^\\d\\p{Pd}\u2212]*?)((?:(?<!\\p{L})[.,])?\\d(?:[\\d.,'\\h]{0,30}\\d)?)(\\D*)");

  /** Thousands or millions, or else a part of the unit; kr is a currency. */
  private static final Pattern MULTIPLE =
      Pattern.compile(
          "(?:\\h*([kK]|(?i:tsd|thousand))|\\h*(?:M|(?i:mio|mn|million))|m)(?=[A-Z]{3}|\\P{L}|$)(.*)");

  /**
   * Parses {@code host: price} lines. Empty lines and comments, which begin with #, are ignored.
   *
   * @param file where the text is from, for messages
   * @throws ResultsException if a line is malformed, its number can be read in two ways, or there
   *     is no price
   */
  public static Map<String, Price> parse(Path file, String text) {
    Map<String, Price> prices = new LinkedHashMap<>();
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).replaceAll("\\h", " ").replaceFirst("(^| )#.*", "").strip();
      if (line.isEmpty() || line.equals("---")) {
        continue;
      }
      int colon = line.lastIndexOf(':');
      Matcher form = FORM.matcher(unquoted(line.substring(colon + 1)));
      if (colon < 1 || !form.matches() || Numeral.readings(form.group(2)).isEmpty()) {
        throw new ResultsException(
            file,
            i + 1,
            "expected a host and one price, as in 'db1: 1200.50 €', but found '" + line + "'");
      }
      List<String> readings = readings(form.group(1), form.group(2), form.group(3));
      if (readings.size() > 1) {
        throw new ResultsException(
            file,
            i + 1,
            "'%s' can be read in two ways; write %s"
                .formatted(form.group(), String.join(" or ", readings)));
      }
      double amount = Double.parseDouble(Numeral.readings(form.group(2)).getFirst());
      if (amount == 0) {
        throw new ResultsException(file, i + 1, "the price must be above 0: '" + line + "'");
      }
      String unit = (form.group(1).strip() + " " + form.group(3).strip()).strip();
      String host = unquoted(line.substring(0, colon));
      if (prices.putIfAbsent(host, new Price(form.group(), amount, unit)) != null) {
        throw new ResultsException(file, i + 1, host + " already has a price");
      }
    }
    if (prices.isEmpty()) {
      throw new ResultsException(
          file, "holds no price; write a line for each host, as in db1: 1200.50 €");
    }
    return prices;
  }

  /** Returns the prices that a number between two texts can mean. */
  private static List<String> readings(String before, String number, String after) {
    List<String> numbers = Numeral.readings(number);
    Matcher multiple = MULTIPLE.matcher(after);
    if (!multiple.matches()) {
      return numbers.stream().map(each -> before + each + after).toList();
    }
    String multiplied =
        new BigDecimal(numbers.getFirst())
            .movePointRight(multiple.group(1) == null ? 6 : 3)
            .toPlainString();
    return List.of(
        before + numbers.getFirst() + multiple.group(2), before + multiplied + multiple.group(2));
  }

  private static String unquoted(String text) {
    return text.strip().replaceFirst("^([\"'])(.*)\\1$", "$2").strip();
  }
}

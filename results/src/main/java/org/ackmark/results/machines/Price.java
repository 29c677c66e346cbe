package org.ackmark.results.machines;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.results.ResultsException;

/**
 * The price of a host, as the user wrote it. Immutable.
 *
 * @param text the whole text, such as {@code 40 € a month}
 * @param amount the number in it, above 0
 * @param unit the rest, such as {@code € a month}
 */
public record Price(String text, double amount, String unit) {
  /** At most two decimals are allowed, because 1.200 could also mean 1200. */
  private static final Pattern FORM =
      Pattern.compile("([^\\d-]*)(\\d{1,12}(?:[.,]\\d{1,2})?)(\\D*)");

  private static final int MAX_BYTES = 1 << 20;

  /**
   * Reads a file of {@code host: price} lines. Empty lines and lines that start with # are ignored.
   *
   * @throws ResultsException if the file can't be read, or a line is malformed
   */
  public static Map<String, Price> read(Path file) {
    Map<String, Price> prices = new LinkedHashMap<>();
    List<String> lines = text(file).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      int colon = line.lastIndexOf(':');
      Matcher price = FORM.matcher(line.substring(colon + 1).strip());
      if (colon < 1 || !price.matches()) {
        throw new ResultsException(
            file, i + 1, "write a host and its price, as in db1: 1200.50 €, not '" + line + "'");
      }
      double amount = Double.parseDouble(price.group(2).replace(',', '.'));
      if (amount == 0) {
        throw new ResultsException(file, i + 1, "the price must be above 0: '" + line + "'");
      }
      String unit = (price.group(1).strip() + " " + price.group(3).strip()).strip();
      String host = line.substring(0, colon).strip();
      if (prices.putIfAbsent(host, new Price(price.group(), amount, unit)) != null) {
        throw new ResultsException(file, i + 1, host + " has a price already");
      }
    }
    return prices;
  }

  private static String text(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES);
      if (bytes.length == MAX_BYTES) {
        throw new ResultsException(file, "is too large for a list of prices");
      }
      return new String(bytes, StandardCharsets.UTF_8).replace("\ufeff", "");
    } catch (IOException e) {
      throw ResultsException.unreadable(file, e);
    }
  }
}

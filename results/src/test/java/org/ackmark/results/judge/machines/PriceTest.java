package org.ackmark.results.judge.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import org.ackmark.results.model.ResultsException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PriceTest {
  private static Map<String, Price> read(String text) {
    return Price.parse(Path.of("prices.txt"), text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " \n", "---\n# db1: 40 €\n"})
  void shouldRefuseAFileWithoutAPrice(String text) {
    String message = assertThrows(ResultsException.class, () -> read(text)).getMessage();
    assertTrue(message.contains("prices.txt") && message.contains("holds no price"), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "db1: 40 € a month | db1 | 40 | € a month",
        "db1:65,50 EUR     | db1 | 65.5 | EUR",
        "db1: $1200.99/yr  | db1 | 1200.99 | $ /yr",
        "db1: $0.096 an hour | db1 | 0.096 | $ an hour",
        "db1: $.50         | db1 | 0.5 | $",
        "db1: Rs.50        | db1 | 50 | Rs.",
        "db1: 1,200.50 kr  | db1 | 1200.5 | kr",
        "db1: 1.200,50 €   | db1 | 1200.5 | €",
        "db1: 1 200 monthly | db1 | 1200 | monthly",
        "a:b: 7            | a:b | 7 | ''",
      })
  void shouldReadAPriceAsPeopleWriteIt(String line, String host, double amount, String unit) {
    Price price = read("# monthly\r\n\r\n" + line + "\r\n").get(host);
    assertEquals(amount, price.amount());
    assertEquals(unit, price.unit());
    assertEquals(line.substring(line.lastIndexOf(':') + 1).strip(), price.text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"db1: 40 € # 2 disks: fast", "---\n'db1': \"40 €\"", "db1:\u00a040 €"})
  void shouldTakeNoCommentOrQuoteForThePrice(String text) {
    assertEquals(Map.of("db1", new Price("40 €", 40, "€")), read(text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1.200 € | 1.2 € or 1200 €",
        "$1,200  | $1.2 or $1200",
        "1.2k €  | 1.2 € or 1200 €",
        "2 kEUR  | 2EUR or 2000EUR",
        "$1.5M   | $1.5 or $1500000"
      })
  void shouldNameBothReadings(String price, String readings) {
    ResultsException e = assertThrows(ResultsException.class, () -> read("db1: " + price));
    assertTrue(e.getMessage().endsWith("two ways; write " + readings), e.getMessage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "db1: 1.2.3 €",
        "db1: 2 40 €",
        "db1: 40 € for 2 disks",
        "db1: -5 €",
        "db1: €",
        "db1 40",
        ": 40",
        "db1: 0 €",
        "db1: 40\ndb1: 50"
      })
  void shouldRejectAMalformedLine(String text) {
    ResultsException e = assertThrows(ResultsException.class, () -> read(text));
    assertTrue(e.line().isPresent(), e.getMessage());
  }
}

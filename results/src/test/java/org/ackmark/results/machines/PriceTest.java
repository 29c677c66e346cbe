package org.ackmark.results.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.ackmark.results.ResultsException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PriceTest {
  @TempDir private Path folder;

  private Map<String, Price> read(String text) throws IOException {
    return Price.read(Files.writeString(folder.resolve("prices.txt"), text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "db1: 40 € a month | db1 | 40 | € a month",
        "db1:65,50 EUR     | db1 | 65.5 | EUR",
        "db1: $1200.99/yr  | db1 | 1200.99 | $ /yr",
        "a:b: 7            | a:b | 7 | ''",
      })
  void shouldReadAPriceAsPeopleWriteIt(String line, String host, double amount, String unit)
      throws IOException {
    Price price = read("# monthly\r\n\r\n" + line + "\r\n").get(host);
    assertEquals(amount, price.amount());
    assertEquals(unit, price.unit());
    assertEquals(line.substring(line.lastIndexOf(':') + 1).strip(), price.text());
  }

  /** 1.200 is a thousand times as much in one country as in another. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "db1: 1.200 €",
        "db1: 1,200.50",
        "db1: 1 200 €",
        "db1: -5 €",
        "db1: €",
        "db1 40",
        ": 40",
        "db1: 0 €",
        "db1: 40\ndb1: 50"
      })
  void shouldRejectAnAmbiguousPrice(String text) {
    ResultsException e = assertThrows(ResultsException.class, () -> read(text));
    assertTrue(e.line().isPresent(), e.getMessage());
  }
}

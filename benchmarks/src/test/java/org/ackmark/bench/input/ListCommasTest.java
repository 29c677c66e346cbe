package org.ackmark.bench.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListCommasTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "[8, 1,024] | '1024' or '1, 24'",
        "[8,1,024] | '1024' or '1, 24'",
        "[8, 1,500] | '1500' or '1, 500'",
        "[1,500ms] | '1500ms' or '1ms, 500ms'",
        "{n: 10,000} | '10000' or '10, 0'"
      })
  void shouldNameBothReadings(String value, String readings) {
    String message =
        assertThrows(UsageException.class, () -> YamlReader.read("f", "file", "a: " + value))
            .getMessage();
    assertTrue(message.contains(readings), message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[8,64,256]",
        "[1, 8,64,256]",
        "[1, 500]",
        "[1,1024]",
        "[1ms,500ms]",
        "['1,024 events', b]",
        "\n- 1,024 events\n- b"
      })
  void shouldAcceptAnOrdinaryList(String value) {
    assertEquals(1, YamlReader.read("f", "file", "a: " + value).entries().size());
  }
}

package org.ackmark.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminalWidthTest {
  @ParameterizedTest
  @CsvSource(
      nullValues = "none",
      value = {"none, 80", "'', 80", "0, 80", "wide, 80", "100, 100", "20, 60", "400, 120"})
  void shouldClampTheWidth(String columns, int width) {
    assertEquals(width, TerminalWidth.of(columns));
  }
}

package org.ackmark.results.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuantitiesTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0 ns",
    "999, 999 ns",
    "1000, 1.00 µs",
    "9994, 9.99 µs",
    "9996, 10.0 µs",
    "148000, 148 µs",
    "999499, 999 µs",
    "999500, 1.00 ms",
    "1200000, 1.20 ms",
    "12345678, 12.3 ms",
    "1500000000, 1.50 s",
    "3600000000000, '3,600 s'"
  })
  void shouldChooseAUnitThatNeedsThreeDigits(long ns, String text) {
    assertEquals(text, Quantities.time(ns));
  }

  @ParameterizedTest
  @CsvSource({"6820.4, '6,820'", "1234567, '1,234,567'", "99.96, 100", "58.34, 58.3", "0.5, 0.50"})
  void shouldGroupThousandsInRates(double rate, String text) {
    assertEquals(text, Quantities.rate(rate));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "0.0001, <0.001",
    "0.0156, 0.016",
    "0.0994, 0.099",
    "0.0996, 0.10",
    "1, 1.00"
  })
  void shouldNotMakeASmallRatioLookLikeZero(double ratio, String text) {
    assertEquals(text, Quantities.ratio(ratio));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0 ns",
    "200000, 200 µs",
    "999600, 999.6 µs",
    "1500000, 1.5 ms",
    "45000000000, 45 s",
    "150000000000, 2 min 30 s",
    "86400000000000, 24 h"
  })
  void shouldKeepEveryDigitOfAConfiguredTime(long ns, String text) {
    assertEquals(text, Quantities.exactTime(ns));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0 B",
    "1000, '1,000 B'",
    "4096, 4 KiB",
    "65741, 64.2 KiB",
    "1610612736, 1.50 GiB",
    "5497558138880, '5,120 GiB'"
  })
  void shouldGiveASizeTheUnitThatFits(long bytes, String text) {
    assertEquals(text, Quantities.size(bytes));
  }

  @ParameterizedTest
  @CsvSource({
    "p99Ns, 148000, 148 µs",
    "commitsPerSecond, 6820, '6,820'",
    "bytesPerSecond, 2097152, 2 MiB/s",
    "bytesPerCommit, 304, 304 B",
    "syncsPerCommit, 0.0156, 0.016"
  })
  void shouldTakeTheUnitFromTheNameOfAMetric(String metric, double value, String text) {
    assertEquals(text, Quantities.metricValue(metric, value));
  }

  @Test
  void shouldNotFormatAMissingValueAsZero() {
    assertEquals(Quantities.NONE, Quantities.time(null));
    assertEquals(Quantities.NONE, Quantities.rate(null));
    assertEquals(Quantities.NONE, Quantities.ratio(null));
    assertEquals(Quantities.NONE, Quantities.metricValue("bytesPerSecond", null));
  }

  @Test
  void shouldWriteMicrosecondsInAsciiIfNeeded() {
    assertEquals("148 us", TableStyle.plain().ascii().shown(Quantities.time(148_000)));
  }

  @Test
  void shouldLimitTheDigitsOfAShareToItsSampleSize() {
    assertEquals("60 %", Quantities.share(0.6024, 50));
    assertEquals("60.2 %", Quantities.share(0.6024, 5_000));
    assertEquals("60.24 %", Quantities.share(0.6024, 50_000));
    assertEquals("0 %", Quantities.share(0, 0));
  }

  @Test
  void shouldNotRoundAnUpperBoundDownToZero() {
    assertEquals("0 %", Quantities.share(0.0046, 800));
    assertEquals("0.5 %", Quantities.upperShare(0.0046, 800));
    assertEquals("0.04 %", Quantities.upperShare(0.00037, 9_999));
    assertEquals("7 %", Quantities.upperShare(0.071, 50));
  }
}

package org.ackmark.bench.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.ackmark.bench.scenario.Bursts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateVerdictTest {
  @ParameterizedTest
  @CsvSource({
    "10000, 50000, 50000, false", // all in time
    "10000, 50000, 49500, false", // exactly 99 %
    "10000, 50000, 49499, true",
    "10, 50, 40, false", // ten records are always in flight
    "10, 50, 39, true",
    "1000, 600000, 599000, false", // ten minutes: one second's records behind
    "1000, 600000, 598999, true", // more than 99 %, and yet more than a second behind
    "1, 600, 590, false",
    "10000, 10000, 9500, false", // one second: 50 ms of records are in flight
    "10000, 10000, 9499, true",
    "10000, 5000, 4750, false", // half a second shows the same overload of 5 %
    "10000, 5000, 4749, true",
    "10000, 1000, 750, false", // but 25 ms of records may always be in flight
  })
  void shouldMissARateThatIsOnePercentOrOneSecondBehind(
      long rate, long offered, long acknowledged, boolean missed) {
    assertEquals(missed, new RateVerdict(rate, offered, acknowledged, 0).missed());
  }

  @ParameterizedTest
  @CsvSource({
    "2000, 1840, 80, false", // 80 ms of records are on the link
    "2000, 1840, 0, true", // the same records in a queue
    "2000, 1656, 80, true", // on that link, and 10 % too slow
    "100, 55, 300, false", // 30 records on average, and more by chance
    "2000, 0, 1000, true", // it stalled throughout
    "100, 3, 300, true", // each record waits for a sync of its own
  })
  void shouldNotTakeRecordsOnALongLinkForABacklog(
      long rate, long inOneSecond, long transitMs, boolean missed) {
    assertEquals(missed, new RateVerdict(rate, rate, inOneSecond, transitMs * 1_000_000).missed());
  }

  @Test
  void shouldReportTheBacklog() {
    String reason = new RateVerdict(10_000, 50_000, 45_000, 0).reason();
    assertTrue(reason.contains("90.0 %") && reason.contains("5,000 records, or 0.50 s"), reason);
  }

  /** The log is a queue that takes the same time for each record, under 1,000 records a second. */
  @ParameterizedTest
  @CsvSource({"100, 200, 4", "100, 1990, 4", "10, 1990, 4", "80, 1990, 5", "80, 990, 5"})
  void shouldMissByTheCapacityAndNotByThePlaceOfABurst(int percent, long atMs, long seconds) {
    Bursts bursts = new Bursts(2_000_000_000, 10_000_000, atMs * 1_000_000, percent);
    long windowNs = seconds * 1_000_000_000;
    for (int capacity : List.of(950, 1010)) {
      long offered = 0;
      long inTime = 0;
      double doneNs = 0;
      for (; bursts.timeOf(1e6 * offered) < windowNs; offered++) {
        doneNs = Math.max(doneNs, bursts.timeOf(1e6 * offered)) + 1e9 / capacity;
        inTime += doneNs <= windowNs + bursts.drainNs(windowNs) ? 1 : 0;
      }
      assertEquals(capacity < 1000, new RateVerdict(1000, offered, inTime, 0).missed());
    }
  }
}

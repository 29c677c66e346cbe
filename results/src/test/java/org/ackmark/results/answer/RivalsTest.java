package org.ackmark.results.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Latency;
import org.ackmark.results.Observation;
import org.ackmark.results.Samples;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.table.TableStyle;
import org.junit.jupiter.api.Test;

class RivalsTest {
  private final List<Observation> observations = new ArrayList<>();

  private void measured(String log, Guarantee guarantee, int writers, long perSecond) {
    observations.add(
        Samples.observation(Samples.point(log, guarantee, writers), 0)
            .cost(Samples.cost(perSecond, 1))
            .latency(new Latency(400_000L, 800_000L, 2_000_000L, 9_000_000L, null))
            .ok());
  }

  private String text(String... others) {
    return Rivals.of(observations, Set.of(others), Losses.unknown()).render(TableStyle.plain());
  }

  @Test
  void shouldNameTheFastestOtherLogAlsoWhereItWins() {
    measured("group", Guarantee.POWER_LOSS, 64, 150_000);
    measured("sync", Guarantee.POWER_LOSS, 64, 5_000);
    measured("artemis", Guarantee.POWER_LOSS, 64, 100_000);
    measured("rocksdb", Guarantee.POWER_LOSS, 64, 30_000);
    measured("group", Guarantee.POWER_LOSS, 1, 4_000);
    measured("async", Guarantee.PROCESS_CRASH, 1, 400_000);
    measured("artemis", Guarantee.POWER_LOSS, 1, 5_000);
    assertEquals(
        """

        The fastest other log, and how many times as fast Ackmark's is
        writers  other    commits/s    p99.9  Ackmark  commits/s    p99.9  times
              1  artemis      5,000  2.00 ms  group        4,000  2.00 ms   0.80
             64  artemis    100,000  2.00 ms  group      150,000  2.00 ms   1.50
             64  artemis    100,000  2.00 ms  sync         5,000  2.00 ms  0.050
        """,
        text("artemis", "rocksdb"));
  }

  @Test
  void shouldSayNothingWithoutOtherLogs() {
    measured("group", Guarantee.POWER_LOSS, 64, 150_000);
    assertEquals("", text());
    assertEquals("", text("group"));
  }
}

package org.ackmark.results.judge.answer;

import static org.ackmark.results.judge.tradeoff.StoreRun.tables;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Samples;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

class ThirdPartyComparisonTest {
  private final List<Observation> observations = new ArrayList<>();

  private void measured(String log, Guarantee guarantee, int writers, long perSecond) {
    Point point = Samples.point(log, guarantee, writers);
    int block = (int) observations.stream().filter(it -> it.point().equals(point)).count();
    observations.add(
        Samples.observation(point, block)
            .cost(Samples.cost(perSecond, 1))
            .latency(new Latency(400_000L, 800_000L, 2_000_000L, 9_000_000L, null))
            .ok());
  }

  private ThirdPartyComparison comparison(String... others) {
    List<Observation> marked = new ArrayList<>(observations);
    marked.replaceAll(it -> {
      Map<String, Object> knobs = new HashMap<>(it.knobs().values());
      knobs.put(ThirdPartyComparison.RIVAL, List.of(others).contains(it.point().variant()));
      return it.withKnobs(Parameters.of(knobs));
    });
    return ThirdPartyComparison.of(Samples.run(), marked, tables(marked));
  }

  private String text(String... others) {
    return comparison(others).document().render(TableStyle.plain());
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
        Ackmark's throughput relative to the fastest third-party log · records of 256 B
        writers       other    commits/s  Ackmark  commits/s    times
        64 callbacks  artemis    100,000  group      150,000    (1.5)
        64 callbacks  artemis    100,000  sync         5,000  (0.050)
        1 platform    artemis      5,000  group        4,000   (0.80)
        In parentheses: not significant, because of noise or too few undisturbed measurements.
        """,
        text("artemis", "rocksdb"));
  }

  @Test
  void shouldMarkALeadThatIsWithinTheNoise() {
    for (long perSecond : new long[] {90_000, 150_000}) {
      measured("group", Guarantee.POWER_LOSS, 64, perSecond);
      measured("artemis", Guarantee.POWER_LOSS, 64, 100_000);
      measured("group", Guarantee.POWER_LOSS, 256, 2 * perSecond);
      measured("artemis", Guarantee.POWER_LOSS, 256, 100_000);
    }

    assertTrue(text("artemis").contains(" (1.2)\n"), text("artemis"));
    assertTrue(text("artemis").contains("  2.3\nIn parentheses"), text("artemis"));
  }

  @Test
  void shouldNotGiveALeadWithoutItsInterval() {
    for (long perSecond : new long[] {140_000, 150_000, 160_000, 150_000}) {
      measured("group", Guarantee.POWER_LOSS, 64, perSecond);
      measured("artemis", Guarantee.POWER_LOSS, 64, 100_000);
    }

    assertTrue(
        text("artemis").matches("(?s).*times +95% CI\n.* 1.5 +1.[34]-1.[67]\n"), text("artemis"));
  }

  @Test
  void shouldNameTheVersionTheSettingsAndTheAdapterOfTheWinner() {
    measured("group", Guarantee.POWER_LOSS, 1, 4_000);
    Map<String, String> said =
        Map.of(
            ThirdPartyComparison.VERSION,
            "9.1",
            ThirdPartyComparison.SETTINGS,
            "sync = 1",
            ThirdPartyComparison.ADAPTER_WORK,
            "groups");
    observations.add(
        Samples.observation(Samples.point("other", Guarantee.POWER_LOSS, 1), 0)
            .knobs(Parameters.of(said))
            .cost(Samples.cost(5_000, 1))
            .ok());

    assertTrue(text("other").endsWith("  other: 9.1; sync = 1; adapter: groups\n"), text("other"));
  }

  @Test
  void shouldFindThePeakOfTheRivalsAndTheLogsComparedThere() {
    measured("group", Guarantee.POWER_LOSS, 64, 900_000);
    measured("artemis", Guarantee.POWER_LOSS, 64, 100_000);
    measured("rocksdb", Guarantee.POWER_LOSS, 64, 30_000);
    measured("group", Guarantee.POWER_LOSS, 1, 4_000);
    measured("lmdb", Guarantee.POWER_LOSS, 1, 5_000);

    ThirdPartyComparison.Peak peak = comparison("artemis", "rocksdb", "lmdb").peak().orElseThrow();

    assertEquals(100_000, peak.perSecond());
    assertEquals(Set.of("group", "artemis", "rocksdb", "lmdb"), peak.logs());
  }

  @Test
  void shouldNotHideAFasterLogWhoseBlocksWereDisturbed() {
    measured("artemis", Guarantee.POWER_LOSS, 64, 200_000);
    observations.replaceAll(observation -> observation.disturbed("busy"));
    measured("rocksdb", Guarantee.POWER_LOSS, 64, 30_000);
    measured("group", Guarantee.POWER_LOSS, 64, 100_000);

    assertTrue(text("artemis", "rocksdb").contains("(0.50)"), text("artemis", "rocksdb"));
  }

  @Test
  void shouldSayNothingWithoutOtherLogs() {
    measured("group", Guarantee.POWER_LOSS, 64, 150_000);
    assertEquals("", text());
    assertEquals("", text("group"));
  }
}

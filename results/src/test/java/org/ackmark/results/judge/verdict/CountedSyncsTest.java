package org.ackmark.results.judge.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Samples;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountedSyncsTest {
  @ParameterizedTest
  @CsvSource({"1, true", "0, false", "011, true", "10, false", "100, false"})
  void shouldNeitherPassNorFailOnSyncsThatMayBeAnothers(String ownByBlock, boolean passed) {
    List<Observation> blocks = ownByBlock.chars().mapToObj(flag -> counted(flag - '0')).toList();
    assertEquals(passed, CountedSyncs.of(blocks.getFirst(), blocks).passed());
    assertEquals(Map.of(), CountedSyncs.violations(blocks));
  }

  private static Observation counted(int own) {
    return Samples.observation(Samples.point("journal", Guarantee.POWER_LOSS, 1), 0)
        .metric(Metric.DEVICE_SYNCS_PER_COMMIT, 1)
        .metric(Metric.OWN_SYNCS, own)
        .ok();
  }
}

package org.ackmark.results.judge.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.ThreadKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteAmplificationTest {
  @ParameterizedTest
  @CsvSource({
    "two pages for a lone commit,   1,     1064, 8192,   false",
    "and two for the journal,       1,     1064, 16384,  false",
    "a large folio for each,        1,     1064, 583680, true",
    "a group,                       0.016, 1064, 1130,   false",
    "a large folio for each group,  0.016, 1064, 9339,   true",
    "data journal without syncs,    0,     1064, 2200,   false",
    "a log that counts nothing,     ,      ,     8192,   false",
    "such a log with large writes,  ,      ,     65536,  true",
    "no count by the kernel,        1,     1064, ,       false"
  })
  void shouldFlagOnlyWhatWholePagesDoNotExplain(
      String name, Double syncs, Double logged, Double device, boolean flagged) {
    assertEquals(flagged, flagged(row(Parameters.none(), syncs, logged, device).ok()), name);
  }

  @Test
  void shouldNotBlameALogForTheWritesOfOthers() {
    Parameters neighbour = Parameters.of(Map.of("backgroundBytesPerSecond", 32 << 20));
    assertTrue(flagged(row(Parameters.none(), 1.0, 1064.0, 99_000.0).ok()));
    assertFalse(flagged(row(neighbour, 1.0, 1064.0, 99_000.0).ok()));
    assertFalse(flagged(row(Parameters.none(), 1.0, 1064.0, 99_000.0).disturbed("others wrote")));
  }

  @Test
  void shouldNotBlameALogForOneBlockInWhichOthersWrote() {
    Observation shared = row(Parameters.none(), 1.0, 4096.0, 62_925.0).ok();
    assertFalse(flagged(shared, row(Parameters.none(), 1.0, 4096.0, 4_677.0).ok()));
    assertTrue(flagged(shared, shared));
  }

  private static boolean flagged(Observation... blocks) {
    return WriteAmplification.excessive(Summary.of(List.of(blocks)).getFirst()).isPresent();
  }

  private static ObservationBuilder row(
      Parameters params, Double syncs, Double logged, Double device) {
    Point point =
        new Point("commit", "group", Guarantee.POWER_LOSS, 1, ThreadKind.PLATFORM, 1024, params);
    Cost cost = new Cost(900L, 900.0, null, syncs, logged, null, null, null, device, null);
    return Samples.observation(point, 0).cost(cost);
  }
}

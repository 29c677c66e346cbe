package org.ackmark.results.judge.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.model.Conditions;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Samples;
import org.junit.jupiter.api.Test;

class DiskSpreadTest {
  @Test
  void shouldSayOnceHowFastTheDiskItselfWas() {
    assertEquals(
        Optional.of("The raw disk varied between 4,100 and 7,300 syncs/s during the run."),
        sentence(around(243_000L, 200_000L), around(137_400L, 180_000L)));
  }

  @Test
  void shouldNotReportARangeForAStableDisk() {
    assertEquals(
        Optional.of("The raw disk sustained 5,000 syncs/s throughout the run."),
        sentence(around(200_000L, 200_100L)));
  }

  @Test
  void shouldReadOlderRunsWhichWereProbedAroundTheirBlocks() {
    Observation old = builder().probe(10_000_000L, 300_000_000L).ok();
    assertEquals(
        Optional.of("The raw disk varied between 3.3 and 100 syncs/s during the run."),
        sentence(old, around(null, null)));
  }

  @Test
  void shouldSayNothingWhereNoDiskWasProbed() {
    assertEquals(Optional.empty(), sentence(around(null, null)));
  }

  private static Optional<String> sentence(Observation... observations) {
    return DiskSpread.of(List.of(observations)).map(DiskSpread::sentence);
  }

  private static Observation around(Long beforeNs, Long afterNs) {
    return builder().conditions(new Conditions(beforeNs, afterNs, null)).ok();
  }

  private static ObservationBuilder builder() {
    return Samples.observation(Samples.group(), 0).cost(Samples.cost(9, 1));
  }
}

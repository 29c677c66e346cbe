package org.ackmark.results.judge.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.tune.TunedSetting.Place;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.show.table.TuneWords;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TuneResultTest {
  @ParameterizedTest
  @CsvSource({"9000000, MET, Use", "11000000, INCONCLUSIVE, Inconclusive"})
  void shouldNotRepeatAStoredRecommendationWhosePlanMissesTheObjective(
      long planNs, Outcome outcome, String word, @TempDir Path folder) {
    RunDirectory recorded = RunDirectory.open(Path.of("recorded/tune"));
    RunDirectory copy = RunDirectory.createAt(folder.resolve("run"), Redactor.none());
    TuneResult stored = TuneResult.read(recorded).orElseThrow();
    stored
        .withAlternatives(
            List.of(
                new Alternative("2 of 3", Outcome.MET, stored.best(), null),
                new Alternative("3 of 3", Outcome.MET, stored.settings().get(1), null)))
        .withBounds("p95<10ms")
        .withPlanNs(Map.of("p95", planNs))
        .write(copy);

    TuneResult read = TuneResult.read(copy).orElseThrow();

    assertEquals(outcome, read.outcome());
    assertEquals(outcome == Outcome.MET ? Place.RECOMMENDED : Place.NEAREST, read.best().place());
    assertEquals(outcome, read.alternatives().getFirst().outcome());
    assertEquals(read.best(), read.alternatives().getFirst().setting());
    assertEquals(Outcome.MET, read.alternatives().getLast().outcome());
    assertTrue(new TuneWords(read).answer().startsWith(word));
  }
}

package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.table.TuneText;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

class UnfinishedSearchTest {
  @Test
  void shouldNotHideWhatAStoppedSearchHasMeasured() {
    RunDirectory run = RunDirectory.open(Path.of("src/test/resources/released/runs/tune"));
    List<Observation> first = run.completeObservations().subList(0, 1);
    long p99Ns = RateTrial.of(first.getFirst()).response().p99Ns();

    String text =
        TuneText.unfinished(
                LoadNames.of(run.run().profile(), first),
                Tradeoffs.ofRates(first, LossEvidence.NONE, null))
            .render(TableStyle.plain());

    assertTrue(text.contains("none of these settings is verified"), text);
    assertTrue(
        text.lines()
            .anyMatch(it ->
                it.startsWith(first.getFirst().point().variant())
                    && it.contains(Quantities.time(p99Ns))),
        text);
  }
}

package org.ackmark.bench.run;

import java.util.List;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.table.ResultTable;
import org.ackmark.results.text.Document;

/** Shows the rows of a run as far as they are measured. */
final class ProvisionalTable {
  private ProvisionalTable() {}

  /**
   * Updates the figures on the console, if it wants any. Compared builds and smoke tests have none.
   * Call it only between blocks. It blocks until this JVM's compiler is idle again, which would
   * otherwise disturb the next window.
   */
  static void show(RunPlan plan, Recording recording, List<Observation> soFar)
      throws InterruptedException {
    if (!recording.console().wantsFigures()
        || !plan.profile().showsResults()
        || !plan.arms().isEmpty()) {
      return;
    }
    // Reading the histograms would take longer than a window.
    List<Tradeoffs> tables = Tradeoffs.ofRates(soFar, LossEvidence.NONE, null);
    long blocks = soFar.stream().map(Observation::block).distinct().count();
    recording
        .console()
        .showFigures(
            new Document()
                .paragraph("Provisional, after " + Quantities.count(blocks, "block") + ":")
                .add(
                    new ResultTable(tables, Sweep.of(recording.run(), tables), true)
                        .provisional()));
    FollowUp.awaitOwnCompiler();
  }
}

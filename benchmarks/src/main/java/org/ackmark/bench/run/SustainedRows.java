package org.ackmark.bench.run;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.Status;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.crash.ReplicaLosses;
import org.ackmark.results.report.RunSections;
import org.ackmark.results.tradeoff.LossEvidence;
import org.ackmark.results.tradeoff.Sustained;
import org.ackmark.results.tradeoff.Tradeoff;
import org.ackmark.results.tradeoff.Tradeoffs;

/**
 * Runs the advised rows for some seconds on end, because a cache or burst credits can flatter short
 * windows. If one falls, the advice may change, and faster rows may fall too; so those run next.
 */
record SustainedRows(ObservationRunner runner, Rehearsal rehearsal) {
  /** How many rows are usually advised, for estimates. */
  static final int USUAL_COUNT = 3;

  /**
   * Further rows get this time, or that of a block's window, so that a long run ends about when it
   * said.
   */
  private static final long UNPLANNED_NS = 6_000_000_000L;

  /** Stores each result as it ends, and keeps those of a resumed run. Blocks meanwhile. */
  void measure(List<Observation> observations) throws IOException, InterruptedException {
    Recording recording = runner.recording();
    long windowNs = runner.profile().limits().sustainNs();
    int count = 0;
    for (Optional<PlannedObservation> next = next(observations);
        next.isPresent();
        next = next(observations)) {
      if (++count > USUAL_COUNT) {
        windowNs = Math.min(windowNs, Math.max(UNPLANNED_NS, runner.profile().limits().timeNs()));
      }
      rehearsal.precede(next.get());
      recording
          .console()
          .progress(
              "running for %s on end: %s"
                  .formatted(Quantities.duration(windowNs), next.get().title()));
      Sustained run = measure(next.get(), windowNs);
      if (run.window().cold() || Sustained.doubt(run.window()).isPresent()) {
        run = measure(next.get(), windowNs);
      }
      if (run.endsFalling() && next.get().log().syncs()) { // others end with all their write-back
        run = measure(next.get(), windowNs + UNPLANNED_NS);
      }
      run.addTo(recording.results());
    }
  }

  private Sustained measure(PlannedObservation row, long windowNs)
      throws IOException, InterruptedException {
    Observation window = runner.sustained(row, windowNs);
    runner.recording().throwIfStopped();
    if (window.status() == Status.FAILED) {
      runner.recording().console().notes().println(row.title() + " failed on end: " + window.why());
    }
    return Sustained.of(window, runner.recording().results());
  }

  private Optional<PlannedObservation> next(List<Observation> observations) {
    Recording recording = runner.recording();
    Profile profile = runner.profile();
    LossEvidence evidence =
        new LossEvidence(Losses.unknown(), ReplicaLosses.NONE, recording.results().findings());
    RunSections soFar =
        RunSections.of(recording.run(), observations, evidence, recording.results().path());
    List<Tradeoff> rows = Tradeoffs.main(soFar.tradeoffs()).map(Tradeoffs::rows).orElse(List.of());
    return Sustained.wanted(rows, soFar.answers().advised())
        .flatMap(row ->
            profile.points().stream()
                .filter(profile.limits()::sustains)
                .map(point -> PlannedObservation.sustained(point, profile.blocks() - 1))
                .filter(it -> it.resultPoint().equals(row.point())))
        .findFirst();
  }
}

package org.ackmark.bench.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.ExperimentEnd;
import org.ackmark.bench.session.MeasurementMethod;
import org.ackmark.bench.session.ProgressLine;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.RoundRates;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.SyncDoubts;

/**
 * Runs an open-loop load test: measures each log at several target rates. With several blocks, the
 * logs take turns, so that a drift of the machine affects them alike. Not thread-safe; single use.
 */
public final class LoadSession extends RateExperiment {

  private final LoadPlan plan;
  private final List<LoadRow> rows = new ArrayList<>();

  public LoadSession(LoadPlan plan) {
    super(plan);
    this.plan = plan;
  }

  /** Returns what the load has found so far. */
  LoadOutcome outcome() {
    UsualConditions usual = UsualConditions.of(observations());
    return new LoadOutcome(
        plan,
        rows.stream().filter(LoadRow::isMeasured).map(row -> row.outcome().marked(usual)).toList());
  }

  @Override
  public Identity identity() {
    int version = MeasurementMethod.OPEN_LOOP.version(plan.subjects());
    return new Identity(version, LoadPlan.BENCHMARK, plan.resolvedTree(), plan.seed());
  }

  @Override
  public List<String> announcement() {
    return PlanText.announcement(plan).lines().toList();
  }

  @Override
  public ExperimentEnd measure(Recording recording) throws IOException, InterruptedException {
    LoadEstimate estimate = new LoadEstimate(plan);
    int rates = plan.searches() ? 0 : plan.rows().size() * estimate.loadsPerRow();
    ProgressLine progress = new ProgressLine(recording.console(), rates, estimate.timeNs());

    Optional<Gap> dropped = SyncDoubts.of(recording.results()).dropped();
    LoadNames names = plan.names();
    try (RateObserver _ =
        start(recording, progress, it -> names.of(it.at(0).in(plan.scenario().place()).stored()))) {
      for (Point row : plan.rows()) {
        observer
            .capacity(row)
            .ifPresent(it -> rows.add(new LoadRow(plan, observer, row, it, dropped)));
      }
      if (plan.drawsCurve()) {
        measureCurve(progress);
      } else {
        for (int block = 0; block < plan.blocks(); block++) {
          for (LoadRow row : block % 2 == 0 ? rows : rows.reversed()) {
            row.measureBlock();
          }
        }
      }
    } finally {
      progress.clear();
    }
    return ExperimentEnd.of(observations()).with(outcome().objectives());
  }

  /** All rows are measured at one rate before the next, and each block begins with another row. */
  private void measureCurve(ProgressLine progress) throws IOException, InterruptedException {
    long slowest = rows.stream().mapToLong(LoadRow::capacity).min().orElse(0);
    SequencedMap<LoadRow, RateLadder> ladders = new LinkedHashMap<>();
    rows.forEach(row -> ladders.put(row, new RateLadder(row.capacity(), slowest)));
    progress.expect(
        (int) ladders.values().stream().mapToLong(it -> it.expectedLoads(plan.blocks())).sum());
    progress.restartClock();
    List<LoadRow> order = new ArrayList<>(rows);
    for (int block = 0; block < plan.blocks(); block++) {
      for (long rate : RoundRates.all().toArray()) {
        for (LoadRow row : order) {
          row.measureStep(ladders.get(row), block, rate);
        }
      }
      Collections.rotate(order, -1);
    }
    for (LoadRow row : plan.searches() ? rows : List.<LoadRow>of()) {
      row.searchBetweenSteps();
    }
  }
}

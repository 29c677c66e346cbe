package org.ackmark.bench.load;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import org.ackmark.bench.objective.Slo;
import org.ackmark.bench.session.ExperimentEnd;
import org.ackmark.bench.session.MeasurementMethod;
import org.ackmark.bench.session.ProgressLine;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.Finding;
import org.ackmark.results.Observation;
import org.ackmark.results.RunStatus;
import org.ackmark.results.Status;
import org.ackmark.results.answer.BackgroundComparison;
import org.ackmark.results.answer.SeparateDisk;
import org.ackmark.results.verdict.Gap;
import org.ackmark.results.verdict.SyncDoubts;

/**
 * Runs an open-loop load test: measures each log at several target rates. With several blocks, the
 * logs take turns, so that a drift of the machine affects them alike. Not thread-safe; single use.
 */
public final class LoadSession extends RateExperiment {

  private final LoadPlan plan;
  private final List<Row> rows = new ArrayList<>();
  private List<Finding> findings = List.of();

  public LoadSession(LoadPlan plan) {
    super(plan);
    this.plan = plan;
  }

  /** Returns what the load has found so far. */
  public LoadOutcome outcome(RunStatus status, Path results) {
    List<Observation> observations = observations();
    UsualConditions usual = UsualConditions.of(observations);
    List<VariantOutcome> judged =
        rows.stream()
            .filter(row -> !row.trials.isEmpty())
            .map(row -> row.outcome().marked(usual))
            .toList();
    return new LoadOutcome(
        plan,
        status,
        results,
        judged,
        observations,
        BackgroundComparison.in(observations, findings));
  }

  @Override
  public Identity identity() {
    int version = MeasurementMethod.OPEN_LOOP.version(plan.subjects());
    return new Identity(version, LoadMetrics.BENCHMARK, plan.resolvedTree(), plan.seed());
  }

  @Override
  public List<String> announcement() {
    return LoadText.announcement(plan).lines().toList();
  }

  @Override
  public ExperimentEnd measure(Recording recording) throws IOException, InterruptedException {
    int rates = plan.searches() ? 0 : plan.rows() * plan.ratesPerVariant();
    ProgressLine progress = new ProgressLine(recording.console(), rates, plan.timeNs());

    findings = recording.results().findings();
    Optional<Gap> dropped = SyncDoubts.of(findings).dropped();
    try (RateObserver _ = start(recording, progress)) {
      for (int recordBytes : plan.recordSizes()) {
        observer.use(plan, recordBytes);
        for (LogSpec subject : plan.subjects()) {
          OptionalLong capacity = observer.capacity(subject);
          if (capacity.isPresent()) {
            rows.add(new Row(subject, recordBytes, capacity.getAsLong(), dropped));
            rows.getLast().measureBlock();
          }
        }
      }
      for (int block = 1; block < plan.blocks(); block++) {
        for (Row row : block % 2 == 0 ? rows : rows.reversed()) {
          row.measureBlock();
        }
      }
    } finally {
      progress.clear();
    }
    LoadOutcome outcome = outcome(RunStatus.COMPLETE, recording.results().path());
    return ExperimentEnd.of(outcome.observations()).with(outcome.objectives());
  }

  /** One log with one record size, and its measurements so far. */
  private final class Row {
    private final LogSpec subject;
    private final int recordBytes;
    private final long capacity;
    private final Optional<Gap> droppedSyncs;
    private final Rates rates;
    private final Slo slo = plan.slo().orElse(null);
    private final List<RateTrial> trials = new ArrayList<>();
    private OptionalLong found = OptionalLong.empty();

    Row(LogSpec subject, int recordBytes, long capacity, Optional<Gap> droppedSyncs) {
      this.subject = subject;
      this.recordBytes = recordBytes;
      this.capacity = capacity;
      this.droppedSyncs = droppedSyncs.filter(_ -> subject.syncs());
      this.rates = plan.rates(capacity);
    }

    VariantOutcome outcome() {
      return new VariantOutcome(subject, capacity, trials, plan.slo(), found, droppedSyncs);
    }

    void measureBlock() throws IOException, InterruptedException {
      observer.use(plan, recordBytes);
      int loads = plan.blocks() > 1 ? plan.ratesPerSecond().size() : Integer.MAX_VALUE;
      // a failed log would fail at other rates too
      for (int i = 0; i < loads && !(plan.needsCapacity() && failed(_ -> true)); i++) {
        OptionalLong rate = rates.next();
        if (rate.isEmpty()) {
          break;
        }
        measure(rate.getAsLong());
      }
      if (plan.compares() && plan.searches() && !failed(_ -> true)) {
        compareAtFoundRate();
      }
    }

    private boolean failed(LongPredicate atRate) {
      return trials.stream()
          .anyMatch(
              it -> it.observation().status() == Status.FAILED && atRate.test(it.ratePerSecond()));
    }

    private void measure(long rate) throws IOException, InterruptedException {
      if (plan.blocks() > 1 && failed(it -> it == rate)) {
        return; // a stuck log would hold up every block
      }
      long windowNs = plan.windowNs(rate);
      trials.add(
          plan.compares() && !plan.searches()
              ? observer.compare(subject, trials.size(), rate, capacity, windowNs)
              : observer.observe(subject, rate, capacity, windowNs));
      rates.ended(trials.getLast().passed(slo));
      found = rates.found();
    }

    private void compareAtFoundRate() throws IOException, InterruptedException {
      // If no rate meets the objective, a tiny one would have too few commits to say why.
      long rate = found.orElse(LoadPlan.roundedRate(capacity * LoadPlan.COMPARED_PERCENT / 100.0));
      for (int block = 0; block < SeparateDisk.MIN_BLOCKS; block++) {
        trials.add(observer.compare(subject, block, rate, capacity, plan.windowNs(rate)));
        found = trials.getLast().passed(slo) ? found : OptionalLong.empty();
      }
    }
  }
}

package org.ackmark.bench.load;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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
 * Runs an open-loop load test: measures each log in sequence at several target rates. Not
 * thread-safe; single use.
 */
public final class LoadSession extends RateExperiment {

  private final LoadPlan plan;
  private final List<VariantOutcome> variants = new ArrayList<>();
  private List<Finding> findings = List.of();

  public LoadSession(LoadPlan plan) {
    super(plan);
    this.plan = plan;
  }

  /** Returns what the load has found so far. */
  public LoadOutcome outcome(RunStatus status, Path results) {
    List<Observation> observations = observations();
    UsualConditions usual = UsualConditions.of(observations);
    List<VariantOutcome> judged = variants.stream().map(each -> each.marked(usual)).toList();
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
    return List.of(LoadText.announcement(plan));
  }

  @Override
  public ExperimentEnd measure(Recording recording) throws IOException, InterruptedException {
    int rates = plan.searches() ? 0 : plan.subjects().size() * plan.ratesPerVariant();
    ProgressLine progress = new ProgressLine(recording.console(), rates, plan.timeNs());

    findings = recording.results().findings();
    Optional<Gap> dropped = SyncDoubts.of(findings).dropped();
    try (RateObserver _ = start(recording, progress)) {
      for (LogSpec subject : plan.subjects()) {
        OptionalLong capacity = observer.capacity(subject);
        if (capacity.isPresent()) {

          tryRates(subject, capacity.getAsLong(), dropped.filter(_ -> subject.syncs()));
        }
      }
    } finally {
      progress.clear();
    }
    LoadOutcome outcome = outcome(RunStatus.COMPLETE, recording.results().path());
    return ExperimentEnd.of(outcome.observations()).with(outcome.objectives());
  }

  private void tryRates(LogSpec subject, long capacity, Optional<Gap> droppedSyncs)
      throws IOException, InterruptedException {
    Rates rates = plan.rates(capacity);
    Slo slo = plan.slo().orElse(null);
    List<RateTrial> trials = new ArrayList<>();
    OptionalLong rate = rates.next();
    while (rate.isPresent()) {
      long windowNs = plan.windowNs(rate.getAsLong());
      RateTrial trial =
          plan.compares() && !plan.searches()
              ? observer.compare(subject, trials.size(), rate.getAsLong(), capacity, windowNs)
              : observer.observe(subject, rate.getAsLong(), capacity, windowNs);
      trials.add(trial);
      rates.ended(trial.passed(slo));
      // after each rate, so that an interrupted load has the outcome so far
      keep(new VariantOutcome(subject, capacity, trials, plan.slo(), rates.found(), droppedSyncs));
      // a failed log would fail at other rates too
      boolean failed = trial.observation().status() == Status.FAILED;
      rate = failed && plan.needsCapacity() ? OptionalLong.empty() : rates.next();
    }
    if (plan.compares()
        && plan.searches()
        && trials.getLast().observation().status() != Status.FAILED) {
      // If no rate meets the objective, a tiny one would have too few commits to say why.
      long compared =
          rates.found().orElse(LoadPlan.roundedRate(capacity * LoadPlan.COMPARED_PERCENT / 100.0));
      OptionalLong found = rates.found();
      for (int block = 0; block < SeparateDisk.MIN_BLOCKS; block++) {
        trials.add(observer.compare(subject, block, compared, capacity, plan.windowNs(compared)));
        found = trials.getLast().passed(slo) ? found : OptionalLong.empty();
        keep(new VariantOutcome(subject, capacity, trials, plan.slo(), found, droppedSyncs));
      }
    }
  }

  private void keep(VariantOutcome outcome) {
    variants.removeIf(earlier -> earlier.subject().equals(outcome.subject()));
    variants.add(outcome);
  }
}

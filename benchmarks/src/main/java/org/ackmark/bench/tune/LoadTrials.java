package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.ackmark.bench.load.RateObserver;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.results.Observation;

/**
 * Trials on this machine: each is an observation of the run, made in its own JVM between two
 * probes. A load that would overrun the budget is stopped. For one thread.
 */
final class LoadTrials implements SettingTrials {
  private final RateObserver observer;
  private final Recording recording;
  private final TimeBudget budget;
  private final LongSupplier elapsedNs;
  private long capacityPerSecond; // of the setting that was asked for it; 0 before

  LoadTrials(
      RateObserver observer, Recording recording, TimeBudget budget, LongSupplier elapsedNs) {
    this.observer = observer;
    this.recording = recording;
    this.budget = budget;
    this.elapsedNs = elapsedNs;
  }

  @Override
  public SettingLoad load(Candidate candidate, long ratePerSecond, Stage stage)
      throws IOException, InterruptedException {
    long windowNs = budget.windowNs(stage, ratePerSecond);
    return inTime(() ->
            observer.observe(
                TunePlan.subject(candidate), ratePerSecond, capacityPerSecond, windowNs))
        .map(trial -> SettingLoad.of(trial, budget.requirement().slo()))
        .orElseGet(() -> SettingLoad.stopped(ratePerSecond));
  }

  @Override
  public void renewFiles() throws IOException {
    observer.renewFiles();
  }

  @Override
  public long capacityPerSecond(Candidate candidate) throws IOException, InterruptedException {
    capacityPerSecond =
        inTime(() -> observer.capacity(TunePlan.subject(candidate)).orElse(0)).orElse(0L);
    return capacityPerSecond;
  }

  /** Runs work, and returns its result; empty if it was stopped at the end of the budget. */
  <T> Optional<T> inTime(Deadline.Work<T> work) throws IOException, InterruptedException {
    long leftNs = budget.budgetNs() - TimeBudget.END_NS - elapsedNs.getAsLong();
    Optional<T> result = Deadline.within(leftNs, work);
    recording.requireGoingOn(); // Ctrl-C may have come at the same time
    return result;
  }

  @Override
  public List<SettingLoad> judged(List<SettingLoad> loads) {
    List<Observation> observations = observer.observations();
    UsualConditions usual = UsualConditions.of(observations);
    return loads.stream()
        .map(each -> each.disturbed(usual.reason(observations.get(each.number())) != null))
        .toList();
  }
}

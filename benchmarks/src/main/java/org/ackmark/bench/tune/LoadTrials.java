package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.List;
import org.ackmark.bench.load.RateObserver;
import org.ackmark.bench.load.RateTrial;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.results.Observation;

/**
 * Trials on this machine: each is an observation of the run, made in its own JVM between two
 * probes. For one thread.
 */
final class LoadTrials implements SettingTrials {
  private final RateObserver observer;
  private final TimeBudget budget;
  private long capacityPerSecond; // the last one measured; 0 before that

  LoadTrials(RateObserver observer, TimeBudget budget) {
    this.observer = observer;
    this.budget = budget;
  }

  @Override
  public SettingLoad load(Candidate candidate, long ratePerSecond, Stage stage)
      throws IOException, InterruptedException {
    long windowNs = budget.windowNs(stage, ratePerSecond);
    RateTrial trial = observer.observe(candidate.log(), ratePerSecond, capacityPerSecond, windowNs);
    return SettingLoad.of(trial, budget.requirement().slo());
  }

  @Override
  public void renewFiles() throws IOException {
    observer.renewFiles();
  }

  @Override
  public long capacityPerSecond(Candidate candidate) throws IOException, InterruptedException {
    capacityPerSecond = observer.capacity(candidate.log()).orElse(0);
    return capacityPerSecond;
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

package org.ackmark.bench.tune;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.load.RateObserver;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.bench.tune.SettingTrials.Stage;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.model.Observation;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.latency.HistogramFiles;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.results.store.latency.Timing;

/**
 * Runs and records the tuner's load tests on the real machine. Raw disk latency is measured before
 * and after each test. Not thread-safe.
 */
final class LoadTrials implements SettingTrials {
  private final RateObserver observer;
  private final Point workload;
  private final TimeBudget budget;
  private final RunDirectory results;
  private long capacityPerSecond; // the last one measured; 0 before that

  LoadTrials(RateObserver observer, Point workload, TimeBudget budget, RunDirectory results) {
    this.observer = observer;
    this.workload = workload;
    this.budget = budget;
    this.results = results;
  }

  @Override
  public LoadTestResult load(Candidate candidate, long ratePerSecond, Stage stage)
      throws IOException, InterruptedException {
    long windowNs = budget.windowNs(stage, ratePerSecond);
    RateTrial trial =
        observer.observe(
            workload.onShardsOf(candidate.log()).at(ratePerSecond), capacityPerSecond, windowNs);
    LatencyHistogram histogram =
        stage == Stage.VERIFICATION ? responses(results, trial.observation().histogram()) : null;
    return LoadTestResult.of(trial, budget.requirement().bounds(), histogram);
  }

  /** Reads the response times of a load of this or an earlier attempt; null if there are none. */
  static LatencyHistogram responses(RunDirectory results, String name) {
    Path file = name == null ? null : RunDirectory.histogramLog(results.path(), name);
    if (file == null || !Files.exists(file)) {
      return null;
    }
    List<LatencyInterval> intervals = HistogramFiles.readLog(file);
    LatencyHistogram all = LatencyInterval.merged(intervals, Timing.RESPONSE);
    return all.count() == 0 ? null : all;
  }

  @Override
  public void renew() throws IOException {
    if (budget.renews()) {
      observer.renew();
    }
  }

  @Override
  public long capacityPerSecond(Candidate candidate) throws IOException, InterruptedException {
    capacityPerSecond = observer.capacity(workload.onShardsOf(candidate.log())).orElse(0);
    return capacityPerSecond;
  }

  @Override
  public List<LoadTestResult> judged(List<LoadTestResult> loads) {
    List<Observation> observations = observer.observations();
    UsualConditions usual = UsualConditions.of(observations);
    return loads.stream()
        .map(each -> each.withDisturbed(usual.trial(observations.get(each.number())).disturbed()))
        .toList();
  }
}

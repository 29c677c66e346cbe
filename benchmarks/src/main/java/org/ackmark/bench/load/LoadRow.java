package org.ackmark.bench.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.ackmark.bench.profile.Point;
import org.ackmark.results.judge.answer.SeparateDisk;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Status;

/** One log with one record size, and its measurements so far. Measuring blocks. Not thread-safe. */
final class LoadRow {
  private final LoadPlan plan;
  private final RateObserver observer;
  private final Point point;
  private final long capacity;
  private final Optional<Gap> droppedSyncs;
  private final Slo slo;
  private final List<RateTrial> trials = new ArrayList<>();
  private final Rates rates; // unused by a curve
  private OptionalLong found = OptionalLong.empty();

  LoadRow(
      LoadPlan plan,
      RateObserver observer,
      Point point,
      long capacity,
      Optional<Gap> droppedSyncs) {
    this.plan = plan;
    this.observer = observer;
    this.point = point;
    this.capacity = capacity;
    this.droppedSyncs = droppedSyncs.filter(_ -> point.log().syncs());
    this.slo = plan.slo().orElse(Slo.NONE);
    this.rates = plan.rates(capacity);
  }

  long capacity() {
    return capacity;
  }

  boolean isMeasured() {
    return !trials.isEmpty();
  }

  VariantOutcome outcome() {
    return new VariantOutcome(point.log(), capacity, trials, plan.slo(), found, droppedSyncs);
  }

  /** Measures each given rate once, or all loads of a plan with one block. */
  void measureBlock() throws IOException, InterruptedException {
    int loads = plan.blocks() > 1 ? plan.ratesPerSecond().size() : Integer.MAX_VALUE;
    for (int i = 0; i < loads && !(plan.needsCapacity() && anyFailed(trials)); i++) {
      OptionalLong rate = rates.next();
      if (rate.isEmpty()) {
        break;
      }
      measure(rate.getAsLong());
    }
    if (plan.compares() && plan.searches() && !anyFailed(trials)) {
      compareAtFoundRate();
    }
  }

  /** Measures a rate if it is a step of this row in this block. */
  void measureStep(RateLadder ladder, int block, long rate)
      throws IOException, InterruptedException {
    if (!ladder.includes(block, rate) || hasFailedUpTo(rate)) {
      return;
    }
    long syncNs = Objects.requireNonNullElse(observer.firstFloors().referenceP50Ns(), 0L);
    long windowNs = new StepLength(plan, point, capacity, syncNs).ns(rate);
    trials.add(observer.observe(point.at(rate), capacity, windowNs));
    if (block == 0) {
      ladder.ended(rate, trials.getLast().fate(slo).fellBehind());
    }
    found = plan.searches() ? OptionalLong.empty() : alwaysPassed().max();
  }

  /** Finds the highest rate that meets the objective more precisely than the steps of the curve. */
  void searchBetweenSteps() throws IOException, InterruptedException {
    long lowestMiss = Long.MAX_VALUE;
    // If the longer windows refute a step, the second round begins at the step below.
    for (int round = 0; round < 2 && found.isEmpty(); round++) {
      long below = lowestMiss;
      long passed = alwaysPassed().filter(it -> it < below).max().orElse(0);
      Search search =
          new Search(capacity, passed, measuredRates().filter(it -> it > passed).min().orElse(0));
      for (OptionalLong next = search.next();
          next.isPresent() && !hasFailedUpTo(next.getAsLong());
          next = search.next()) {
        long rate = next.getAsLong();
        trials.add(observer.observe(point.at(rate), capacity, plan.searchNs(rate)));
        search.ended(trials.getLast().meets(slo));
        lowestMiss = trials.getLast().meets(slo) ? lowestMiss : Math.min(lowestMiss, rate);
      }
      found = search.found();
    }
  }

  private LongStream measuredRates() {
    return trials.stream().mapToLong(RateTrial::ratePerSecond).distinct();
  }

  /** Returns the rates that were measured more than once, and passed each time. */
  private LongStream alwaysPassed() {
    return measuredRates()
        .filter(rate -> at(rate).size() > 1 && at(rate).stream().allMatch(it -> it.meets(slo)));
  }

  private List<RateTrial> at(long rate) {
    return trials.stream().filter(it -> it.ratePerSecond() == rate).toList();
  }

  /** A failed log would fail at higher rates too. */
  private boolean hasFailedUpTo(long rate) {
    return anyFailed(trials.stream().filter(it -> it.ratePerSecond() <= rate).toList());
  }

  private static boolean anyFailed(List<RateTrial> some) {
    return some.stream().anyMatch(it -> it.observation().status() == Status.FAILED);
  }

  private void measure(long rate) throws IOException, InterruptedException {
    if (plan.blocks() > 1 && anyFailed(at(rate))) {
      return; // a stuck log would hold up every block
    }
    long windowNs = plan.windowNs(rate);
    trials.add(
        plan.compares() && !plan.searches()
            ? observer.compare(point.at(rate), trials.size(), capacity, windowNs)
            : observer.observe(point.at(rate), capacity, windowNs));
    rates.ended(trials.getLast().meets(slo));
    found = rates.found();
  }

  private void compareAtFoundRate() throws IOException, InterruptedException {
    // If no rate meets the objective, a tiny one would have too few commits to say why.
    long rate = found.orElse(LoadPlan.roundedRate(capacity * LoadPlan.COMPARED_PERCENT / 100.0));
    for (int block = 0; block < SeparateDisk.MIN_BLOCKS; block++) {
      trials.add(observer.compare(point.at(rate), block, capacity, plan.windowNs(rate)));
      found = trials.getLast().meets(slo) ? found : OptionalLong.empty();
    }
  }
}

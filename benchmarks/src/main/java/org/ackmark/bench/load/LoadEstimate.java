package org.ackmark.bench.load;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.engine.Pace;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.answer.SeparateDisk;

/** Predicts the time and the bytes of a load, before the disk is known. Immutable. */
record LoadEstimate(LoadPlan plan) {
  /** Time beside each rate: opening the log, preparing files, probing, settling. */
  private static final long BESIDE_NS = 2_000_000_000L;

  /** A search needs 2 or 3 rates for a bracket, 4 to narrow it, and 1 to confirm. */
  private static final int SEARCH_LENGTH = 8;

  /** About how many rates a curve has on a fast disk. */
  private static final int CURVE_LENGTH = 11;

  /** Returns the loads that one given or compared rate takes. */
  private int loadsPerRate() {
    return plan.compares()
        ? SeparateDisk.MIN_BLOCKS * plan.session().backgroundPlaces().size()
        : plan.blocks();
  }

  /** Returns how many loads one row gets: exactly, at most, or about. */
  int loadsPerRow() {
    if (!plan.needsCapacity()) {
      return plan.ratesPerSecond().size() * loadsPerRate();
    }
    return (plan.compares() ? loadsPerRate() : plan.blocks() * CURVE_LENGTH)
        + (plan.searches() ? SEARCH_LENGTH : 0);
  }

  long timeNs() {
    return plan.rows().stream().map(Point::log).mapToLong(this::timeNs).sum();
  }

  private long timeNs(LogSpec log) {
    WarmUp warmUp = plan.warmUp();
    // The steps of a curve use files that are ready.
    long besideNs =
        warmUp.expectedNs(log, false) + (plan.drawsCurve() && log.recycles() ? 0 : BESIDE_NS);
    long firstNs = warmUp.expectedNs(log, true) - warmUp.expectedNs(log, false);
    long windowsNs =
        plan.needsCapacity()
            ? LoadPlan.ESTIMATE_NS
                + besideNs
                + loadsPerRow() * plan.scenario().windowNs(plan.windowNs())
            : loadsPerRate() * plan.ratesPerSecond().stream().mapToLong(plan::windowNs).sum();
    return firstNs + windowsNs + loadsPerRow() * besideNs;
  }

  /** Returns the space that must be free. */
  long neededBytes(long probeBytes) {
    return plan.scenario().occupiedBytes()
        + LogFiles.totalBytes(
            plan.rows().stream().map(row -> new LoadSpace(plan, row).need()), probeBytes);
  }

  /** Returns the largest number of bytes written; empty if the rates are not known yet. */
  OptionalLong maxBytes() {
    if (plan.needsCapacity()) {
      return OptionalLong.empty();
    }
    long ofLogs =
        plan.rows().stream()
            .mapToLong(row -> row.log().replicas() * new LoadSpace(plan, row).maxDeviceBytes())
            .sum();
    return OptionalLong.of(loadsPerRate() * ofLogs + backgroundBytes());
  }

  private long backgroundBytes() {
    Scenario scenario = plan.scenario();
    LongStream windowsNs =
        plan.needsCapacity()
            ? LongStream.of(plan.windowNs())
            : plan.ratesPerSecond().stream().mapToLong(plan::windowNs);
    long ofLoads = plan.rows().size() * windowsNs.map(scenario::backgroundBytes).sum();
    return (plan.session().backgroundPlaces().size() - 1)
        * (scenario.occupiedBytes() + SeparateDisk.MIN_BLOCKS * ofLoads);
  }

  /** Returns about how many bytes a fast disk writes. */
  long likelyBytes() {
    List<Pace> paces = plan.rows().stream().map(it -> new Pace(it, DiskSpeed.TYPICAL)).toList();
    double slowest = paces.stream().mapToDouble(Pace::capacityPerSecond).min().orElseThrow();
    return backgroundBytes()
        + (long) paces.stream().mapToDouble(it -> likelyBytes(it, (long) slowest)).sum();
  }

  private double likelyBytes(Pace row, long slowestCapacity) {
    if (!plan.needsCapacity()) {
      return loadsPerRate()
          * plan.ratesPerSecond().stream()
              .mapToDouble(it -> bytes(row, it, plan.windowNs(it)))
              .sum();
    }
    long capacity = (long) row.capacityPerSecond();
    long half = Math.max(1, capacity / 2);
    double ofRates =
        plan.compares()
            ? loadsPerRate()
                * bytes(row, capacity * LoadPlan.COMPARED_PERCENT / 100, plan.windowNs())
            : plan.blocks()
                * new RateLadder(capacity, slowestCapacity)
                    .expectedRates()
                    .mapToDouble(it -> bytes(row, it, plan.stepNs(it, capacity)))
                    .sum();
    return bytes(row, capacity, LoadPlan.ESTIMATE_NS)
        + ofRates
        + (plan.searches() ? SEARCH_LENGTH * bytes(row, half, plan.searchNs(half)) : 0);
  }

  private double bytes(Pace row, long ratePerSecond, long windowNs) {
    long warmUpNs = plan.warmUp().expectedNs(row.point().log(), false);
    return row.bytes((double) ratePerSecond, (double) (warmUpNs + windowNs));
  }
}

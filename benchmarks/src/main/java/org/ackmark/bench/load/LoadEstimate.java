package org.ackmark.bench.load;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.engine.LoadMain;
import org.ackmark.bench.engine.Pace;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.results.judge.answer.SeparateDisk;

/** Predicts the time and the bytes of a load, before the disk is known. Immutable. */
record LoadEstimate(LoadPlan plan) {
  /** Time beside each rate: opening the log, preparing files, probing, settling. */
  private static final long BESIDE_NS = 2_000_000_000L;

  private static final long BESIDE_STEP_NS = 300_000_000;

  /** After only a lead-in, about one window in so many is repeated because of the compiler. */
  private static final int WINDOWS_PER_REPEAT = 3;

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
    return plan.rows().stream().mapToLong(this::timeNs).sum();
  }

  private long timeNs(Point row) {
    WarmUp warmUp = plan.warmUp();
    long coldNs = warmUp.expectedNs(row.log(), true) - warmUp.expectedNs(row.log(), false);
    // The steps of a curve use files that are ready.
    long besideNs = plan.drawsCurve() && row.log().recycles() ? BESIDE_STEP_NS : BESIDE_NS;
    return coldNs + loads(row).stream().mapToLong(it -> busyNs(row, it) + besideNs).sum();
  }

  /** One window of a row. */
  private record Load(long ratePerSecond, long windowNs) {}

  /** Returns the windows that a row gets on a fast disk. */
  private List<Load> loads(Point row) {
    if (!plan.needsCapacity()) {
      return times(
          loadsPerRate(),
          plan.ratesPerSecond().stream().map(it -> new Load(it, plan.windowNs(it))).toList());
    }
    long capacity = capacity(row);
    List<Load> loads = new ArrayList<>(List.of(new Load(capacity, StepLength.ofCapacityNs(row))));
    if (plan.compares()) {
      long rate = Math.max(1, capacity * LoadPlan.COMPARED_PERCENT / 100);
      loads.addAll(Collections.nCopies(loadsPerRate(), new Load(rate, plan.windowNs(rate))));
    } else {
      long slowest = plan.rows().stream().mapToLong(LoadEstimate::capacity).min().orElseThrow();
      StepLength step = new StepLength(plan, row, capacity, 0);
      LongStream rates = new RateLadder(capacity, slowest).expectedRates();
      loads.addAll(times(plan.blocks(), rates.mapToObj(it -> new Load(it, step.ns(it))).toList()));
    }
    if (plan.searches()) {
      long half = Math.max(1, capacity / 2);
      loads.addAll(Collections.nCopies(SEARCH_LENGTH, new Load(half, plan.searchNs(half))));
    }
    return loads;
  }

  private static List<Load> times(int count, List<Load> loads) {
    return Collections.nCopies(count, loads).stream().flatMap(List::stream).toList();
  }

  private static long capacity(Point row) {
    return Math.max(1, (long) new Pace(row, DiskSpeed.TYPICAL).capacityPerSecond());
  }

  /** Returns the time of a window and its warm-up in a warm JVM. */
  private long busyNs(Point row, Load load) {
    return plan.leadsIn(row, load.windowNs)
        ? LoadMain.LEAD_IN.ns() + load.windowNs + load.windowNs / WINDOWS_PER_REPEAT
        : plan.warmUp().expectedNs(row.log(), false) + load.windowNs;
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
    return backgroundBytes() + (long) plan.rows().stream().mapToDouble(this::likelyBytes).sum();
  }

  private double likelyBytes(Point row) {
    Pace pace = new Pace(row, DiskSpeed.TYPICAL);
    return loads(row).stream()
        .mapToDouble(it -> pace.bytes((double) it.ratePerSecond, (double) busyNs(row, it)))
        .sum();
  }
}

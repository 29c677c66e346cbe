package org.ackmark.bench.measure;

import java.util.function.LongFunction;
import org.ackmark.bench.replicas.Outage;
import org.ackmark.results.model.FaultPhase;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Readings;
import org.ackmark.results.store.latency.LatencyHistogram;

/** Measures the time before, during and after a fault separately. Thread-safe. */
final class FaultMeter implements Outage.Listener {
  /** A shorter phase may see no acknowledgement by chance. */
  private static final long MIN_PHASE_NS = 50_000_000;

  private final TimeSeries series;
  private final long stragglers;
  private final LongFunction<Readings> conditions;
  private final Readings readings = new Readings();
  private FaultPhase phase; // null between phases
  private long beganNs;
  private boolean over;

  /**
   * Creates a meter whose first phase has not begun.
   *
   * @param stragglers how many acknowledgements may still be on their way when a replica has died
   * @param conditions returns what disturbed a first phase of this length. Later, the fault itself
   *     ends processes, and makes the compilers work
   */
  FaultMeter(TimeSeries series, long stragglers, LongFunction<Readings> conditions) {
    this.series = series;
    this.stragglers = stragglers;
    this.conditions = conditions;
  }

  @Override
  public synchronized void began(FaultPhase next) {
    if (!over) {
      var _ = series.cut();
      phase = next;
      beganNs = System.nanoTime();
    }
  }

  @Override
  public synchronized void ended() {
    if (phase == null) {
      return;
    }
    long ns = System.nanoTime() - beganNs;
    LatencyHistogram times = series.cut();
    if (ns >= MIN_PHASE_NS) {
      boolean stopped = phase == FaultPhase.DURING && times.count() <= stragglers;
      phase.put(
          readings,
          stopped ? 0 : times.count() * 1e9 / ns,
          stopped ? Latency.none() : times.latency());
    }
    if (phase == FaultPhase.BEFORE) {
      conditions.apply(ns).values().forEach(readings::put);
    }
    phase = null;
  }

  /**
   * Ends the last phase. Call it when the writers stop, whose idle time would count as an outage.
   */
  synchronized void stop() {
    ended();
    over = true;
  }

  synchronized Readings readings() {
    return new Readings(readings.values());
  }
}

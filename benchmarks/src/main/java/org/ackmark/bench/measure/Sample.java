package org.ackmark.bench.measure;

import java.util.List;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Readings;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.results.store.latency.Timing;

/**
 * The measurements from one benchmark iteration.
 *
 * @param readings they lack the log's counters if a replica did not report them
 * @param perSecond the throughput in each full second of the iteration
 * @param hosts what each host did, the leader first; empty on one machine
 */
public record Sample(
    WorkInterval work,
    Readings readings,
    List<LatencyInterval> intervals,
    List<Double> perSecond,
    List<HostUse> hosts,
    Breakdown breakdown) {

  /** Returns the times of all intervals. */
  public LatencyHistogram times(Timing timing) {
    return LatencyInterval.merged(intervals, timing);
  }

  public WarmUpStats warmth() {
    return WarmUpStats.of(readings).orElseThrow();
  }
}

package org.ackmark.bench.measure;

import java.util.List;
import java.util.OptionalLong;
import org.ackmark.bench.machine.Usage;
import org.ackmark.bench.replicas.Forecast;
import org.ackmark.bench.replicas.Outage;
import org.ackmark.results.latency.LatencyHistogram;
import org.ackmark.results.latency.LatencyInterval;
import org.ackmark.results.latency.Timing;
import org.ackmark.wal.WalCounters;

/**
 * The measurements from one benchmark iteration.
 *
 * @param counters counts of the log; null if a replica did not report them
 * @param requests number of requests to replicas; 0 if not counted
 * @param wireBytes bytes between the replicas; 0 if not counted
 * @param perSecond the rate of each whole second
 * @param lostCpuPercent share of the requested CPU time that other processes used; null if not
 *     known
 * @param throttledNs CPU time that a quota withheld
 * @param forecast the prediction for a commit; null if there is none
 * @param outage the fault of a replica; null if there was none
 * @param clientCpuPercent share of the CPU time used by this process if it is only a client; null
 *     otherwise
 */
public record Sample(
    WorkInterval work,
    WalCounters counters,
    long requests,
    long wireBytes,
    OptionalLong deviceFlushes,
    Usage usage,
    long allocatedBytes,
    boolean endedAtBytes,
    List<LatencyInterval> intervals,
    List<Double> perSecond,
    WarmUpStats warmth,
    Double lostCpuPercent,
    long throttledNs,
    Forecast forecast,
    Outage outage,
    Double clientCpuPercent) {

  /** Returns the times of all intervals. */
  public LatencyHistogram times(Timing timing) {
    return LatencyInterval.merged(intervals, timing);
  }
}

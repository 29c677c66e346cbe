package org.ackmark.bench.measure;

import java.util.List;
import java.util.OptionalLong;
import org.ackmark.bench.machine.Usage;
import org.ackmark.bench.replicas.Forecast;
import org.ackmark.bench.replicas.Outage;
import org.ackmark.results.Breakdown;
import org.ackmark.results.HostUse;
import org.ackmark.results.latency.LatencyHistogram;
import org.ackmark.results.latency.LatencyInterval;
import org.ackmark.results.latency.Timing;
import org.ackmark.wal.WalCounters;

/**
 * The measurements from one benchmark iteration.
 *
 * @param counters the log's counters; null if a replica did not report them
 * @param requests number of requests to replicas; 0 if not counted
 * @param wireBytes the number of bytes sent between the replicas; 0 if not counted
 * @param deviceSyncs the disk requests that can have made commits durable; empty if unknown, or if
 *     the log's commits need none
 * @param loneSyncedShare the result of {@link LoneCommits}; null if there were none
 * @param perSecond the throughput in each full second of the iteration
 * @param lostCpuPercent the percentage of the CPU time needed by the benchmark that the hypervisor
 *     or a CPU quota withheld; null if unknown
 * @param competitionPercent the percentage that other processes took; null if unknown
 * @param throttledNs the CPU time that the benchmark was denied because of a CPU quota
 * @param forecast the predicted latency of a replicated commit; null if there is no prediction
 * @param outage the fault that was injected into a replica; null if there was none
 * @param clientCpuPercent this process's share of the total CPU time, if it is only the client of
 *     separate servers; null otherwise
 * @param hosts what each host did, the leader first; empty on one machine
 */
public record Sample(
    WorkInterval work,
    WalCounters counters,
    long requests,
    long wireBytes,
    OptionalLong deviceFlushes,
    OptionalLong deviceSyncs,
    Double loneSyncedShare,
    Usage usage,
    long allocatedBytes,
    boolean endedAtBytes,
    List<LatencyInterval> intervals,
    List<Double> perSecond,
    WarmUpStats warmth,
    Double lostCpuPercent,
    Double competitionPercent,
    long throttledNs,
    Forecast forecast,
    Outage outage,
    Double clientCpuPercent,
    List<HostUse> hosts,
    Breakdown breakdown) {

  /** Returns the times of all intervals. */
  public LatencyHistogram times(Timing timing) {
    return LatencyInterval.merged(intervals, timing);
  }
}

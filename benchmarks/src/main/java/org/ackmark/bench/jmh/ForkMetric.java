package org.ackmark.bench.jmh;

import java.util.Arrays;
import java.util.Optional;
import org.ackmark.results.Cost;
import org.ackmark.results.CpuLoss;
import org.ackmark.results.answer.StoreComparison;
import org.ackmark.results.answer.StoreRace;
import org.ackmark.results.verdict.CountedSyncs;

/**
 * The metrics that a benchmark iteration reports as JMH secondary results, in addition to the
 * primary score.
 */
public enum ForkMetric {
  COMMITS("commits", "commits"),
  /** Operations without a commit: gets, and appends without waiting for the acknowledgement. */
  OPERATIONS("operations", "operations"),
  /** Start of the first operation, in milliseconds since 1970. */
  STARTED_AT_MS("startedAtMs", "ms"),
  /** Time from the start of the first operation to the end of the last. */
  ACTIVE_NS("activeNs", "ns"),
  /** 1 if the iteration ended at its size limit, 0 if at its time limit. */
  ENDED_AT_BYTES("endedAtBytes", "flag"),
  /** The factor that corrects JMH's score for the time in which the writers were idle. */
  SCORE_CORRECTION("scoreCorrection", "ratio"),
  /** Write calls, or stores into a mapping. */
  WRITES("writes", "writes"),
  SYNCS("syncs", "syncs"),
  /** Bytes written, headers and padding included. */
  WRITTEN_BYTES("writtenBytes", "bytes"),
  /** Flushes that the kernel counted at the devices. */
  DEVICE_FLUSHES("deviceFlushes", "flushes"),
  /** Requests to the devices that can have made a commit durable. */
  DEVICE_SYNCS("deviceSyncs", "requests"),
  /** Share of single commits during which the devices completed such a request. */
  LONE_SYNCED_SHARE(CountedSyncs.LONE_SHARE, "ratio"),
  /** Bytes of heap allocated by all threads except the meter's own. */
  ALLOCATED_BYTES("allocatedBytes", "bytes"),
  SYNCS_PER_COMMIT("syncsPerCommit", "syncs/op"),
  WRITES_PER_COMMIT("writesPerCommit", "writes/op"),
  BYTES_PER_COMMIT("bytesPerCommit", "bytes/op"),
  ALLOCATED_BYTES_PER_COMMIT("allocatedBytesPerCommit", "bytes/op"),
  /** Bytes that the kernel wrote to the device, including what the log left unsynced. */
  DEVICE_BYTES_PER_COMMIT("deviceBytesPerCommit", "bytes/op"),
  /** User and system time of this process, and of those that it has started. */
  CPU_NS_PER_COMMIT("cpuNsPerCommit", "ns/op"),
  P50_NS("p50Ns", "ns"),
  P99_NS("p99Ns", "ns"),
  P999_NS("p999Ns", "ns"),
  MAX_NS("maxNs", "ns"),
  /** Share of the requested CPU time that the hypervisor or a quota withheld. */
  LOST_CPU_PERCENT("lostCpuPercent", "percent"),
  /** Share of the requested CPU time that other processes took. */
  CPU_COMPETITION_PERCENT(CpuLoss.COMPETITION_PERCENT, "percent"),
  /** CPU time that a quota of the control group withheld. */
  THROTTLED_NS("throttledNs", "ns"),
  /** Cores that the JIT compilers of all JVMs used. */
  COMPILER_CORES("compilerCores", "cores"),
  WARM_UP_NS("warmUpNs", "ns"),
  /** Operations of this kind that the JVM had completed before. */
  WARM_UP_COMMITS("warmUpCommits", "commits"),
  /** 1 if the byte limit made the warm-up idle or end early. */
  WARM_UP_CUT_SHORT("warmUpCutShort", "flag"),
  /** Bytes that the JVM read from devices. */
  READ_BYTES_PER_SECOND("readBytesPerSecond", "bytes/s"),
  /** What an open store holds on and off the heap. */
  MEMORY_BYTES(StoreRace.MEMORY_BYTES, "bytes"),
  /** Requests to replicas of registers for each operation. */
  REQUESTS_PER_OPERATION("requestsPerOperation", "requests/op"),
  /** Bytes between all replicas in both directions, without the headers of TCP and IP. */
  WIRE_BYTES_PER_COMMIT(Cost.WIRE_BYTES_PER_COMMIT, "bytes/op"),
  /** Median time of a commit as predicted from the times of each replica. */
  PREDICTED_P50_NS("predictedP50Ns", "ns"),
  /** The predicted time that 99 in 100 commits do not exceed. */
  PREDICTED_P99_NS("predictedP99Ns", "ns"),
  /** The network's share of the predicted median. */
  NETWORK_P50_NS("networkP50Ns", "ns"),
  /** The share of the syncs in the predicted median. */
  SYNC_P50_NS("syncP50Ns", "ns"),
  /** Share of the CPU time that this process took, where it is only a client. */
  CLIENT_CPU_PERCENT(StoreComparison.CLIENT_CPU_PERCENT, "percent"),
  /** Time at which a replica was slowed or stopped, since the start of the measured time. */
  FAULT_AT_NS("faultAtNs", "ns"),
  /** Time at which the replica was restored, since the start of the measured time. */
  BACK_AT_NS("backAtNs", "ns");

  private final String label;
  private final String unit;

  ForkMetric(String label, String unit) {
    this.label = label;
    this.unit = unit;
  }

  public String label() {
    return label;
  }

  public String unit() {
    return unit;
  }

  public static Optional<ForkMetric> labelled(String label) {
    return Arrays.stream(values()).filter(f -> f.label.equals(label)).findFirst();
  }
}

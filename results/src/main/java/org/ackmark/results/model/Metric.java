package org.ackmark.results.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The catalogue of what a trial measures. A constant says how far its metric goes: into JMH's
 * results, an observation, the exports or the gate, and with a {@link Heading} into the tables.
 *
 * <p>A label is the field in result files, and the name under which other builds report the metric
 * through JMH, so it never changes. Columns and comparisons follow the order of the constants.
 */
public enum Metric {
  COMMITS_PER_SECOND(
      "commitsPerSecond",
      "commits/s",
      Use.GATED,
      new Heading("", "commits/s", "Acknowledged commits per second, of all writers together.")),
  GETS_PER_SECOND(
      "getsPerSecond",
      "gets/s",
      Use.EXPORTED,
      new Heading("", "gets/s", "Reads per second, of all readers together.")),
  SCANS_PER_SECOND(
      "scansPerSecond",
      "scans/s",
      Use.EXPORTED,
      new Heading("", "scans/s", "Scans of 100 entries per second, of all readers together.")),
  APPENDS_PER_SECOND("appendsPerSecond", "appends/s", Use.EXPORTED),
  P50_NS(
      "p50Ns",
      "ns",
      Use.GATED,
      new Heading("", "p50", "Median commit latency, from submission to acknowledgement.")),
  P99_NS(
      "p99Ns",
      "ns",
      Use.GATED,
      new Heading("", "p99", "The time within which 99 in 100 commits are acknowledged.")),
  /** Only closed loops have it. */
  CLIENT_P99_NS(
      "clientP99Ns",
      "ns",
      Use.STORED,
      new Heading(
          "client",
          "p99",
          "The p99 corrected for coordinated omission, by HdrHistogram's method. A stall also"
              + " counts for the commits that independent clients would have sent meanwhile.")),
  P999_NS(
      "p999Ns",
      "ns",
      Use.GATED,
      new Heading("", "p99.9", "The time within which 999 in 1000 commits are acknowledged.")),
  /** It is not exported, because it grows with the length of a run. */
  MAX_NS("maxNs", "ns", Use.STORED),
  SYNCS_PER_COMMIT(
      "syncsPerCommit",
      "syncs/op",
      Use.GATED,
      new Heading(
          "syncs/",
          "commit",
          "Syncs per commit, of all replicas together. A value of 0.02 means that fifty commits"
              + " share one sync.")),
  WRITES_PER_COMMIT("writesPerCommit", "writes/op", Use.EXPORTED),
  BYTES_PER_COMMIT("bytesPerCommit", "bytes/op", Use.GATED),
  DEVICE_FLUSHES_PER_SYNC("deviceFlushesPerSync", "flushes/sync", Use.EXPORTED),
  EFFICIENCY(
      "efficiency",
      "ratio",
      Use.GATED,
      new Heading(
          "effi-",
          "ciency",
          "Commits/s relative to an ideal log, which stores all writers' records with one write"
              + " and one sync. A value above 1 means that syncs overlapped, or that the disk"
              + " became faster after it was probed.")),
  ALLOCATED_BYTES_PER_COMMIT("allocatedBytesPerCommit", "bytes/op", Use.EXPORTED),
  /** It includes what the log left unsynced. */
  DEVICE_BYTES_PER_COMMIT(
      "deviceBytesPerCommit",
      "bytes/op",
      Use.EXPORTED,
      new Heading(
          "device/",
          "commit",
          "Bytes that the kernel wrote to the device, per commit. A single small commit costs one"
              + " or two pages of 4 KiB. The journal and the writes of other processes count"
              + " too.")),
  /** It includes the processes that the measured one has started. */
  CPU_NS_PER_COMMIT(
      "cpuNsPerCommit",
      "ns/op",
      Use.EXPORTED,
      new Heading(
          "CPU/", "commit", "CPU time of the measured process, user and system, per commit.")),
  /** What an open store holds on and off the heap. */
  MEMORY_BYTES("memoryBytes", "bytes", Use.EXPORTED),

  RECOVERY_NS(
      "recoveryNs",
      "ns",
      Use.EXPORTED,
      new Heading("", "recovery", "The time to open the log after a crash, with a cold cache.")
          .brief()),
  SNAPSHOT_NS(
      "snapshotNs",
      "ns",
      Use.EXPORTED,
      new Heading("", "snapshot", "The time to write a snapshot.").brief()),
  REOPEN_NS("reopenNs", "ns", Use.EXPORTED),

  // An open load, whose times begin when a record was due
  RESPONSE_P50_NS("responseP50Ns", "ns", Use.GATED),
  RESPONSE_P90_NS("responseP90Ns", "ns", Use.EXPORTED),
  RESPONSE_P95_NS("responseP95Ns", "ns", Use.EXPORTED),
  RESPONSE_P99_NS("responseP99Ns", "ns", Use.GATED),
  RESPONSE_P999_NS("responseP999Ns", "ns", Use.GATED),
  RESPONSE_MAX_NS("responseMaxNs", "ns", Use.EXPORTED),
  /** Includes the warm-up, so that a stall at the start of the window does not raise it. */
  FASTEST_RESPONSE_NS("fastestResponseNs", "ns", Use.STORED),
  /** The median response time of a log that does no work, right after the window. */
  RESPONSE_FLOOR_NS("responseFloorNs", "ns", Use.STORED),
  OFFERED_PER_SECOND("offeredPerSecond", "commits/s", Use.EXPORTED),
  ACHIEVED_PER_SECOND("achievedPerSecond", "commits/s", Use.EXPORTED),

  // Replicas

  PREDICTED_P50_NS(
      "predictedP50Ns",
      "ns",
      Use.EXPORTED,
      new Heading(
          "predicted",
          "p50",
          "The round trip plus the sync time of the W-th fastest node, each measured without a"
              + " log. Latency above it is queueing delay.")),
  /** The predicted time that 99 in 100 commits do not exceed. */
  PREDICTED_P99_NS("predictedP99Ns", "ns", Use.EXPORTED),
  /** The network's share of the predicted median. */
  NETWORK_P50_NS("networkP50Ns", "ns", Use.EXPORTED),
  /** The share of the syncs in the predicted median. */
  SYNC_P50_NS("syncP50Ns", "ns", Use.EXPORTED),
  REQUESTS_PER_OPERATION(
      "requestsPerOperation",
      "requests/op",
      Use.STORED,
      new Heading("requests/", "op", "How many replicas were contacted per read or write.")),
  WIRE_BYTES_PER_COMMIT(
      "wireBytesPerCommit",
      "bytes/op",
      Use.EXPORTED,
      new Heading(
          "wire/",
          "commit",
          "Bytes sent between all replicas per commit, without TCP and IP headers.")),
  /** Share of the CPU time that this process took, where it is only a client. */
  CLIENT_CPU_PERCENT("clientCpuPercent", "percent", Use.STORED),
  /** Time at which a replica was slowed or stopped, since the start of the measured time. */
  FAULT_AT_NS("faultAtNs", "ns", Use.EXPORTED),
  /** Time at which the replica was restored, since the start of the measured time. */
  BACK_AT_NS("backAtNs", "ns", Use.EXPORTED),
  // The phases of a window with a fault, without the time that it takes to inject or end the fault
  BEFORE_FAULT_PER_SECOND("beforeFaultPerSecond", "ops/s", Use.EXPORTED),
  BEFORE_FAULT_P50_NS("beforeFaultP50Ns", "ns", Use.EXPORTED),
  BEFORE_FAULT_P99_NS("beforeFaultP99Ns", "ns", Use.EXPORTED),
  DURING_FAULT_PER_SECOND("duringFaultPerSecond", "ops/s", Use.EXPORTED),
  DURING_FAULT_P50_NS("duringFaultP50Ns", "ns", Use.EXPORTED),
  DURING_FAULT_P99_NS("duringFaultP99Ns", "ns", Use.EXPORTED),
  AFTER_FAULT_PER_SECOND("afterFaultPerSecond", "ops/s", Use.EXPORTED),
  AFTER_FAULT_P50_NS("afterFaultP50Ns", "ns", Use.EXPORTED),
  AFTER_FAULT_P99_NS("afterFaultP99Ns", "ns", Use.EXPORTED),

  // Evidence for the checks

  /** Requests to the devices that can have made a commit durable. It is an upper bound. */
  DEVICE_SYNCS_PER_COMMIT("deviceSyncsPerCommit", "requests/op", Use.STORED),
  /** Share of single commits during which the devices completed such a request. */
  LONE_SYNCED_SHARE("loneCommitsSyncedShare", "ratio", Use.STORED),
  /** 1 if these requests were shown to be the log's own syncs, 0 if they may be something else. */
  OWN_SYNCS("ownSyncs", "flag", Use.STORED),
  /** 1 if the iteration ended at its size limit, 0 if at its time limit. */
  ENDED_AT_BYTES("endedAtBytes", "flag", Use.STORED),
  /** Share of the requested CPU time that other processes took. */
  CPU_COMPETITION_PERCENT("cpuCompetitionPercent", "percent", Use.STORED),
  /** CPU time that a quota of the control group withheld. */
  THROTTLED_CORES("throttledCores", "cores", Use.STORED),
  /** Cores that the JIT compilers of all JVMs used. */
  COMPILER_CORES("compilerCores", "cores", Use.STORED),
  /**
   * CPU time of the busiest thread, which is usually the one that starts all asynchronous writes.
   */
  GENERATOR_CPU_NS("generatorCpuNs", "ns", Use.STORED),
  /** Cores that the measured processes were allowed to use, but did not. */
  SPARE_CORES("spareCores", "cores", Use.STORED),
  /** Cores that the measured processes were allowed to use, by a quota or else by the hardware. */
  CORES("cores", "cores", Use.STORED),
  /** How many of those were busy, also with the kernel's threads and with other processes. */
  BUSY_CORES("busyCores", "cores", Use.STORED),
  /** Share of the time that the log, or its leader, spent in syncs; of shards, their mean. */
  SYNC_SHARE("syncShare", "ratio", Use.STORED),
  /** The mean time of those syncs. */
  MEAN_SYNC_NS("meanSyncNs", "ns", Use.STORED),
  /** Share of the time in which the device had requests in flight, of any process. */
  DEVICE_BUSY_SHARE("deviceBusyShare", "ratio", Use.STORED),
  /** The disk's bandwidth, from how much longer a large synced write takes than a small one. */
  PROBED_BYTES_PER_SECOND("probedBytesPerSecond", "bytes/s", Use.STORED),
  /** The operations of the slowest shard, relative to its fair share of all operations. */
  SLOWEST_SHARD_SHARE("slowestShardShare", "ratio", Use.STORED),
  /** Minor and major page faults of the measuring JVM, those on mapped log files included. */
  PAGE_FAULTS("pageFaults", "faults", Use.STORED),
  /** Time for which the garbage collector paused the measuring JVM. */
  GC_NS("gcNs", "ns", Use.STORED),
  /** By how much its committed heap grew. It is 0 unless the log needs more than was planned. */
  HEAP_GROWTH_BYTES("heapGrowthBytes", "bytes", Use.STORED),
  /**
   * The time of the final write-back of a store that never syncs, divided by the time in which it
   * logs the writes for one snapshot. Above 1, the disk does not keep up.
   */
  WRITE_BACK_RATIO("writeBackRatio", "ratio", Use.STORED),
  /** 1 if replicas talked through Java's selector, because Netty could not load epoll. */
  WITHOUT_EPOLL("withoutEpoll", "flag", Use.STORED),
  /** Start of the measuring JVM, in milliseconds since 1970. It tells which values shared one. */
  JVM_STARTED_AT_MS("jvmStartedAtMs", "ms", Use.STORED),
  WARM_UP_NS("warmUpNs", "ns", Use.EXPORTED),
  /** Operations of this kind that the JVM had completed before. */
  WARM_UP_COMMITS("warmUpCommits", "commits", Use.STORED),
  /** 1 if the byte limit made the warm-up idle or end early. */
  WARM_UP_CUT_SHORT("warmUpCutShort", "flag", Use.STORED),
  /** Bytes that the JVM read from devices. */
  READ_BYTES_PER_SECOND("readBytesPerSecond", "bytes/s", Use.EXPORTED),

  // What the others are made of

  COMMITS("commits", "commits", Use.RAW),
  /** Operations without a commit: gets, and appends without waiting for the acknowledgement. */
  OPERATIONS("operations", "operations", Use.RAW),
  /** Start of the first operation, in milliseconds since 1970. */
  STARTED_AT_MS("startedAtMs", "ms", Use.RAW),
  /** Time from the start of the first operation to the end of the last. */
  ACTIVE_NS("activeNs", "ns", Use.RAW),
  /** Write calls, or stores into a mapping. */
  WRITES("writes", "writes", Use.RAW),
  SYNCS("syncs", "syncs", Use.RAW),
  /** The syncs of the log in the measuring JVM, without those of its followers. */
  TIMED_SYNCS("timedSyncs", "syncs", Use.RAW),
  /** Their time, and that of writes which wait for the device. */
  SYNC_NS("syncNs", "ns", Use.RAW),
  DEVICE_BUSY_NS("deviceBusyNs", "ns", Use.RAW),
  /** Bytes written, headers and padding included. */
  WRITTEN_BYTES("writtenBytes", "bytes", Use.RAW),
  READ_BYTES("readBytes", "bytes", Use.RAW),
  /** Bytes of heap allocated by all threads except the meter's own. */
  ALLOCATED_BYTES("allocatedBytes", "bytes", Use.RAW),
  /** Flushes that the kernel counted at the devices. */
  DEVICE_FLUSHES("deviceFlushes", "flushes", Use.RAW),
  DEVICE_FLUSHES_PER_COMMIT("deviceFlushesPerCommit", "flushes/op", Use.RAW),
  DEVICE_SYNCS("deviceSyncs", "requests", Use.RAW),
  REQUESTS("requests", "requests", Use.RAW),
  WIRE_BYTES("wireBytes", "bytes", Use.RAW),
  THROTTLED_NS("throttledNs", "ns", Use.RAW),
  /** Share of the requested CPU time that the hypervisor or a quota withheld. */
  LOST_CPU_PERCENT("lostCpuPercent", "percent", Use.RAW),
  /** JMH's primary score: operations per second, or the microseconds of a single shot. */
  SCORE("score", "score", Use.RAW),
  /** The factor that corrects JMH's score for the time in which the writers were idle. */
  SCORE_CORRECTION("scoreCorrection", "ratio", Use.RAW),

  /** How far two scores may differ that JMH's CSV rounds to this one. */
  ROUNDING_PERCENT("roundingPercent", "percent", Use.STORED),
  /** The score of a benchmark from JMH's own JSON, in the mode thrpt. */
  OPERATIONS_PER_SECOND("operationsPerSecond", "ops/s", Use.GATED),
  /** The score of a benchmark from JMH's own JSON, in the modes avgt, sample and ss. */
  OPERATION_NS("operationNs", "ns", Use.GATED);

  /** How far a metric goes. Each use includes those before it. */
  public enum Use {
    /** The measuring JVM reports it. */
    RAW,
    /** Observations hold it. */
    STORED,
    EXPORTED,
    /** Comparisons show it, and a profile can make it the metric that decides. */
    GATED
  }

  /**
   * How tables name a metric.
   *
   * @param above first line of the heading on a terminal, often empty
   * @param meaning its explanation in the legend
   * @param isBrief whether every table whose rows have a value shows it, also without {@code
   *     --verbose}
   */
  public record Heading(String above, String head, String meaning, boolean isBrief) {
    Heading(String above, String head, String meaning) {
      this(above, head, meaning, false);
    }

    Heading brief() {
      return new Heading(above, head, meaning, true);
    }
  }

  private final String label;
  private final String unit;
  private final Use use;

  @SuppressWarnings("ImmutableEnumChecker") // a record of strings
  private final Heading heading;

  Metric(String label, String unit, Use use) {
    this(label, unit, use, null);
  }

  Metric(String label, String unit, Use use, Heading heading) {
    this.label = label;
    this.unit = unit;
    this.use = use;
    this.heading = heading;
  }

  public static Optional<Metric> labelled(String label) {
    return Stream.of(values()).filter(metric -> metric.label.equals(label)).findFirst();
  }

  /** Returns the metrics that go at least this far. */
  public static List<Metric> all(Use use) {
    return Stream.of(values()).filter(metric -> metric.is(use)).toList();
  }

  /** Returns the gated metrics that a profile can choose. */
  public static List<Metric> ofLogs() {
    return all(Use.GATED).stream().filter(it -> !it.further()).toList();
  }

  public String label() {
    return label;
  }

  /** Returns the unit as JMH prints it. */
  public String unit() {
    return unit;
  }

  public boolean is(Use least) {
    return use.compareTo(least) >= 0;
  }

  /** Returns null if tables do not show it. */
  public Heading heading() {
    return heading;
  }

  public boolean higherIsBetter() {
    return unit.endsWith("/s") || this == EFFICIENCY;
  }

  /** Formats a value with its unit. */
  public String words(Number value) {
    return switch (unit) {
      case "ns", "ns/op" -> Quantities.time(value);
      case "bytes", "bytes/op" -> Quantities.size(Math.round(value.doubleValue()));
      default -> Quantities.metricValue(label, value);
    };
  }

  /** Returns this metric's value in an observation; empty if it was not measured. */
  public OptionalDouble of(Observation observation) {
    return of(observation.cost(), observation.latency(), observation.metrics());
  }

  /** Returns this metric's value among these; empty if it was not measured. */
  public OptionalDouble of(Cost cost, Latency latency, Map<String, Double> further) {
    Number value =
        switch (this) {
          case COMMITS_PER_SECOND -> cost.commitsPerSecond();
          case P50_NS -> latency.p50Ns();
          case P99_NS -> latency.p99Ns();
          case P999_NS -> latency.p999Ns();
          case MAX_NS -> latency.maxNs();
          case SYNCS_PER_COMMIT -> cost.syncsPerCommit();
          case WRITES_PER_COMMIT -> cost.writesPerCommit();
          case BYTES_PER_COMMIT -> cost.bytesPerCommit();
          case DEVICE_FLUSHES_PER_SYNC -> cost.deviceFlushesPerSync();
          case EFFICIENCY -> cost.efficiency();
          case ALLOCATED_BYTES_PER_COMMIT -> cost.allocatedBytesPerCommit();
          case DEVICE_BYTES_PER_COMMIT -> cost.deviceBytesPerCommit();
          case CPU_NS_PER_COMMIT -> cost.cpuNsPerCommit();
          default -> further.get(label);
        };
    return value == null ? OptionalDouble.empty() : OptionalDouble.of(value.doubleValue());
  }

  /**
   * Returns whether it is stored in {@link Observation#metrics}, for lack of a field of its own.
   */
  public boolean further() {
    return is(Use.STORED) && of(Cost.none(), Latency.none(), Map.of(label, 0.0)).isPresent();
  }
}

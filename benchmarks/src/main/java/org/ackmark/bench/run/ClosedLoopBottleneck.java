package org.ackmark.bench.run;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.LostCpu;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.WriteCaps;
import org.ackmark.bench.machine.limit.LogUse;
import org.ackmark.bench.machine.limit.MachineUse;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.Cost;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Limit;
import org.ackmark.results.Metric;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.PosixDisk;

/**
 * Identifies the bottleneck of a closed-loop benchmark, using only the benchmark's counters and
 * separate measurements of the disk's raw speed. It does not time individual I/O calls or watch for
 * process pauses, because doing so would slow down the fastest logs. Immutable.
 *
 * @param cpuQuota the cgroup's CPU quota, as a number of CPUs; null if there is no quota
 * @param remoteHosts whether any replica is reached over a network other than loopback
 */
record ClosedLoopBottleneck(
    int cpus, Double cpuQuota, WriteCaps caps, boolean copiesOnWrite, boolean remoteHosts) {
  static ClosedLoopBottleneck in(Path folder, Optional<Hosts> hosts) {
    MeasuredDirectory directory = MeasuredDirectory.of(folder);
    return new ClosedLoopBottleneck(
        Runtime.getRuntime().availableProcessors(),
        new LostCpu(KernelFiles.live()).quota().orElse(null),
        WriteCaps.of(directory, KernelFiles.live()),
        PosixDisk.copiesOnWrite(directory.fileSystem()),
        hosts.filter(Hosts::anyRemote).isPresent());
  }

  /**
   * Returns the bottleneck.
   *
   * @param syncNs probed time of a write and sync like the log's; null if commits wait for no sync
   *     or not only for this disk
   * @param smallSyncNs probed time of a small write and its sync; null if not known
   */
  Limit of(LogSpec log, Cost cost, TrialResult result, Double syncNs, Long smallSyncNs) {
    double syncs = perSecond(cost, cost.syncsPerCommit());
    double serialShare = syncNs == null ? 0 : syncs * syncNs / 1e9;
    // Syncs that overlap slow each other, so that each shard then waits for the disk all the time.
    double busyShare = serialShare >= 1 ? 1 : serialShare / log.shards();
    double logBytes = perSecond(cost, cost.bytesPerCommit());
    MachineUse machine =
        new MachineUse(
                result.readings().count(Metric.ACTIVE_NS),
                Map.of(),
                result.readings().count(Metric.THROTTLED_NS),
                result.readings().get(Metric.LOST_CPU_PERCENT),
                null,
                cpus,
                cpuQuota,
                null)
            .withCost(cost, caps, copiesOnWrite);
    boolean commitsWait = log.guarantee() == Guarantee.POWER_LOSS || log.replication().isPresent();
    boolean mapped = log.fileMethod().equals(Optional.of(FileMethod.MAPPED));
    boolean seenWhole = syncNs != null;
    LogUse use =
        new LogUse(
            syncs,
            logBytes,
            busyShare,
            null,
            null,
            smallSyncNs,
            commitsWait,
            mapped,
            seenWhole,
            log.shards());
    Limit seen = machine.limitOfRate(use);
    return log.replication()
        .filter(_ -> seen.cause() == Limit.Cause.UNKNOWN)
        .filter(on -> result.hosts().isEmpty() || on.link().emulated() || on.zoning().isPresent())
        .flatMap(
            on -> ReplicaBottleneck.of(on, result.readings().values(), smallSyncNs, remoteHosts))
        .orElse(seen);
  }

  private static double perSecond(Cost cost, Double perCommit) {
    return perCommit == null ? 0 : perCommit * cost.commitsPerSecond();
  }
}

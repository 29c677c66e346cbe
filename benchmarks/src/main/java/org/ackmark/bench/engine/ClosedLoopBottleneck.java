package org.ackmark.bench.engine;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.LostCpu;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.WriteCaps;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.limit.Bottleneck;
import org.ackmark.results.judge.limit.DeviceUse;
import org.ackmark.results.judge.limit.DiskUse;
import org.ackmark.results.judge.limit.LogUse;
import org.ackmark.results.judge.limit.MachineUse;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.PosixDisk;

/**
 * Takes the evidence for the {@link Bottleneck} rule from the counters of a closed loop. It does
 * not watch for process pauses, because doing so would slow down the fastest logs. Immutable.
 *
 * @param cpuQuota the cgroup's CPU quota, as a number of CPUs; null if there is no quota
 */
public record ClosedLoopBottleneck(
    int cpus, Double cpuQuota, WriteCaps caps, boolean copiesOnWrite) {

  static ClosedLoopBottleneck in(Path folder) {
    MeasuredDirectory directory = MeasuredDirectory.of(folder);
    return new ClosedLoopBottleneck(
        Runtime.getRuntime().availableProcessors(),
        new LostCpu(KernelFiles.live()).quota().orElse(null),
        WriteCaps.of(directory, KernelFiles.live()),
        PosixDisk.copiesOnWrite(directory.fileSystem()));
  }

  Limit of(LogSpec log, Observation window) {
    Cost cost = window.cost();
    MachineUse machine =
        new MachineUse(
            window.durationNs(),
            Map.of(),
            Math.round(Metric.THROTTLED_CORES.of(window).orElse(0) * window.durationNs()),
            window.conditions().lostCpuPercent(),
            cost.cpuNsPerCommit() == null ? null : perSecond(cost, cost.cpuNsPerCommit()) / 1e9,
            cpus,
            cpuQuota,
            device(cost));
    LogUse use =
        new LogUse(
            DiskUse.of(window),
            perSecond(cost, cost.syncsPerCommit()),
            perSecond(cost, cost.bytesPerCommit()),
            null,
            null,
            log.fileMethod().equals(Optional.of(FileMethod.MAPPED)),
            log.replication().isEmpty());
    return new Bottleneck(machine, use).ofClosedLoop(window);
  }

  /** Each sync and each flush is at least one write of the device. */
  private DeviceUse device(Cost cost) {
    if (cost.deviceBytesPerCommit() == null) {
      return null;
    }
    double syncs = perSecond(cost, cost.syncsPerCommit());
    Double flushes =
        cost.deviceFlushesPerSync() == null ? null : syncs * cost.deviceFlushesPerSync();
    return new DeviceUse(
        syncs + Objects.requireNonNullElse(flushes, 0.0),
        perSecond(cost, cost.deviceBytesPerCommit()),
        flushes,
        /* steady= */ false,
        caps.writesPerSecond(),
        caps.bytesPerSecond(),
        copiesOnWrite);
  }

  private static double perSecond(Cost cost, Double perCommit) {
    return perCommit == null ? 0 : perCommit * cost.commitsPerSecond();
  }
}

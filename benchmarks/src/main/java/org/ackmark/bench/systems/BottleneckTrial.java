package org.ackmark.bench.systems;

import java.io.IOException;
import java.util.List;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.limit.MachineWatch;
import org.ackmark.bench.machine.probe.Probe;
import org.ackmark.bench.machine.probe.ProbeMethod;
import org.ackmark.bench.machine.probe.ProbePlan;
import org.ackmark.bench.machine.probe.Setting;
import org.ackmark.results.judge.limit.Bottleneck;
import org.ackmark.results.judge.limit.DiskUse;
import org.ackmark.results.judge.limit.LogUse;
import org.ackmark.results.judge.limit.MachineUse;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.ProbePoint;

/**
 * Finds out what limits commit throughput, by writing one commit at a time while monitoring the
 * machine. This short test runs after the main measurement of {@code ackmark check}, so that
 * monitoring cannot slow that measurement. If the disk slowed down during the measurement, this
 * test examines the disk after that slowdown. Not thread-safe; single use.
 */
final class BottleneckTrial implements Probe.Progress {
  private static final long MAX_NS = 3_000_000_000L;
  private static final int ROUNDS = 6;
  private static final long FILE_BYTES = 16 << 20;

  private final MeasuredDirectory directory;
  private MachineWatch watch; // started after the first slice, when the files exist
  private MachineUse use; // set after the last slice, before the files are deleted

  BottleneckTrial(MeasuredDirectory directory) {
    this.directory = directory;
  }

  /** Returns the plan of the trial that follows a check of this length. */
  static ProbePlan plan(WritePattern pattern, long checkNs) {
    Setting alone = new Setting(pattern.method(), pattern.sizeBytes(), 1);
    long bytes = Math.max(FILE_BYTES, pattern.sizeBytes());
    return new ProbePlan(List.of(alone), ROUNDS, 1, bytes, bytes)
        .lasting(Math.min(MAX_NS, checkNs / 3));
  }

  /** Returns the bottleneck; null if this kind of write is not possible here. */
  Limit run(ProbePlan plan) throws IOException {
    ProbePoint point;
    try {
      point = new Probe(directory, plan).run(this).points().getFirst();
    } finally {
      if (watch != null) {
        watch.close();
      }
    }
    if (point.skipped() != null) {
      return null;
    }
    double syncs = point.opsPerSecond();
    DiskUse disk = new DiskUse(1, 1e9 / syncs, point.sizeBytes(), 1e9 / syncs, 0, 1);
    LogUse log =
        new LogUse(
            disk,
            syncs,
            syncs * point.sizeBytes(),
            point.latency().p50Ns(),
            point.latency().maxNs(),
            plan.settings().getFirst().method() == ProbeMethod.MMAP_MSYNC,
            true);
    return new Bottleneck(use, log).ofDisk();
  }

  @Override
  public void sliced(Setting setting, int done, int total) {
    if (done == 1) {
      watch = MachineWatch.start(directory, System::nanoTime);
    } else if (done == total) {
      use = watch.stop().use();
    }
  }
}

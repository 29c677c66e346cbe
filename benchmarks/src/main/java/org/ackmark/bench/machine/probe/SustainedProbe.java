package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.ProbeMethod.Layout;
import org.ackmark.results.store.latency.PackedHistogram;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;

/**
 * Runs the disk probe repeatedly for a given duration, with no limit on bytes written, and records
 * the results as a time series. Repeating the probe needs no additional disk space. The time series
 * has at most {@value #MAX_INTERVALS} entries of a few kB each. The caller is blocked while the
 * probe runs. The test files are deleted afterwards, even if the probe fails. Not thread-safe;
 * single use.
 */
final class SustainedProbe {
  /** One for each minute of a day. */
  static final int MAX_INTERVALS = 1_440;

  private static final long NS_PER_SECOND = 1_000_000_000;

  private final MeasuredDirectory directory;
  private final ProbePlan plan;
  private final long totalNs;
  private final long intervalNs;

  private final List<ProbeSeries.Interval> intervals = new ArrayList<>();
  private List<PointRun> runs; // of the current interval
  private long startNs;

  SustainedProbe(MeasuredDirectory directory, ProbePlan plan, long totalNs) {
    this.directory = directory;
    this.plan = plan;
    this.totalNs = totalNs;
    this.intervalNs =
        Math.max(plan.durationNs() / plan.rounds(), Math.ceilDiv(totalNs, MAX_INTERVALS));

    this.runs = newRuns();
  }

  ProbeSeries run(Probe.Progress progress) throws IOException {
    directory.requireWritable(plan.occupiedBytes());
    Disk disk = new PosixDisk(directory.path());
    startNs = System.nanoTime();
    while (!isOver()) {
      try (ProbeFiles files = new ProbeFiles(disk, plan)) {
        for (long round = 0; round < roundsPerFiles() && !isOver(); round++) {
          round(files, progress);
        }
      }
    }
    return new ProbeSeries(intervals);
  }

  /** Files that are not overwritten pile up, so they are deleted after the rounds of the plan. */
  private long roundsPerFiles() {
    boolean overwrites =
        plan.settings().stream().allMatch(setting -> setting.method().layout() == Layout.ZEROED);
    return overwrites ? Long.MAX_VALUE : plan.rounds();
  }

  private void round(ProbeFiles files, Probe.Progress progress) throws IOException {
    for (PointRun run : runs) {

      run.slice(files, plan.sliceNs(), plan.sliceBytes());
    }
    long nowNs = System.nanoTime() - startNs;
    if (nowNs >= Math.min(totalNs, (measuredNs() / intervalNs + 1) * intervalNs)
        || runs.stream().anyMatch(run -> run.slices().isEmpty())) {
      List<ProbeSeries.Sample> samples = runs.stream().map(SustainedProbe::sample).toList();
      intervals.add(new ProbeSeries.Interval(measuredNs(), nowNs, samples));
      runs = newRuns();
      progress.sliced(
          plan.settings().getLast(), seconds(Math.min(nowNs, totalNs)), seconds(totalNs));
    }
  }

  private long measuredNs() {
    return intervals.isEmpty() ? 0 : intervals.getLast().toNs();
  }

  private boolean isOver() {
    return !intervals.isEmpty()
        && (measuredNs() >= totalNs
            || intervals.getLast().samples().stream().anyMatch(s -> s.point().skipped() != null));
  }

  private List<PointRun> newRuns() {
    return plan.settings().stream().map(setting -> new PointRun(setting, directory)).toList();
  }

  private static ProbeSeries.Sample sample(PointRun run) {
    Slice writes = run.slices().stream().reduce(new Slice(0, 0), Slice::plus);
    return new ProbeSeries.Sample(run.point(), writes, new PackedHistogram(run.latencies()));
  }

  private static int seconds(long ns) {
    return Math.toIntExact(ns / NS_PER_SECOND);
  }
}

package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;

/**
 * Measures the raw write-and-sync latency of the disk that holds a directory. Methods block while
 * writing, and all but {@link #keepingFiles} delete their test files before they return or throw.
 */
public record Probe(MeasuredDirectory directory, ProbePlan plan) {
  /** Long enough to compile the code and to wake the device. */
  private static final long WARM_UP_NS = 20_000_000;

  public interface Progress {
    /** Called when {@code done} of {@code total} slices have ended, the last for this setting. */
    void sliced(Setting setting, int done, int total);

    static Progress none() {
      return (setting, done, total) -> {};
    }
  }

  /**
   * Measures all settings of the plan. Skips methods that are not possible here, with the reason.
   *
   * @throws org.ackmark.bench.machine.DirectoryException if the directory is not writable
   * @throws IOException if a write or a sync failed, so the device can't be trusted
   */
  public ProbeResult run(Progress progress) throws IOException {
    directory.requireWritable(plan.occupiedBytes());
    return run(new PosixDisk(directory.path()), progress);
  }

  /**
   * Repeats the rounds of the plan for a given time, however many bytes that takes, and keeps the
   * results of each interval apart. Ends early if a method is not possible here.
   *
   * @param progress receives the seconds that have passed, and their total
   * @throws IOException if a write or a sync failed, so the device can't be trusted
   */
  public ProbeSeries sustain(long totalNs, Progress progress) throws IOException {
    return new SustainedProbe(directory, plan, totalNs).run(progress);
  }

  /** A probe that can be run again and again on the same files. Not thread-safe. */
  public interface Repeatable {
    ProbeResult run() throws IOException;
  }

  /** Creates the files of a probe whose plan only overwrites. The caller must delete them. */
  public Repeatable keepingFiles() throws IOException {
    directory.requireWritable(plan.occupiedBytes());
    ProbeFiles files = new ProbeFiles(new PosixDisk(directory.path()), plan);
    return () -> run(files, Progress.none());
  }

  ProbeResult run(Disk disk, Progress progress) throws IOException {
    try (ProbeFiles files = new ProbeFiles(disk, plan)) {
      return run(files, progress);
    }
  }

  private ProbeResult run(ProbeFiles files, Progress progress) throws IOException {
    List<PointRun> runs = plan.settings().stream().map(s -> new PointRun(s, directory)).toList();
    warmUp(files);
    measure(files, runs, progress);
    return new ProbeResult(
        runs.stream().map(PointRun::point).toList(), ProbeResult.driftPercent(runs));
  }

  private void warmUp(ProbeFiles files) throws IOException {
    Set<ProbeMethod> seen = EnumSet.noneOf(ProbeMethod.class);
    for (Setting setting : plan.settings()) {
      if (seen.add(setting.method())) {
        long warmUpNs = Math.min(WARM_UP_NS, plan.sliceNs());
        new PointRun(setting, directory).slice(files, warmUpNs, plan.sliceBytes());
      }
    }
  }

  private void measure(ProbeFiles files, List<PointRun> runs, Progress progress)
      throws IOException {
    int done = 0;
    for (int round = 0; round < plan.rounds(); round++) {
      for (PointRun run : round % 2 == 0 ? runs : runs.reversed()) {
        run.slice(files, plan.sliceNs(), plan.sliceBytes());
        done++;
        progress.sliced(run.setting(), done, runs.size() * plan.rounds());
      }
    }
  }
}

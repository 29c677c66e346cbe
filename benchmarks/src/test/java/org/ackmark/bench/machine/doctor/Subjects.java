package org.ackmark.bench.machine.doctor;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.machine.AvailableMemory;
import org.ackmark.bench.machine.CannedTree;
import org.ackmark.bench.machine.DirectoryException;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.IdleWatch;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.SyncPath;
import org.ackmark.bench.machine.SyncWitness;
import org.ackmark.bench.machine.limit.Samples;

/** Inputs for the doctor's rules: recorded machines, and trials with given results. */
final class Subjects {
  static final DoctorOptions OPTIONS = new DoctorOptions(false, false, 1 << 30, 0);

  private static final SyncPath DISK =
      new SyncPath("vda", List.of(), List.of(), Optional.empty(), Optional.empty());

  /** A quiet disk that flushes. */
  static final DirectoryTrials GOOD = trials(120_000, 100, 1);

  private Subjects() {}

  static DirectoryTrials trials(long medianNs, int flushes, double busyPercent) {
    return trials(medianNs, flushes, busyPercent, 0, 0);
  }

  static DirectoryTrials trials(
      long medianNs, int flushes, double busyPercent, long stalls, long stalledNs) {
    return new DirectoryTrials(
        Optional.of(new IdleWatch(Optional.of(busyPercent), 42, Optional.of(0.1), 0)),
        Optional.of(
            new FlushTrial(medianNs, Optional.of(new SyncWitness(DISK, 100, flushes)), false)),
        Optional.of(
            Samples.stalled(
                1_000_000_000, stalls, stalledNs, stalledNs / Math.max(1, stalls), null)),
        Optional.empty(),
        false,
        Optional.empty());
  }

  static DirectoryTrials uncounted(boolean intercepted) {
    return new DirectoryTrials(
        GOOD.watch(),
        Optional.of(new FlushTrial(120_000, Optional.empty(), intercepted)),
        Optional.empty(),
        Optional.empty(),
        false,
        Optional.empty());
  }

  static ExaminedMachine of(String tree, String path, Path root, DirectoryTrials trials) {
    return of(CannedTree.load(tree, root), path, trials, OPTIONS);
  }

  static ExaminedMachine of(
      KernelFiles files, String path, DirectoryTrials trials, DoctorOptions options) {
    return new ExaminedMachine(
        EnvironmentReader.read(files, List.of(), Instant.EPOCH),
        MeasuredDirectory.of(Path.of(path), files),
        SyncPath.of(Path.of(path), files),
        Optional.empty(),
        List.of(),
        trials,
        options,
        AvailableMemory.bytes(files));
  }

  static ExaminedMachine unusable(ExaminedMachine subject, DirectoryException.Reason reason) {
    return new ExaminedMachine(
        subject.machine(),
        subject.directory(),
        subject.syncPath(),
        Optional.of(
            new DirectoryException(reason, "the reason", "choose another directory with --dir")),
        List.of("JMH, process 1"),
        subject.trials(),
        subject.options(),
        subject.availableBytes());
  }
}

package org.ackmark.bench.machine.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.bench.machine.AvailableMemory;
import org.ackmark.bench.machine.DirectoryException;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.IdleWatch;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.Mount;
import org.ackmark.bench.machine.SyncPath;
import org.ackmark.results.judge.verdict.DurableSyncs;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.environment.Environment;

/**
 * Checks whether a machine and a directory are suitable for benchmarking. The checks take a few
 * seconds.
 */
public final class Doctor {
  private static final Map<String, Function<ExaminedMachine, Symptom>> CHECKS =
      Map.ofEntries(
          Map.entry("D01", DirectoryChecks::usable),
          Map.entry("D02", FileSystemChecks::memory),
          Map.entry("D03", DirectoryChecks::room),
          Map.entry("D04", DirectoryChecks::free),
          Map.entry("D05", FileSystemChecks::overlay),
          Map.entry("D06", FileSystemChecks::remote),
          Map.entry("D07", DeviceChecks::loop),
          Map.entry("D08", FileSystemChecks::journal),
          Map.entry("D09", FileSystemChecks::dataJournal),
          Map.entry("D10", FileSystemChecks::barriers),
          Map.entry("D11", DeviceChecks::known),
          Map.entry("D12", DeviceChecks::flushCounter),
          Map.entry("D13", DeviceChecks::writeCache),
          Map.entry(DurableSyncs.REACH, DurabilityChecks::reaches),
          Map.entry("D15", SyncChecks::plausible),
          Map.entry("D16", SyncChecks::quiet),
          Map.entry("D17", FileSystemChecks::discard),
          Map.entry("D18", DeviceChecks::scheduler),
          Map.entry("D19", FileSystemChecks::direct),
          Map.entry("D22", DeviceChecks::throttled),
          Map.entry("D23", MachineChecks::processorLimit),
          Map.entry("D24", MachineChecks::governor),
          Map.entry("D25", MachineChecks::turbo),
          Map.entry("D26", MachineChecks::steal),
          Map.entry("D27", MachineChecks::virtual),
          Map.entry("D28", MachineChecks::battery),
          Map.entry("D29", MachineChecks::clock),
          Map.entry("D30", MachineChecks::assertions),
          Map.entry("D31", MachineChecks::slowing),
          Map.entry("D32", DirectoryChecks::alone),
          Map.entry("D33", NetworkChecks::up),
          Map.entry("D35", NetworkChecks::errors),
          Map.entry("D36", NetworkChecks::packets),
          Map.entry("D37", NetworkChecks::tcp),
          Map.entry("D38", FileSystemChecks::preparation),
          Map.entry("D39", MachineChecks::stalls),
          Map.entry(DurableSyncs.FOLLOWED, DurabilityChecks::followed),
          Map.entry("D41", DeviceChecks::array),
          Map.entry("D42", MachineChecks::memory));

  /**
   * These checks find out whether the directory is writable, is on a disk, and has enough space.
   */
  private static final Set<String> DECISIVE = Set.of("D01", "D02", "D03");

  private Doctor() {}

  /**
   * Runs all checks. Creates a few small files in a writable directory and deletes them. An
   * unusable directory leads to a refusal, not to an exception. If the directory does not exist
   * yet, its parent is examined.
   *
   * @param bytes space that the run needs in the directory
   * @param strict whether warnings also block the benchmark
   * @param allowBusy whether a busy disk only causes a warning
   */
  public static Diagnosis examine(Path path, long bytes, boolean strict, boolean allowBusy) {
    return examine(path, bytes, strict, allowBusy, Optional.empty());
  }

  /** Runs all checks, and goes on with a watch from {@link #beginWatch}. */
  public static Diagnosis examine(
      Path path, long bytes, boolean strict, boolean allowBusy, Optional<IdleWatch.Start> early) {
    return examine(
        path, new DoctorOptions(strict, allowBusy, bytes, IdleWatch.DEFAULT_WATCH_NS), early);
  }

  /** Begins to watch the disks of a directory, and returns at once. Writes nothing. */
  public static IdleWatch.Start beginWatch(Path path) {
    KernelFiles files = KernelFiles.live();
    return new IdleWatch.Start(MeasuredDirectory.of(orParent(path), files).disks(), files);
  }

  private static Path orParent(Path path) {
    return Files.exists(path) ? path : path.toAbsolutePath().getParent();
  }

  /**
   * Runs all checks as {@link #examine} does, but watches the machine for half as long, because the
   * hosts of a run take turns. The leader decides whether warnings block the benchmark.
   */
  public static Diagnosis examineFollower(Path path, long bytes, boolean allowBusy) {
    return examine(
        path, new DoctorOptions(false, allowBusy, bytes, IdleWatch.DEFAULT_WATCH_NS / 2));
  }

  static Diagnosis examine(Path path, DoctorOptions options) {
    return examine(path, options, Optional.empty());
  }

  private static Diagnosis examine(
      Path path, DoctorOptions options, Optional<IdleWatch.Start> early) {
    KernelFiles files = KernelFiles.live();
    Optional<DirectoryException> unusable = unusable(path, options.requiredBytes());
    Path there = orParent(path);
    MeasuredDirectory directory = MeasuredDirectory.of(there, files);
    boolean skipTrials =
        unusable.filter(DirectoryChecks::isDecisive).isPresent()
            || directory.mount().map(Mount::memory).orElse(false);
    DirectoryTrials trials =
        skipTrials
            ? DirectoryTrials.NONE
            : DirectoryTrials.run(directory, files, options.watchNs(), early);
    List<String> otherRuns = OtherRuns.find(path, files);
    Environment machine = EnvironmentReader.read(files, List.of(), Instant.now());
    return diagnose(
        new ExaminedMachine(
            machine,
            directory,
            SyncPath.of(there, files),
            unusable,
            otherRuns,
            trials,
            options,
            AvailableMemory.bytes(files)));
  }

  /**
   * Examines the directory as a run does before it begins, but does not wait to see whether the
   * disk is idle. Leaves no file.
   *
   * @throws IOException if the run could not use the directory
   */
  public static Diagnosis foresee(Path path, long bytes, boolean strict, boolean allowBusy)
      throws IOException {
    WorkDirectory.check(path, bytes);
    return examine(path, new DoctorOptions(strict, allowBusy, bytes, 0));
  }

  /** Runs the decisive checks first, and the others only if none of them refuses. */
  static Diagnosis diagnose(ExaminedMachine subject) {
    List<Finding> first = answers(subject, true);
    boolean refused = first.stream().anyMatch(f -> f.severity() == Finding.Severity.REFUSAL);
    List<Finding> rest = refused ? List.of() : answers(subject, false);
    return new Diagnosis(
        Stream.concat(first.stream(), rest.stream()).toList(), subject.options().strict());
  }

  private static List<Finding> answers(ExaminedMachine subject, boolean decisive) {
    return CHECKS.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .filter(check -> DECISIVE.contains(check.getKey()) == decisive)
        .map(check -> check.getValue().apply(subject).finding(check.getKey()))
        .toList();
  }

  private static Optional<DirectoryException> unusable(Path path, long bytes) {
    try {
      WorkDirectory.check(path, bytes);
      return Optional.empty();
    } catch (DirectoryException e) {
      return Optional.of(e);
    } catch (IOException e) {
      String why = path + " can't be read (" + e.getMessage() + ")";
      return Optional.of(
          new DirectoryException(
              DirectoryException.Reason.READ_ONLY, why, "choose another directory"));
    }
  }
}

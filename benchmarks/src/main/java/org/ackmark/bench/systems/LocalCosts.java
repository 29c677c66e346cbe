package org.ackmark.bench.systems;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.session.KnownLosses;
import org.ackmark.bench.systems.MeasuredVariant.Load;
import org.ackmark.results.ResultsException;
import org.ackmark.results.answer.CandidateLog;
import org.ackmark.results.compare.EnvironmentDifference;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.LossLabels;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.environment.Environment;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.verdict.Gap;
import org.ackmark.results.verdict.SyncDoubts;

/**
 * Looks up the saved performance and data loss results of Ackmark's log variants on this machine.
 * For each variant, it uses the latest run without outside interference. A run counts only if its
 * CPU, file system and disks match this machine.
 */
record LocalCosts(Path runs, Environment here) {
  /** Facts that may change by an update without affecting the disk. */
  private static final List<String> CHANGING = List.of("jdk.", "kernel.", "networkInterfaces");

  /**
   * Creates a search in the directory {@code runs} for runs on the disk below {@code directory}.
   */
  LocalCosts(Path runs, Path directory) {
    this(
        runs,
        EnvironmentReader.read(
            KernelFiles.live(), List.of(directory.toAbsolutePath()), Instant.now()));
  }

  /** Returns the measured variants by name. Blocks while it reads stored runs. */
  Map<String, MeasuredVariant> of(Collection<String> variants) {
    Map<String, MeasuredVariant> found = new TreeMap<>();
    for (Path run : newestFirst()) {
      if (found.keySet().containsAll(variants)) {
        break;
      }
      read(run).ifPresent(stored -> measured(stored).forEach(found::putIfAbsent));
    }
    found.keySet().retainAll(variants);
    return found;
  }

  /**
   * Returns the runs of this machine that have reliable results, the newest first. Reads them
   * lazily.
   */
  Stream<StoredRun> stored() {
    return newestFirst().stream()
        .flatMap(run -> read(run).stream())
        .filter(LocalCosts::claimsFigures);
  }

  private static boolean claimsFigures(StoredRun run) {
    return run.run().arms() == null && run.run().claimsFigures();
  }

  /** Returns the run directories. They are sorted by name, because names begin with the time. */
  private List<Path> newestFirst() {
    return RunDirectory.entries(
            runs, entry -> Files.exists(entry.resolve(RunDirectory.OBSERVATIONS)))
        .reversed();
  }

  /** Reads a run if it was made on this machine. Ignores unreadable runs. */
  private Optional<StoredRun> read(Path run) {
    try {
      return isHere(RunDirectory.open(run).environment())
          ? Optional.of(StoredRun.read(run))
          : Optional.empty();
    } catch (ResultsException e) {
      return Optional.empty();
    }
  }

  private boolean isHere(Environment there) {
    return EnvironmentDifference.between(there.with(Map.of()), here).stream()
        .filter(EnvironmentDifference::stable)
        .allMatch(difference -> CHANGING.stream().anyMatch(difference.fact()::startsWith));
  }

  private Map<String, MeasuredVariant> measured(StoredRun run) {
    List<CandidateLog> logs =
        CandidateLog.of(run.observations()).stream()
            .filter(each -> claimsFigures(run) && each.valid())
            .sorted(Comparator.comparingInt(each -> each.point().writers()))
            .toList();
    Map<String, List<Load>> loads = Groups.by(logs, each -> each.point().variant(), Load::of);
    Losses losses = loads.isEmpty() ? Losses.unknown() : KnownLosses.stored().read(run.path());
    Gap dropped = droppedSyncs(run);
    Map<String, MeasuredVariant> measured = new LinkedHashMap<>();
    loads.forEach((variant, each) -> {
      String lost = losses.of(variant).map(LocalCosts::lost).orElse(null);
      measured.put(variant, new MeasuredVariant(variant, run.run().id(), each, lost, dropped));
    });
    return measured;
  }

  private static String lost(CrashRow row) {
    return LossLabels.found(row) + (row.crashClass() == CrashClass.SIMULATED ? " (simulated)" : "");
  }

  private static Gap droppedSyncs(StoredRun run) {
    try {
      return SyncDoubts.of(RunDirectory.open(run.path())).dropped().orElse(null);
    } catch (ResultsException e) {
      return new Gap(e.getMessage(), "repeat the run");
    }
  }
}

package org.ackmark.bench.crash;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.ackmark.bench.crash.killed.KillLab;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashScope;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.power.PowerLab;
import org.ackmark.bench.crash.simulated.PowerCuts;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.session.KnownLosses;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.judge.crash.CrashClass;

/**
 * Crash-tests third-party logs within the run of another command, as {@code ackmark crash} would.
 */
public final class OwnLogTest {
  private OwnLogTest() {}

  /**
   * Tests the logs on the run's type of file system, and stores the result in the run. Blocks for
   * about a minute each.
   *
   * @return what this machine lacks for that test; empty if it ran
   */
  public static Optional<String> run(List<TestedLog> logs, CrashScope scope, Recording recording)
      throws IOException, InterruptedException {
    String fileSystem = recording.environment().targets().getFirst().fileSystem();
    Path folder = recording.folder("crashed").resolve("lab");
    Path failed = recording.results().file(PowerCuts.FAILED);
    Optional<FileSystemType> type = FileSystemType.named(fileSystem);
    boolean kills = scope.worst() == CrashClass.KILL;
    Optional<String> missing =
        type.isEmpty()
            ? Optional.of("the lab has no " + fileSystem)
            : LabRequirements.missing(List.of(type.get()));
    if (!kills && missing.isPresent()) {
      return missing;
    }
    LabWork.Maker<TestedLog> lab =
        (seed, budget) -> {
          if (kills) {
            return new KillLab(folder, fileSystem, new SplittableRandom(seed), budget, failed);
          }
          FileSystemLike spec = new FileSystemLike(type.get(), List.of(), "", List.of());
          PowerLab power = new PowerLab(seed, budget, RealFileSystems.large(spec), folder, failed);
          return (subjects, notes) -> power.run(List.copyOf(subjects), notes);
        };
    CrashNotes notes =
        new CrashNotes(recording.console()::progress, recording.console()::overwrite, scope);
    String title =
        logs.stream().map(TestedLog::label).collect(Collectors.joining(", ", "crash-testing ", ""));
    new LabWork<>(title, lab, logs, scope.worst(), fileSystem)
        .run(recording.run().seed(), CrashExtent.QUICK.budget(scope.worst(), logs.size()), notes);
    recording.throwIfStopped();
    KnownLosses.addOwn(
        recording.results(),
        notes.result(recording.run(), recording.environment().kernel(), Instant.now()));
    return Optional.empty();
  }
}

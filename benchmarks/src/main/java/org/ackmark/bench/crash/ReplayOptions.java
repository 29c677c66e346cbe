package org.ackmark.bench.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.command.ThirdPartyLogOptions;
import org.ackmark.bench.command.TypedOptions;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.SavedState;
import org.ackmark.bench.crash.power.Reproducer;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.results.model.Terms;
import org.ackmark.results.show.crash.FailureText;
import picocli.CommandLine.Option;

/**
 * The command-line options for examining the disk contents that a failed crash test has saved. The
 * user can either run recovery on them again or mount them.
 */
final class ReplayOptions {
  private static final int DEPTH = 3; // of a state within the directory of a run

  private static final String USED =
      "--replay --mount --before --dir --dry-run --log-path --exec --run --check --user --promise"
          + " --recover-within --prepare";

  @Option(
      names = "--replay",
      paramLabel = "STATE",
      description =
          "Rerun recovery on the disk contents (crash state) that a failed test saved. Give the"
              + " path of the state, or of a directory that contains exactly one state.")
  private Path replay;

  @Option(
      names = "--mount",
      description =
          "With --replay, mount the crash state for inspection instead of recovering it. Press"
              + " Enter to unmount.")
  private boolean mount;

  @Option(
      names = "--before",
      paramLabel = "EVENT",
      description =
          "When replaying the test of a program, cut the power just before the disk write or flush"
              + " that has this event number. All unflushed writes are lost.")
  private Integer event;

  boolean wanted(TypedOptions typed) {
    if (replay == null) {
      typed.refuse("needs --replay", "--mount", "--before");
    } else {
      typed.ignoreAllBut("--replay repeats one saved crash", USED.split(" "));
    }
    return replay != null;
  }

  /**
   * Repeats a recovery, or shows the files before it.
   *
   * @param program the driver to use instead of the stored one, if any
   */
  ExitCode run(Path directory, ThirdPartyLogOptions logs, ExecOptions program, Terminal terminal)
      throws IOException, InterruptedException {
    logs.load();
    Path state = state();
    try (WorkDirectory work = WorkDirectory.claim(directory)) {
      Path folder = work.folder("replay");
      if (SavedState.isAt(state)) {
        return repeated(state, program, folder, logs, terminal);
      }
      Reproducer stored = Reproducer.read(state);
      LabRequirements.missing(List.of(stored.note().type()))
          .ifPresent(why -> {
            throw new UsageException("--replay: " + why);
          });
      if (stored.isOfDriver()) {
        stored = chosen(stored, program);
      } else {
        requireNothingOfDrivers(program);
        logs.require(stored.note().subject().foreignLog());
      }
      if (mount) {
        stored.mount(folder.resolve("state"), files -> show(files, terminal));
        return ExitCode.OK;
      }
      if (stored.isOfDriver()) {
        requireCommands(stored.driver());
        // Otherwise a missing driver would look like a loss.
        stored = stored.by(stored.driver().tryOut(folder.resolve("tried")));
      }
      RecoveryFinding now = stored.again(folder.resolve("state"));
      ExitCode code = report(stored.note().found(), now, terminal);
      if (now.valid() && stored.isUndecided(folder.resolve("state"))) {
        terminal
            .out()
            .println(
                Terms.INCONCLUSIVE
                    + ": Ackmark was delayed in this recording. Repeat the crash test.");
        return ExitCode.INCONCLUSIVE;
      }
      if (stored.isOfDriver() && !now.valid() && now.fault() != RecoveryFinding.ContentFault.LATE) {
        stored
            .explained(folder.resolve("state"))
            .map(failure -> FailureText.causes(failure.diagnosis(), terminal.style()))
            .ifPresent(lines -> lines.forEach(terminal.out()::println));
      }
      if (!now.valid()) {
        FailureText.causes(stored.note().diagnosis(), terminal.style())
            .forEach(terminal.out()::println);
      }
      return code;
    }
  }

  /** Returns the state that was named, or the only one in the directory. */
  Path state() throws IOException {
    if (isState(replay)) {
      return replay;
    }
    List<Path> states = List.of();
    if (Files.isDirectory(replay)) {
      try (Stream<Path> all = Files.walk(replay, DEPTH)) {
        states = all.filter(ReplayOptions::isState).sorted().toList();
      }
    }
    if (states.isEmpty()) {
      throw new UsageException("--replay: " + replay + " contains no saved crash state");
    }
    if (states.size() > 1) {
      throw new UsageException(
          "--replay: %s contains %s crash states; specify one of them: %s"
              .formatted(
                  replay,
                  states.size(),
                  states.stream().map(Path::toString).collect(Collectors.joining(", "))));
    }
    return states.getFirst();
  }

  private static void requireCommands(Driver driver) {
    if (!driver.callable()) {
      throw new UsageException(
          "--replay: only the user who ran this test has its commands; specify "
              + (driver.commands() == null ? "--exec" : "--run, --check and any --prepare")
              + " again");
    }
  }

  private static boolean isState(Path path) {
    return SavedState.isAt(path) || Files.isRegularFile(path) && Reproducer.isAt(path);
  }

  private void requireNothingOfDrivers(ExecOptions program) {
    if (program.option().isPresent() || program.driver().isPresent() || event != null) {
      throw new UsageException(
          "--replay: %s was saved by the test of a log, not of a program; omit %s"
              .formatted(replay, program.option().orElse("--before")));
    }
  }

  private ExitCode repeated(
      Path state, ExecOptions program, Path folder, ThirdPartyLogOptions logs, Terminal terminal)
      throws IOException {
    requireNothingOfDrivers(program);
    if (mount) {
      throw new UsageException(
          "--mount is not needed for this crash state; its files are in " + state);
    }
    SavedState saved = SavedState.read(state);
    logs.require(saved.subject().foreignLog());
    return report(saved.found(), saved.again(state, folder), terminal);
  }

  private Reproducer chosen(Reproducer stored, ExecOptions program) {
    Reproducer same = stored.by(program.insteadOf(stored.driver()));
    try {
      return event == null ? same : same.at(event);
    } catch (IllegalArgumentException e) {
      throw new UsageException("--before: " + e.getMessage(), e);
    }
  }

  private static void show(Path files, Terminal terminal) throws IOException {
    terminal.out().println("The files are mounted at " + files + " until you press Enter.");
    for (int read = System.in.read(); read >= 0 && read != '\n'; ) {
      read = System.in.read();
    }
  }

  /**
   * Prints the stored finding and the new one. The stored one is omitted if another state of the
   * run was chosen.
   */
  private ExitCode report(String then, RecoveryFinding now, Terminal terminal) {
    String text =
        now.detail().isEmpty() ? "all records are present up to lsn=" + now.lsn() : now.detail();
    if (event == null) {
      terminal.out().println("then: " + then);
    }
    terminal.out().println("now:  " + text);
    return now.valid() ? ExitCode.OK : ExitCode.DATA_LOST;
  }
}

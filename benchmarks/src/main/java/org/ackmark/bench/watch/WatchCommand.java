package org.ackmark.bench.watch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.bench.command.Within;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.DiskIdentity;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.process.Interruption;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.bench.trace.NoTraceException;
import org.ackmark.bench.trace.ProgramTrace;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.judge.watch.WatchVerdict;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.Report;
import org.ackmark.results.show.watch.WatchText;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.text.Shell;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code ackmark watch}, which traces how a running program writes and syncs its files.
 */
@Command(
    name = "watch",
    description = {
      "Watch how a running program writes and syncs its files, and save the I/O pattern as a"
          + " workload file.",
      "Traces all threads and child processes. Never pauses or modifies the program, and never"
          + " reads the written data. Needs root."
    },
    modelTransformer = WatchCommand.OptionsFirst.class,
    exitCodeList = {
      "0:watched",
      "2:invalid option, process or directory, or no permission to trace",
      "3:inconclusive: some writes or syncs could not be followed to a disk",
      "5:tracing or the given command failed",
      "130:interrupted; partial results are saved"
    },
    footer = {
      "",
      "Example: ackmark watch --pid 4711",
      "         ackmark watch --time 10m -- sqlite3 test.db '.read load.sql'",
      "",
      "COMMAND keeps running after --time expires. Its output goes to standard error."
    })
public final class WatchCommand extends ResultCommand {
  @Parameters(paramLabel = "COMMAND", description = "After --: a program to start and watch.")
  private List<String> command = List.of();

  @Option(
      names = "--pid",
      description = "ID of the process to watch, such as a server's main process.")
  private Integer pid;

  @Option(
      names = "--time",
      defaultValue = "30s",
      description = "Watch for this long, or until the program exits (default: ${DEFAULT-VALUE}).")
  @Within(min = "100ms", max = "24h")
  private long time;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Store the results in this directory, which must be empty or new (default:"
              + " results/runs/<time>-watch in the checkout).")
  private Path out;

  private final Redactor redactor = Redactor.standard();
  private RunDirectory claimed; // null unless --out was given

  /** Passes all arguments after the program name to the program, even without {@code --}. */
  static final class OptionsFirst implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
      command.parser().stopAtPositional(true);
      return command;
    }
  }

  @Override
  protected ExitCode run() throws IOException, InterruptedException {
    if ((pid == null) == command.isEmpty()) {
      throw new UsageException(
          "specify exactly one program to watch: either --pid N or -- COMMAND");
    }
    try (Interruption interruption = Interruption.polled()) {
      return pid == null ? startAndWatch(interruption) : watchRunning(interruption);
    } catch (NoTraceException e) {
      throw new UsageException(e.getMessage(), e);
    }
  }

  private ExitCode watchRunning(Interruption interruption)
      throws IOException, InterruptedException {
    ProgramTrace.requirePossible();
    // The number may be that of one of its threads.
    long whole =
        KernelFiles.value(Path.of("/proc/" + pid + "/status"), "Tgid:")
            .orElseThrow(
                () -> new UsageException("--pid %s: there is no such process".formatted(pid)));
    String program = KernelFiles.live().proc(whole + "/comm").orElse("process " + whole);
    claimFolder();
    String what = "watching " + whole + ": %s of " + Quantities.duration(time);
    Watch watch =
        new Watch(
            program,
            Math.toIntExact(whole),
            time,
            interruption::requested,
            second -> terminal.overwrite(what.formatted(second + " s")));
    WatchResult result = watch.run(() -> {}, redactor);
    terminal.overwrite("");
    return show(result);
  }

  private ExitCode startAndWatch(Interruption interruption)
      throws IOException, InterruptedException {
    SuspendedCommand.requireProgram(command.getFirst());
    ProgramTrace.requirePossible();
    claimFolder();
    String program = NamePattern.fileName(command.getFirst());
    try (SuspendedCommand held = SuspendedCommand.start(command)) {
      // No progress is shown: the terminal is the command's.
      Watch watch = new Watch(program, held.pid(), time, interruption::requested, _ -> {});
      WatchResult result = watch.run(held::release, redactor);
      ExitCode code = show(result);
      OptionalInt exitCode = held.exitCode();
      if (exitCode.isEmpty() && code != ExitCode.INTERRUPTED) {
        terminal.note("%s is still running as process %s.".formatted(program, held.pid()));
      } else if (exitCode.orElse(0) != 0 && code != ExitCode.INTERRUPTED) {
        terminal.error("%s exited with code %s".formatted(program, exitCode.getAsInt()));
        return ExitCode.FAILED;
      }
      return code;
    }
  }

  /** Takes the directory of {@code --out} beforehand, because the program may write into it too. */
  private void claimFolder() {
    Checkout.requireRoomForResults(Optional.ofNullable(out));
    claimed = out == null ? null : RunDirectory.createAt(out, redactor);
  }

  /** Prints the result before it is stored, so that it is not lost if the disk is full. */
  private ExitCode show(WatchResult result) {
    print(
        json
            ? JsonText.pretty(result, redactor)
            : WatchText.document(result).render(terminal.style()));
    store(result);
    if (result.ending() == WatchResult.Ending.INTERRUPTED) {
      return ExitCode.INTERRUPTED;
    }
    // Data at risk is no failure, because the trace does not show what the program guarantees.
    return ExitCode.of(WatchVerdict.of(result), ExitCode.OK);
  }

  private void store(WatchResult result) {
    RunDirectory folder =
        claimed == null
            ? RunDirectory.create(Checkout.runs(), result.startedAt(), "watch", redactor)
            : claimed;
    folder.write(WatchResult.FILE, result);
    Report.write(List.of(folder.path()), folder.file(Report.FILE));
    notes().println();
    notes().println("Report: " + folder.file(Report.FILE));
    WatchedWorkload.of(result, DiskIdentity::of)
        .ifPresent(workload -> {
          Path file = folder.file(WatchedWorkload.FILE);
          DurableFile.replace(file, workload.text());
          notes()
              .println(
                  "To test a disk with this workload: ackmark check --workload "
                      + Shell.word(file));
        });
  }
}

package org.ackmark.bench.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.doctor.Doctor;
import org.ackmark.bench.replicas.HostSource;
import org.ackmark.bench.session.PrivateOptions;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.model.Reason;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.TypedCommand;
import org.ackmark.results.show.report.Printout;
import org.ackmark.results.show.report.Report;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Shell;
import org.ackmark.wal.spi.LogProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Base class of the commands that save the results of each run in a directory, and that can resume
 * an interrupted run.
 */
public abstract class RecordingCommand extends ResultCommand {
  /** These say how to show and to check, so a resumed run may gain them. */
  private static final Set<String> FREE_FLAGS =
      Set.of("--strict", "--allow-busy", "--json", "--verbose", "--dry-run", "--list");

  private static final String DISK = "disk-";

  @Mixin protected DirectoryOption directory;
  @Mixin protected ThirdPartyLogOptions logs;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Store the results in this directory, which must be empty or new (default:"
              + " results/runs/<time>-<name> in the checkout).")
  private Path out;

  @Option(
      names = "--resume",
      paramLabel = "RUN",
      description =
          "Resume an interrupted run with its original options. Only directories, --ssh and a"
              + " profile file must be specified again.")
  private Path resume;

  @Option(names = "--seed", description = "Seed for all random choices.")
  private Long seed;

  @Option(names = "--dry-run", description = "Only show what would run, and for how long.")
  protected boolean dryRun;

  private List<Path> allDirectories = List.of(); // of all runs, if this is one of several
  private List<String> words; // with the options that a file implies; null if there are none

  /** Planning leaves the disk alone, so its time can count towards the doctor's watch. */
  @Override
  final void begin() {
    if (!dryRun && directory.all().size() <= 1) {
      earlyWatch = Optional.of(Doctor.beginWatch(directory.path()));
    }
  }

  protected final boolean resumes() {
    return resume != null;
  }

  /**
   * Returns this command with more options than were typed. The run stores them too, so {@code
   * --resume} does not need the file that they come from.
   */
  protected final <C extends RecordingCommand> C with(Class<C> type, List<String> implied) {
    if (implied.isEmpty()) {
      return type.cast(this);
    }
    List<String> all = new ArrayList<>(terminal.words());
    all.addAll(all.indexOf(spec.name()) + 1, implied);
    return typedAs(type, all);
  }

  /** Returns a command for each of several directories, with the other options of this one. */
  protected final <C extends RecordingCommand> List<C> perDirectory(Class<C> type) {
    List<C> all = new ArrayList<>();
    for (Path each : directory.all()) {
      Path results = out == null || resumes() ? null : out.resolve(DISK + (all.size() + 1));
      C one = typedAs(type, withPlaces(terminal.words(), each, results));
      ((RecordingCommand) one).allDirectories = directory.all();
      all.add(one);
    }
    return all;
  }

  private static List<String> withPlaces(List<String> words, Path directory, Path results) {
    List<String> line =
        new ArrayList<>(new TypedCommand(words).without("--dir").without("--out").words());
    line.addAll(List.of("--dir", directory.toString()));
    if (results != null) {
      line.addAll(List.of("--out", results.toString()));
    }
    return line;
  }

  /** Makes a {@link #stopped} command start a new run, for a disk that it had not reached. */
  protected final void startOnDisk(int number) {
    List<String> stored = PrivateOptions.commandOf(resumedRun());
    out = new TypedCommand(stored).sets("--out") ? besideResumed(DISK + number) : null;
    words = withPlaces(stored, directory.path(), out);
    resume = null;
  }

  /** Returns the directory of another disk's run. */
  protected final Path besideResumed(String name) {
    return resume.toAbsolutePath().normalize().resolveSibling(name);
  }

  private <C extends RecordingCommand> C typedAs(Class<C> type, List<String> line) {
    RecordingCommand other = (RecordingCommand) parsed(line).commandSpec().userObject();
    other.words = line;
    return type.cast(other);
  }

  protected final Run resumedRun() {
    return RunDirectory.open(resume).run();
  }

  protected final OptionalLong seed() {
    return OptionValues.optional(seed);
  }

  protected final SessionOptions session(HostSource hosts, DoctorStrictness doctor) {

    return new SessionOptions(
        directory.path(),
        Optional.empty(),
        Optional.ofNullable(out),
        Optional.ofNullable(resume),
        hosts,
        doctor.strict,
        doctor.allowBusy,
        words == null ? terminal.words() : words,
        StoredOptions.privateIn(spec));
  }

  /**
   * Opens and closes each of the user's own logs in the directory to be measured.
   *
   * @throws UsageException if a log throws anything
   */
  protected final void requireOpening(Collection<LogProvider> own)
      throws IOException, InterruptedException {
    PluginValidator.requireOpening(own, directory.path());
  }

  /**
   * Returns the command that started the stopped run, as described by its own command line. Takes
   * from the current command only the values that the run did not store, such as the directory.
   * Other options may be repeated, but not changed.
   */
  protected final <C extends RecordingCommand> C stopped(Class<C> type) {
    Run run = resumedRun();
    ParseResult stored = parsed(run, PrivateOptions.commandOf(run));
    if (!type.isInstance(stored.commandSpec().userObject())) {
      throw new UsageException(
          "run %s was started by %s; resume it with that command"
              .formatted(run.id(), stored.commandSpec().qualifiedName()));
    }
    // This is checked before the doctor spends time on the disk.
    if (run.status() == RunStatus.COMPLETE && allDirectories.isEmpty()) {
      throw new UsageException("run " + run.id() + " is complete: there is nothing to resume");
    }
    List<String> repeated =
        new ResumeOptions(run, resume, stored).repeatedBy(spec.commandLine().getParseResult());
    C stopped = type.cast(parsed(run, repeated).commandSpec().userObject());
    stopped.goOn(run, this);
    return stopped;
  }

  private ParseResult parsed(List<String> line) {
    return commandLines
        .createFor(line)
        .parseArgs(line.toArray(String[]::new))
        .asCommandLineList()
        .getLast()
        .getParseResult();
  }

  private ParseResult parsed(Run run, List<String> line) {
    try {
      return parsed(line);
    } catch (ParameterException e) {
      throw new UsageException(
          "the command line stored in run %s can't be read: %s"
              .formatted(run.id(), ErrorPrinter.sentence(e)),
          e);
    }
  }

  final void goOn(Run run, RecordingCommand now) {
    if (directory.given() && !now.directory.given()) {
      throw new UsageException(
          "run " + run.id() + " was started with --dir; specify --dir again to resume it");
    }
    directory = now.directory;
    logs.usePlacesOf(now.logs);
    out = null;
    resume = now.resume;
    seed = run.seed();
    for (OptionSpec flag : now.spec.commandLine().getParseResult().matchedOptionsSet()) {
      String name = flag.longestName();
      if (FREE_FLAGS.contains(name)) {
        spec.findOption(name).setValue(flag.getValue());
      } else if (flag.arity().max() == 0 && !typed().has(name)) {
        now.typed().ignore("the run was started without it", name);
      }
    }
  }

  /**
   * Prints a run that has ended, says where it is and how to continue it, and writes its report.
   *
   * @return the ending's code, or an error code if that is OK and the report can't be written
   */
  protected final ExitCode end(EndedRun run, Ending ending) {
    if (json && ending.json() != null) {
      print(JsonText.pretty(ending.json()));
    } else {
      Document text = Printout.of(run.stored(), run.sections(), verbose).document();
      notes().print(text.apart(ending.advice()).render(terminal.style()));
    }
    ending.files().forEach(notes()::println);
    printWhere(run.path(), run.status(), ending.command());
    if (run.stored().isEmpty()) {
      notes().println("No report: there are no observations.");
      return ending.code();
    }
    return report(run.path(), ending.code());
  }

  /**
   * Prints where the results of a run are, and how to continue a stopped one.
   *
   * @param command the command's name and the arguments that must be given again; null if the run
   *     can't be resumed
   */
  protected final void printWhere(Path results, RunStatus status, String command) {
    String state =
        switch (status) {
          case COMPLETE -> "Results: ";
          case INTERRUPTED ->
              "Interrupted%s; results so far: "
                  .formatted(command == null ? ", and can't be resumed" : "");
          case FAILED -> "Some observations failed; results: ";
        };
    notes().println(state + results);
    if (status == RunStatus.INTERRUPTED && command != null) {
      printHowToContinue(results, command);
    }
  }

  protected final void printHowToContinue(Path results, String command) {
    Path second =
        spec.commandLine().getParseResult().matchedOptionValue(BackgroundOptions.DIRECTORY, null);
    StringBuilder line =
        new StringBuilder("ackmark " + command + " --resume " + Shell.word(results));
    (allDirectories.isEmpty() ? directory.all() : allDirectories)
        .forEach(each -> line.append(" --dir ").append(Shell.word(each)));
    line.append(second == null ? "" : " " + BackgroundOptions.DIRECTORY + " " + Shell.word(second));
    notes().println("To continue: " + line + logins() + logs.repeated());
  }

  /** Returns {@code --ssh} as it must be typed again, because a run does not store host names. */
  private String logins() {
    String logins = spec.commandLine().getParseResult().matchedOptionValue(HostOptions.SSH, null);
    if (logins == null) {
      return "";
    }
    boolean plain = logins.matches("[\\w@:,./-]+");
    return " --ssh " + (plain ? logins : Shell.quoted(logins));
  }

  /**
   * Writes the report at the end of a run. A failure here leaves the stored results as they are.
   *
   * @param code the exit code of the run
   * @return an error code for a successful run whose report can't be written, else {@code code}
   */
  protected final ExitCode report(Path results, ExitCode code) {
    Path file = results.resolve(Report.FILE);
    try {
      List<ResultsException> damage = Report.write(List.of(results), file);
      notes().println("Report: " + file);
      ExitCode ofFiles = terminal.damaged(damage);
      return code == ExitCode.OK ? ofFiles : code;
    } catch (RuntimeException e) {
      terminal.error("the report was not written: " + Reason.of(e));
      return code == ExitCode.OK ? ExitCode.USAGE : code;
    }
  }
}

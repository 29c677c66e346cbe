package org.ackmark.bench.crash;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.OptionValues;
import org.ackmark.bench.command.RecordingCommand;
import org.ackmark.bench.command.TunedOption;
import org.ackmark.bench.command.Within;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashScope;
import org.ackmark.bench.crash.lab.ReplayCommand;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.process.Interruption;
import org.ackmark.bench.replicas.HostSource;
import org.ackmark.bench.session.Experiment;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.Logs;
import org.ackmark.results.judge.crash.CrashAnswer;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.show.crash.LossTable;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.LogProvider;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code ackmark crash}, which crashes logs or programs and reports the acknowledged
 * writes that they lose.
 */
@Command(
    name = CrashCommand.NAME,
    description = {
      "Crash-test logs or programs, and show which acknowledged writes are lost.",
      "Kills processes and simulates power loss on in-memory disks. If run as root, also simulates"
          + " power loss on real file systems."
    },
    exitCodeList = {
      "0:passed",
      "3:inconclusive: evidence is missing, and the first sentence says which",
      "4:with --cost, the machine failed the checks of 'ackmark doctor'",
      "6:a guarantee was violated, or a check failed",
      "130:interrupted; partial results are saved"
    },
    footer = {
      "",
      "Example: ackmark crash",
      "         ackmark crash --variant group --variant async --class power --fs ext4",
      "         ackmark crash --exec './driver' --class power --fs ext4 --cost",
      "         ackmark crash --run 'date >f' --check 'test ! -e f -o -s f'",
      "         ackmark crash --replay results/runs/nightly/failed/kill-group-1",
      "         ackmark crash --replay results/runs/nightly/failed --mount"
    })
public final class CrashCommand extends RecordingCommand {
  static final String NAME = "crash";
  private static final long MINUTE_NS = 60_000_000_000L;

  private long lastPrintedNs = System.nanoTime(); // guarded by this

  @Mixin private TunedOption tuned;
  @Mixin private ExecOptions program;
  @Mixin private ReplayOptions replay;

  @Parameters(
      arity = "0..1",
      paramLabel = "EXTENT",
      description =
          "Length of the test: quick takes minutes, and night runs overnight (default: quick).")
  private CrashExtent extent;

  @Option(
      names = "--variant",
      split = ",",
      description =
          "Test only this log variant; repeatable (default: all variants that write to disk).")
  private List<String> variants = new ArrayList<>();

  @Option(
      names = "--class",
      split = ",",
      paramLabel = "CLASS",
      description =
          "Kind of crash: kill (process crash), kernel (kernel crash), power (power loss) or"
              + " simulated (crash on an in-memory disk); or a disk fault: full, eio or stall. By"
              + " default, all crashes that this machine supports are tested. Repeatable.")
  private List<CrashClass> classes = new ArrayList<>();

  @Option(
      names = "--fs",
      split = ",",
      description =
          "File system for kernel crash, power loss and disk fault tests: ext4, xfs, btrfs;"
              + " repeatable (default: all available).")
  private List<String> fileSystems = new ArrayList<>();

  @Option(
      names = "--like",
      paramLabel = "DIR",
      description =
          "For kernel crash and power loss tests, format the test disk to match this directory's"
              + " file system as closely as possible.")
  private Path like;

  @Option(
      names = "--size",
      description =
          "Disk size for kernel crash and power loss tests, such as 1GiB (default: 8GiB with a"
              + " third-party log, else the minimum for each file system).")
  @Within(min = "64MiB", max = "16GiB")
  private Long size;

  @Option(
      names = "--states",
      description =
          "Minimum number of crashes to test for each log and each kind of crash. The test then has"
              + " no time limit. A pass needs 30, and a program always gets that many.")
  private Long states;

  @Option(
      names = "--time",
      description =
          "Approximate test duration, such as 1h, as an alternative to --states. When the time is"
              + " up, the test stops and saves its results.")
  @Within(min = "1ns", max = "8760h")
  private Long time;

  @Mixin private KnownFlawsOption flaws;

  @Option(
      names = "--fail-fast",
      description = "End the test of a log at its first loss that is no known flaw.")
  private boolean failFast;

  @Override
  protected ExitCode run() throws IOException, InterruptedException {
    boolean replays = replay.wanted(typed());
    if (replays && dryRun) {
      notes().println("Would replay " + replay.state());
      WorkDirectory.check(directory.path(), 0);
      return ExitCode.OK;
    }
    if (replays) {
      return replay.run(directory.path(), logs, program, terminal);
    }
    CrashCommand started = resumes() ? stopped(CrashCommand.class) : this;
    CrashOptions options = started.plan();
    tuned
        .replication()
        .ifPresent(on ->
            terminal.note(
                "the --tuned file specifies %s replicas, but only a single replica's log is crash-tested"
                    .formatted(on.quorum().n())));
    CrashScope scope =
        new CrashScope(
            Labs.worst(options), started.failFast, started.flaws.read(typed(), ownLogs(options)));
    CrashNotes notes = new CrashNotes(this::begin, this::progress, scope);
    notes.completeCommands(new ReplayCommand(logs.places(), started.tuned.file(), options.like()));
    if (dryRun) {
      Experiment session = CrashSession.planned(options, notes);
      CrashPlan plan = CrashPlan.of(options);
      print(json ? JsonText.pretty(plan) : plan.text(terminal.style()));
      return dryRunVerdict(options.session(), session);
    }
    requireOpening(ownLogs(options));
    try (Interruption interruption = new Interruption()) {
      return CrashSession.run(options, notes, terminal.console(), interruption)
          .map(ended -> show(ended, options))
          .orElse(ExitCode.REFUSED);
    }
  }

  private ExitCode show(CrashSession.Ended ended, CrashOptions options) {
    CrashResult result = ended.result();
    terminal.overwrite("");
    SessionOptions session = options.session();
    print(
        json
            ? JsonText.pretty(
                result, session.privateOptions().hiddenBy(Redactor.ofMessages(), session.command()))
            : LossTable.document(result, verbose).render(terminal.style()));
    printWhere(ended.results(), ended.status(), NAME);
    ExitCode code = code(options.answer(result, ended.status()));
    boolean worthAReport =
        !result.costs().isEmpty() || code == ExitCode.DATA_LOST || !result.failures().isEmpty();
    return worthAReport ? report(ended.results(), code) : code;
  }

  private void begin(String doing) {
    terminal.overwrite("");
    terminal.err().println(doing);
  }

  /**
   * Shows the progress. Without a terminal it prints one line a minute, to keep long runs short.
   */
  private synchronized void progress(String soFar) {
    terminal.overwrite(soFar);
    if (!terminal.interactive() && System.nanoTime() - lastPrintedNs >= MINUTE_NS) {
      lastPrintedNs = System.nanoTime();
      terminal.err().println("  " + soFar);
    }
  }

  static ExitCode code(CrashAnswer answer) {
    Verdict verdict = answer.verdict();
    if (!answer.complete() && !(verdict instanceof Verdict.Failed)) {
      return ExitCode.INTERRUPTED;
    }
    return ExitCode.of(verdict, ExitCode.DATA_LOST);
  }

  /** Returns the options, after naming those that have no effect. */
  private CrashOptions plan() {
    CrashOptions options = options();
    if (Labs.onRealFileSystems(options).isEmpty()) {
      typed()
          .ignore(
              typed().quoted("--class") + " formats no test disk",
              "--fs",
              "--like",
              "--size",
              "--operations");
    } else if (typed().first("--fs", "--like", "--size").isPresent() && classes.isEmpty()) {
      RealFileSystems.missing(options)
          .ifPresent(why -> typed().ignore(why, "--fs", "--like", "--size"));
    }
    if (like != null) {
      typed().ignore("--like chooses the file system", "--fs");
    }
    typed()
        .first("--states", "--time")
        .ifPresent(it -> typed().ignore(it + " sets the length of the test", "EXTENT"));
    if (options.driver().isPresent() || Labs.onRealFileSystems(options).isEmpty()) {
      typed().ignore("it applies to logs on real file systems", "--fail-fast");
    }
    logs.ignoreUnlessAmong(ownLogs(options), typed(), "a program is tested, not a log");
    return options;
  }

  private static List<LogProvider> ownLogs(CrashOptions options) {
    return options.subjects().stream()
        .filter(each -> !each.isOurs())
        .flatMap(each -> Logs.foreign(each.foreignLog()).stream())
        .toList();
  }

  private CrashOptions options() {
    if (states != null && time != null) {
      throw new UsageException("--states and --time are mutually exclusive");
    }
    Optional<Driver> driver = program.driver();
    return new CrashOptions(
        session(HostSource.listed(Optional.empty()), program.doctor()),
        driver.isPresent() ? none() : subjects(),
        driver,
        driver.flatMap(program::cost),
        Set.copyOf(classes),
        fileSystems,
        Optional.ofNullable(like),
        Optional.ofNullable(size),
        extent == null ? CrashExtent.QUICK : extent,
        Optional.ofNullable(states).map(count -> OptionValues.positive("--states", count)),
        Optional.ofNullable(time),
        seed().orElseGet(() -> ThreadLocalRandom.current().nextLong(1L << 53)));
  }

  private List<TestedLog> none() {
    if (!variants.isEmpty() || tuned.setting().isPresent() || !logs.named(List.of()).isEmpty()) {
      throw new UsageException(
          program.option().orElse("--exec")
              + " tests a program and cannot be combined with options that select logs");
    }
    return List.of();
  }

  private List<TestedLog> subjects() {
    List<String> own = logs.named(List.of());
    List<String> named = tuned.variants(variants);
    List<TestedLog> all =
        Stream.concat(
                Arrays.stream(Variant.values()).filter(v -> v.fileMethod() != null).map(this::log),
                logs.added().stream().map(TestedLog::foreign))
            .toList();
    return named.isEmpty() && own.isEmpty()
        ? all
        : Stream.concat(
                named.stream()
                    .map(name -> OptionValues.oneOf("--variant", name, all, TestedLog::label)),
                own.stream().map(TestedLog::foreign))
            .distinct()
            .toList();
  }

  private TestedLog log(Variant variant) {
    return TestedLog.of(
        tuned.setting().filter(s -> s.variant() == variant).orElse(WalOptions.of(variant)));
  }
}

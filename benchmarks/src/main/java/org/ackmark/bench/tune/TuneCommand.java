package org.ackmark.bench.tune;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.command.CrashesOption;
import org.ackmark.bench.command.DoctorStrictness;
import org.ackmark.bench.command.EndedRun;
import org.ackmark.bench.command.Ending;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.OpenLoadOptions;
import org.ackmark.bench.command.OptionValues;
import org.ackmark.bench.command.RecordingCommand;
import org.ackmark.bench.command.Within;
import org.ackmark.bench.command.WorkloadOption;
import org.ackmark.bench.crash.KnownFlawsOption;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.objective.CrashKind;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.IdleChanges;
import org.ackmark.bench.profile.KnobValues;
import org.ackmark.bench.profile.LoadSubjects;
import org.ackmark.bench.profile.TunedFile;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.Logs;
import org.ackmark.results.judge.answer.BackgroundComparison;
import org.ackmark.results.judge.answer.SizeLatencies;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Slo;
import org.ackmark.results.text.Document;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.LogProvider;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code ackmark tune} command, which finds a log configuration that meets a latency,
 * throughput and durability objective.
 */
@Command(
    name = TuneCommand.NAME,
    description = {
      "Find log settings that meet a performance objective on this disk.",
      "",
      "Considers only settings within your data loss limit. Short tests compare",
      "log variants and their parameters: delay, siblings, groups in flight, interval,",
      "lag and preallocation. The best settings are then tested again."
    },
    exitCodeList = {
      "0:a setting meets the objective",
      "1:no setting meets the objective",
      "3:inconclusive; the best setting is in unverified.yaml",
      "4:the environment checks failed (see ackmark doctor)",
      "5:the load tests or the command failed",
      "6:a log lost more than its guarantee allows",
      "130:interrupted; continue with --resume"
    },
    footer = {
      "",
      "Example: ackmark tune --slo 'p99<2ms' --rate 20k/s --lose nothing",
      "         ackmark tune --slo 'p99<500us' --lose 10ms",
      "         ackmark tune --slo 'p99<5ms' --rate 5k/s --quorum 3 --failures one",
      "         ackmark tune --slo 'p99<5ms' --rate 2k/s --zones three-zones",
      "         ackmark tune --rate 5k/s --current 'variant=async async.maxLag=50ms'"
    })
public final class TuneCommand extends RecordingCommand {
  static final String NAME = "tune";

  @Mixin private DoctorStrictness doctor;
  @Mixin private WorkloadOption workload;
  @Mixin private OpenLoadOptions traffic;
  @Mixin private CrashesOption crashes;
  @Mixin private KnownFlawsOption flaws;

  @Option(
      names = "--slo",
      paramLabel = "BOUNDS",
      description = "Response time limits for p50, p90, p95, p99, p99.9 or max, such as 'p99<2ms'.")
  private Slo slo;

  @Option(
      names = "--variant",
      split = ",",
      description = "Try only this variant; repeatable (default: all that can meet the objective).")
  private List<String> variants = new ArrayList<>();

  @Option(
      names = "--rate",
      description =
          "Commit rate to sustain, such as 20k/s (default: the highest rate that meets --slo).")
  @Within(min = "1/s", max = "100M/s")
  private Long rate;

  @Option(
      names = "--lose",
      paramLabel = "AMOUNT",
      defaultValue = "nothing",
      description =
          "Maximum loss of acknowledged writes in a crash: nothing, a time such as 10ms, or a size"
              + " such as 1MiB (default: ${DEFAULT-VALUE}).")
  private LossBound lose;

  @Option(
      names = "--survive",
      paramLabel = "CRASH",
      defaultValue = "power",
      description =
          "The worst crash to protect against: process, kernel or power (default:"
              + " ${DEFAULT-VALUE}).")
  private CrashKind survive;

  @Option(
      names = "--time",
      defaultValue = "5m",
      description =
          "Time limit for the whole command, which ends early if the result is clear (default:"
              + " ${DEFAULT-VALUE}).")
  @Within(min = "1s", max = "24h")
  private long budget;

  @Option(
      names = "--current",
      paramLabel = "SETTING",
      description =
          "Also try your current setting, such as 'variant=async async.maxLag=50ms', with the names"
              + " of -p or of tuned.yaml.")
  private String current;

  @Option(
      names = "--recover-within",
      description =
          "Maximum crash recovery time, such as 30s. Excludes settings that take longer to recover,"
              + " and reports how often to take a snapshot.")
  @Within(min = "1ms", max = "24h")
  private Long recoverWithin;

  @Option(
      names = "-p",
      paramLabel = "KEY=VALUE",
      description =
          "Fix a setting of the log instead of searching it, such as group.maxDelay=200us;"
              + " repeatable.")
  private List<String> overrides = new ArrayList<>();

  @Mixin private QuorumOptions replicas;

  private record Json(
      RunStatus status,
      String results,
      String tunedFile,
      String unverifiedFile,
      TuneResult answer,
      List<SizeLatencies.Row> sizes,
      List<BackgroundComparison> background) {}

  @Override
  protected ExitCode run() throws IOException, InterruptedException {
    TunePlan plan = asked().plan();

    TuneSession search = new TuneSession(plan);
    if (dryRun) {
      print(json ? plan.json() : plan.text());
      return dryRunVerdict(plan.session(), search);
    }
    requireOpening(plan.foreign());
    return record(
        plan.session(),
        search,
        recorded -> ended(plan.requirement().replicas(), recorded.results().path()));
  }

  private TuneCommand asked() {
    return resumes()
        ? stopped(TuneCommand.class)
        : with(TuneCommand.class, workload.implied(notes(), terminal.style()));
  }

  private TunePlan plan() {
    List<Change> fixed = Change.parse(overrides);
    fixed.forEach(LoadSubjects::requireKnob);
    Requirement requirement = requirement();

    List<LogProvider> own = ownLogs(requirement.replicas().isPresent());
    TunePlan plan =
        new TunePlan(
            session(replicas.source(), doctor).withSecondDirectory(traffic.secondDirectory()),
            requirement,
            budget,
            traffic.workload(),
            Optional.ofNullable(current)
                .map(text -> OptionValues.read("--current", text, this::setting)),
            own,
            ChosenVariants.named(variants, own),
            seed().orElseGet(SessionOptions::newSeed),
            crashes.results(),
            flaws.read(typed(), own),
            fixed,
            traffic.shardings(Optional.empty(), fixed));
    plan.requirePossible();
    new IdleChanges(
            fixed,
            plan.candidates().tried().stream().map(Candidate::log).toList(),
            List.of(Benchmark.COMMIT))
        .reasons()
        .forEach(typed()::noEffect);
    for (RuledOut out : plan.candidates().ruledOut()) {
      Candidate asked = out.candidate();
      if (asked.isForeign() || asked.inUse() || !variants.isEmpty()) {
        terminal.note(asked.title() + " is not tried: " + out.reason());
      }
    }

    return plan;
  }

  private List<LogProvider> ownLogs(boolean replicated) {
    List<LogProvider> named = logs.ofOpenLoad(variants, replicated, typed());
    if (replicated && !named.isEmpty()) {
      throw new UsageException(
          "--log does not support replication; remove "
              + typed()
                  .first("--quorum", "--ssh", "--processes", "--namespaces")
                  .orElse("the zones"));
    }
    List<String> main = logs.added();
    return named.stream()
        .flatMap(log ->
            main.contains(log.name())
                ? Logs.inAllSettings(Stream.of(log)).stream()
                : Stream.of(log))
        .filter(log -> !traffic.store || log.store().isPresent())
        .map(LogProvider::name)
        .distinct()
        .map(name -> Logs.foreign(name).orElseThrow())
        .toList();
  }

  private Requirement requirement() {
    return new Requirement(
        Optional.ofNullable(slo),
        OptionValues.optional(rate),
        lose,
        survive,
        replicas.terms(typed()),
        OptionValues.optional(recoverWithin));
  }

  private WalOptions setting(String text) {
    Map<String, String> settings = new LinkedHashMap<>();
    for (String word : text.strip().split("[\\s,]+")) {
      int equals = word.indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException(
            "has '" + word + "', which is not a name=value pair such as variant=async");
      }
      settings.put(word.substring(0, equals), word.substring(equals + 1));
    }
    List<Change> dotted =
        Change.parse(
            settings.entrySet().stream()
                .filter(it -> it.getKey().contains("."))
                .map(Object::toString)
                .toList());
    dotted.forEach(LoadSubjects::requireKnob);
    settings.keySet().removeIf(key -> key.contains("."));
    try {
      return KnobValues.exactly(dotted, WalOptions.of(settings));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("is invalid: " + e.getMessage(), e);
    }
  }

  private ExitCode ended(Optional<ReplicaTerms> terms, Path results) {
    EndedRun run = EndedRun.read(results, terminal.words());
    Optional<TuneResult> found = run.stored().tuned();
    Optional<Path> tunedFile = found.flatMap(_ -> TunedFile.in(results));
    Optional<Path> unverified = found.flatMap(_ -> TunedFile.unverifiedIn(results));
    List<BackgroundComparison> beside = run.sections().background();
    Json tree =
        new Json(
            run.status(),
            results.toString(),
            tunedFile.map(Path::toString).orElse(null),
            unverified.map(Path::toString).orElse(null),
            found.orElse(null),
            found.map(TuneResult::sizes).map(SizeLatencies::rows).orElse(null),
            beside.isEmpty() ? null : beside);
    Document usage = new Document();
    List<String> files = new ArrayList<>();
    tunedFile.ifPresent(file -> {
      usage.add(
          UsageText.of(run.stored().run(), found.orElseThrow(), file, terminal.words(), terms));
      files.add("Setting: " + file);
    });
    unverified.ifPresent(file -> files.add("Best setting, unverified: " + file));
    CountedSyncs.violations(run.observations())
        .forEach((log, why) -> terminal.error(log + " is BROKEN: " + why));
    ExitCode code =
        run.status() == RunStatus.COMPLETE ? code(found.orElseThrow()) : ExitCode.of(run.status());
    return end(run, new Ending(run.unlessBroken(code), tree, NAME, usage, files));
  }

  private static ExitCode code(TuneResult result) {
    return result.outcome() == Outcome.NOT_MET && result.best().promiseBroken()
        ? ExitCode.DATA_LOST
        : ExitCode.of(result.outcome());
  }
}

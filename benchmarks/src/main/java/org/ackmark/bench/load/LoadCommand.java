package org.ackmark.bench.load;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.command.DoctorStrictness;
import org.ackmark.bench.command.EndedRun;
import org.ackmark.bench.command.Ending;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.OpenLoadOptions;
import org.ackmark.bench.command.RecordingCommand;
import org.ackmark.bench.command.ReplicationOptions;
import org.ackmark.bench.command.TunedOption;
import org.ackmark.bench.command.Within;
import org.ackmark.bench.command.WorkloadOption;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.open.Arrival;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.IdleChanges;
import org.ackmark.bench.profile.LoadSubjects;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.results.judge.answer.LoadAnswer;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Slo;
import org.ackmark.wal.spi.LogProvider;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = LoadCommand.NAME,
    description = {
      "Measure response times at fixed rates.",
      "Each write is timed from its scheduled send time, even if it was sent later.",
      "Without --rate, measures all logs at common rates, up to the highest that each sustains."
          + " With --slo, finds the highest rate that meets a latency objective.",
      "At given rates, several logs, settings, quorums or record sizes are interleaved in four"
          + " blocks.",
      "A setting from --tuned is measured in four blocks too.",
      "The log runs on this machine. For a replicated log, this machine runs the leader."
    },
    modelTransformer = ReplicationOptions.OnlySteadyLogs.class,
    exitCodeList = {
      "0:measured; with --slo, a rate meets the objective",
      "1:no rate meets the objective",
      "3:inconclusive: too few samples, dropped syncs, or too much noise",
      "4:the environment checks failed (see ackmark doctor)",
      "5:a measurement or the command failed, or a given --rate was missed",
      "6:a log acknowledged commits without the syncs that its guarantee needs",
      "130:interrupted; the results so far are saved"
    },
    footer = {
      "",
      "Example: ackmark load --dir /mnt/disk/ackmark-data --variant sync,group",
      "         ackmark load --rate 20k/s --rate 40k/s --time 30s",
      "         ackmark load --rate 5k/s --variant group,sync --record-bytes 128B,4KiB",
      "         ackmark load --slo 'p99<2ms,max<50ms'",
      "         ackmark load --rate 5k/s --background checkpoint",
      "         ackmark load --quorum 3/2/2 --processes 3 --rate 5k/s"
    })
public final class LoadCommand extends RecordingCommand {
  static final String NAME = "load";

  @Mixin private DoctorStrictness doctor;
  @Mixin private TunedOption tuned;
  @Mixin private ReplicationOptions replication;
  @Mixin private WorkloadOption workload;
  @Mixin private OpenLoadOptions traffic;

  @Option(
      names = "--variant",
      split = ",",
      description = "Measure this variant; repeatable (default: group).")
  private List<String> variants = new ArrayList<>();

  @Option(
      names = "-p",
      paramLabel = "KEY=VALUE",
      description = "Change a setting of the log, such as group.maxDelay=200us; repeatable.")
  private List<String> overrides = new ArrayList<>();

  @Option(
      names = "--rate",
      split = "(?<=/s),",
      splitSynopsisLabel = ",",
      description =
          "Measure at this rate, such as 20k/s; repeatable (default: several rates up to maximum"
              + " throughput).")
  @Within(min = "1/s", max = "100M/s")
  private List<Long> rates = new ArrayList<>();

  @Option(
      names = "--slo",
      paramLabel = "BOUNDS",
      description =
          "Find the highest rate that meets these latency limits, which can apply to p50, p90, p95,"
              + " p99, p99.9 or max.")
  private Slo slo;

  @Option(
      names = "--arrival",
      paramLabel = "KIND",
      defaultValue = "poisson",
      description =
          "Distribution of record arrivals: poisson (random) or constant (default:"
              + " ${DEFAULT-VALUE}).")
  private Arrival arrival;

  @Option(
      names = "--time",
      defaultValue = "5s",
      description =
          "Measure each rate for this long, in each block (default: 5s, or 500ms without --rate;"
              + " longer if a p99 needs it).")
  @Within(min = "100ms", max = "24h")
  private long duration;

  @Option(
      names = "--warm-up",
      description =
          "Run each rate for this long before measuring (default: until the JIT compiler is idle).")
  @Within(min = "0ns", max = "24h")
  private Long warmUp;

  @Override
  protected ExitCode run() throws IOException, InterruptedException {
    LoadPlan plan = asked().plan();
    LoadSession load = new LoadSession(plan);
    if (dryRun) {
      print(json ? LoadJson.dryRun(plan) : PlanText.dryRun(plan));
      return dryRunVerdict(plan.session(), load);
    }
    requireOpening(plan.subjects().stream().flatMap(each -> each.provider().stream()).toList());
    return record(
        plan.session(), load, recorded -> ended(load.outcome(), recorded.results().path()));
  }

  private LoadCommand asked() {
    return resumes()
        ? stopped(LoadCommand.class)
        : with(LoadCommand.class, workload.implied(notes(), terminal.style()));
  }

  private LoadPlan plan() {
    String why =
        traffic.store
            ? "can't be measured at fixed rates"
            : "applies only to key-value stores, but load measures logs";
    typed().refuse(why + "; use ackmark run --engine", "--engine");

    List<Point> workloads = traffic.workloads(arrival);
    return new LoadPlan(
            session(replication.source(), doctor).withSecondDirectory(traffic.secondDirectory()),
            LoadPlan.rows(workloads, subjects()),
            tuned.overrides(overrides),
            rates,
            Optional.ofNullable(slo),
            duration,
            /* lengthens= */ !typed().has("--time"),
            warmUp == null ? WarmUp.AUTO : WarmUp.fixed(warmUp),
            seed().orElseGet(SessionOptions::newSeed),
            /* cleansAll= */ true,
            /* blocks= */ 1)
        .interleaved(tuned.file().isPresent());
  }

  private List<LogSpec> subjects() {
    List<String> given = tuned.variants(variants);
    Change.parse(overrides).forEach(LoadSubjects::requireKnob);
    List<Change> settings = tuned.changes(overrides);
    List<Change> replicated = replication.changes(tuned, /* majorities= */ false);
    List<LogProvider> own = logs.ofOpenLoad(given, !replicated.isEmpty(), typed());
    List<LogSpec> subjects =
        LoadSubjects.named(
            given.isEmpty() ? List.of("group") : given,
            settings,
            replicated,
            own.stream().map(LogProvider::name).toList(),
            replication.source().hosts());
    List<Sharding> shardings = traffic.shardings(tuned.shards(), settings);
    settings.addAll(replicated);
    new IdleChanges(settings, subjects, List.of(Benchmark.COMMIT))
        .reasons()
        .forEach(typed()::noEffect);

    return subjects.stream().flatMap(log -> shardings.stream().map(it -> it.of(log))).toList();
  }

  private ExitCode ended(LoadOutcome outcome, Path results) {
    EndedRun run = EndedRun.read(results, outcome.plan().session().command());
    return end(run, new Ending(run.unlessBroken(code(run)), LoadJson.of(run, outcome), NAME));
  }

  private static ExitCode code(EndedRun run) {
    if (run.status() != RunStatus.COMPLETE) {
      return ExitCode.of(run.status());
    }
    LoadAnswer answer = LoadAnswer.of(run.stored().run(), run.observations());
    return answer.missedGivenRate()
        ? ExitCode.FAILED
        : ExitCode.of(answer.outcome(run.sections().background()));
  }
}

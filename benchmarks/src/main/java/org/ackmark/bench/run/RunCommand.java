package org.ackmark.bench.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ackmark.bench.analysis.ComparisonOptions;
import org.ackmark.bench.command.CrashesOption;
import org.ackmark.bench.command.DoctorStrictness;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.ParameterOptions;
import org.ackmark.bench.command.RecordingCommand;
import org.ackmark.bench.command.ReplicationOptions;
import org.ackmark.bench.command.TunedOption;
import org.ackmark.bench.command.Within;
import org.ackmark.bench.crash.simulated.PowerCuts;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.load.LoadPlan;
import org.ackmark.bench.load.LoadSession;
import org.ackmark.bench.process.BuildTrees;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.session.KnownLosses;
import org.ackmark.bench.session.RecordedSession.Recorded;
import org.ackmark.bench.systems.ListedLosses;
import org.ackmark.bench.systems.SystemsCommand;
import org.ackmark.results.Observation;
import org.ackmark.results.RunStatus;
import org.ackmark.results.answer.Answers;
import org.ackmark.results.answer.BackgroundComparison;
import org.ackmark.results.compare.Comparison;
import org.ackmark.results.crash.CrashResult;
import org.ackmark.results.crash.CrashedLog;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.crash.ReplicaLoss;
import org.ackmark.results.crash.ReplicaLosses;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.json.JsonText;
import org.ackmark.results.report.RunSections;
import org.ackmark.results.systems.MeasuredSystems;
import org.ackmark.results.systems.SystemsTable;
import org.ackmark.results.table.OpenLoadTable;
import org.ackmark.results.text.Document;
import org.ackmark.results.tradeoff.LossEvidence;
import org.ackmark.results.tradeoff.Tradeoffs;
import org.ackmark.results.verdict.CountedSyncs;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = RunCommand.NAME,
    description = "Measure each log variant's performance and data loss in simulated power cuts.",
    exitCodeList = {
      "0:measured",
      "4:the environment checks failed (see ackmark doctor)",
      "5:a benchmark or the command failed",
      "6:a log lost more data, or synced less, than its guarantee allows",
      "130:interrupted; the results so far are saved"
    },
    footer = {
      "",
      "Example: ackmark run tradeoffs",
      "         ackmark run quick --dir /mnt/disk/ackmark-data --variant group",
      "         ackmark run standard --dry-run",
      "         ackmark run quick -p group.maxDelay=200us",
      "         ackmark run gate --against main",
      "         ackmark run gate --log-path lib --build 'make jar' --against main",
      "         ackmark run --resume results/runs/2026-05-04T10-00-00-gate",
      "",
      "--verbose adds further metrics, a legend, and all findings of the doctor."
    })
public class RunCommand extends RecordingCommand {
  public static final String NAME = "run";
  static final String DEFAULT_PROFILE = "quick";

  private final String defaultProfile;

  @Mixin private DoctorStrictness doctor;
  @Mixin private ProfileOptions changes;
  @Mixin private TunedOption tuned;
  @Mixin private ParameterOptions parameters;

  @Mixin private CrashesOption crashes;
  @Mixin private ReplicationOptions replication;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROFILE",
      description =
          "Profile to run: tradeoffs (the store on four logs and three quorum sizes), smoke, quick,"
              + " gate, background (beside a checkpoint), peers (third-party logs), stores"
              + " (third-party stores), quorum, quorum-peers (compared with Apache Ratis and etcd),"
              + " quorum-ratis, quorum-faults, quorum-hedging, quorum-zones, standard, full,"
              + " quorum-full, or a YAML file (default: quick; quorum for ackmark quorum run;"
              + " quorum-ratis with --engine; background with --background).")
  private String profile;

  @Option(
      names = "--against",
      paramLabel = "JAR|DIR|REF",
      description =
          "Also measure another build, alternating with this one. For your own log, specify its"
              + " other jar or directory, or with --build a Git reference or A..B. For Ackmark,"
              + " specify an ackmark.jar, or a Git commit, tag or branch. The other build is"
              + " measured twice, to estimate measurement noise.")
  private String against;

  @Option(
      names = "--build",
      paramLabel = "COMMAND",
      description =
          "Build your own log with this shell command, in the current directory and in a temporary"
              + " checkout of --against. The command must create --log-path. It finds Ackmark's"
              + " jars in the directory $ACKMARK_LIB.")
  private String build;

  @Option(
      names = "--handicap",
      paramLabel = "NAME:HANDICAP",
      description =
          "Also measure a deliberately slowed copy of this build, to test whether the comparison"
              + " detects the slowdown. For example, slow:syncDelay=40us busy-waits after each"
              + " sync, and slow:appendCopy=4KiB copies an extra 4KiB per record; repeatable.")
  private List<String> handicaps = new ArrayList<>();

  @Option(
      names = "--margin",
      paramLabel = "PERCENT",
      description =
          "With two builds, the largest loss to tolerate (default: a calibrated margin, or else"
              + " 10%%).")
  private String margin;

  @Option(
      names = "--time",
      description =
          "With tradeoffs, lengthen the windows so that the run takes this long. With two builds,"
              + " measure until the gate is decided, but at most this long (default: about 20"
              + " blocks). -p blocks=N measures exactly N blocks instead.")
  @Within(min = "1s", max = "24h")
  private Long time;

  @Option(
      names = "--list",
      description = "With --dry-run, list all planned measurements, however many there are.")
  private boolean list;

  /** How the blocks ended, and the open load that follows them; empty if there is none. */
  private record Ending(ExitCode code, Optional<LoadPlan> openLoad) {}

  private record Outcome(
      RunStatus status,
      String results,
      List<Observation> observations,
      List<CrashResult> crashes,
      List<ReplicaLoss> replicaLosses,
      List<Tradeoffs> tradeoffs,
      Answers answers,
      List<BackgroundComparison> background) {}

  RunCommand() {
    this(DEFAULT_PROFILE);
  }

  public RunCommand(String defaultProfile) {
    this.defaultProfile = defaultProfile;
  }

  @Override
  protected final ExitCode run() throws IOException, InterruptedException {
    try (BuildTrees trees = new BuildTrees(terminal.err())) {
      RunCommand asked = resumes() ? resumed() : this;
      List<CrashResult> supplied = asked.suppliedCrashes();
      RunPlan plan = asked.plan(trees, dryRun);
      if (resumes() && !dryRun) {
        requireSameCode(plan);
      }
      return run(plan, supplied);
    }
  }

  private List<CrashResult> suppliedCrashes() {
    List<CrashResult> supplied = crashes.results();
    if (!supplied.isEmpty() && (against != null || !handicaps.isEmpty())) {
      throw new UsageException(
          "a run of several builds shows no losses; pass --crashes to ackmark gate instead");
    }
    return supplied;
  }

  private ExitCode run(RunPlan plan, List<CrashResult> supplied)
      throws IOException, InterruptedException {
    CostAndLoss session = new CostAndLoss(plan, verbose);
    if (dryRun) {
      ArmHosts.requireBuilds(plan.arms());
      print(json ? DryRun.json(plan) : DryRun.text(plan, list));
      if (json) {
        plan.notes().forEach(notes()::println);
      }
      return dryRunVerdict(plan.session(), session);
    }
    requireOpening(plan.foreign());
    requireWholeBase(plan);
    Ending ending =
        recordWithResult(plan.session(), session, recorded -> ended(plan, recorded, supplied))
            .orElse(new Ending(ExitCode.REFUSED, Optional.empty()));
    ExitCode ofLoad = ending.openLoad().isPresent() ? load(ending.openLoad().get()) : ExitCode.OK;
    return ending.code() == ExitCode.OK ? ofLoad : ending.code();
  }

  @Override
  protected final List<String> helpBeforeExamples() {
    return VariantHelp.lines(
        terminal.words().contains("--help") || terminal.words().contains("-h"));
  }

  private ExitCode load(LoadPlan plan) throws IOException, InterruptedException {
    notes().println();
    return record(
        plan.session(),
        new LoadSession(plan),
        recorded -> {
          notes().print(OpenLoadTable.document(recorded.observations()).render(terminal.style()));
          Path results = recorded.results().path();
          boolean stopped = recorded.run().status() == RunStatus.INTERRUPTED;
          String state =
              stopped ? "Interrupted, and can't be resumed; results so far: " : "Results: ";
          notes().println(state + results);
          boolean broken = !stopped && !CountedSyncs.violations(recorded.observations()).isEmpty();
          ExitCode code = broken ? ExitCode.DATA_LOST : ExitCode.of(recorded.run().status());
          return report(results, recorded.observations(), code);
        });
  }

  private Ending ended(RunPlan plan, Recorded recorded, List<CrashResult> supplied) {
    Losses losses =
        KnownLosses.stored().with(supplied).of(plan.profile().logs(), recorded, terminal.err());
    return ended(plan, recorded, supplied, losses);
  }

  private Ending ended(RunPlan plan, Recorded recorded, List<CrashResult> supplied, Losses losses) {
    Path results = recorded.results().path();
    List<Observation> observations = recorded.observations();
    RunStatus status = recorded.run().status();

    RunDirectory directory = RunDirectory.open(results);
    ReplicaLosses ofReplicas = ReplicaLosses.read(directory);
    LossEvidence evidence = new LossEvidence(losses, ofReplicas, directory.findings());
    RunSections sections = RunSections.of(directory.run(), observations, evidence, results);
    List<BackgroundComparison> beside = sections.background();
    if (json) {
      Outcome outcome =
          new Outcome(
              status,
              results.toString(),
              observations,
              losses.results(),
              ofReplicas.rows(),
              plan.profile().showsResults() ? sections.tradeoffs() : null,
              plan.profile().showsResults() ? sections.answers() : null,
              beside.isEmpty() ? null : beside);
      print(JsonText.pretty(outcome));
    } else {
      print(sections.document(verbose).apart(listedLosses(plan)).render(terminal.style()));
    }
    if (Files.isDirectory(results.resolve(PowerCuts.FAILED))) {
      notes()
          .println(
              "Replay the failed crash states with ackmark crash --replay: "
                  + results.resolve(PowerCuts.FAILED)
                  + "/*");
    }
    printWhere(results, status, isFile(profile) ? NAME + " " + profile : NAME);
    if (!observations.isEmpty()) {
      compare(StoredRun.read(results), results);
    }
    boolean broken =
        ofReplicas.anyBroken()
            || syncedTooRarely(observations)
            || (!supplied.isEmpty() && anyBroken(observations, losses));
    ExitCode code = broken ? ExitCode.DATA_LOST : code(plan, losses, status);
    return new Ending(
        report(results, observations, code),
        status == RunStatus.INTERRUPTED
            ? Optional.empty()
            : RaceLoad.after(plan, sections.rivals(), results));
  }

  /** The base build does not count, because the candidate may be its repair. */
  private static boolean syncedTooRarely(List<Observation> observations) {
    return observations.stream()
        .filter(it -> it.arm() == null || it.arm().equals(ArmChoice.CANDIDATE))
        .anyMatch(it -> CountedSyncs.violation(it).isPresent());
  }

  private static boolean anyBroken(List<Observation> observations, Losses losses) {
    return observations.stream().anyMatch(it -> losses.broken(it.point().variant()).isPresent());
  }

  /** A stored loss fails only a run that tests guarantees, and not for a third-party log. */
  static ExitCode code(RunPlan plan, Losses losses, RunStatus status) {
    boolean broken =
        plan.powerCutVariants().stream().anyMatch(it -> losses.broken(it.label()).isPresent());
    return broken ? ExitCode.DATA_LOST : ExitCode.of(status);
  }

  /** Returns what ackmark systems knows of the third-party logs, which is no part of the run. */
  private static Document listedLosses(RunPlan plan) {
    boolean others =
        plan.profile().points().stream()
            .anyMatch(
                point -> point.log().provider().isPresent() && !point.benchmark().usesStore());
    return others && plan.profile().showsResults()
        ? SystemsTable.losses(
            ListedLosses.of(plan.foreign(), MeasuredSystems.in(SystemsCommand.folders())))
        : new Document();
  }

  private RunPlan plan(BuildTrees trees, boolean dry) throws IOException, InterruptedException {
    if (against != null && against.isBlank()) { // such as a variable that a job has not set
      throw new UsageException("--against is empty; give a jar, a directory or a Git reference");
    }
    Optional<String> peers = logs.addPeersIfNamed(profile);
    String name = peers.orElseGet(this::profile);
    List<String> variants = tuned.variants(changes.variants);
    ComparedBuilds compared = new ComparedBuilds(against, build, logs);
    if (build != null) { // finds mistakes before the builds take their time
      RunPlan planned = plan(name, variants, logs.names(), Optional.of(compared.planned(variants)));
      if (dry) {
        return explained(deciding(planned, name), name);
      }
      var _ = marginPercent();
      Checkout.requireRoomForResults(planned.session().out());
    }
    Optional<LogBuilds> builds = compared.made(trees);
    RunPlan plan = plan(name, variants, logs.named(List.of()), builds);
    if (against != null && builds.isEmpty() && !plan.foreign().isEmpty()) {
      compared.requireMeantAckmark(plan.foreign().getFirst().name());
    }
    return explained(deciding(plan, name), name);
  }

  /** A comparison measures until it is decided, unless the user has chosen its blocks. */
  private RunPlan deciding(RunPlan plan, String name) {
    if (plan.arms().isEmpty()) {
      String why = "applies only to a comparison of builds%s; add --against, or remove it";
      typed().refuse(why.formatted(""), "--margin");
      if (!plan.profile().sustains()) {
        typed().refuse(why.formatted(", or to tradeoffs"), "--time");
      }
      return time == null ? plan : plan.lasting(time);
    }
    boolean fixed =
        overrides(name).stream().anyMatch(change -> change.key().equals("blocks"))
            || (isFile(profile) && ProfileReader.fixesBlocks(name))
            || !plan.profile().showsResults()
            || plan.profile().finalists() > 0;
    if (fixed) {
      typed().ignore("the number of blocks is fixed", "--time");
    }
    long limitNs = fixed ? 0 : Objects.requireNonNullElseGet(time, plan::defaultTimeLimitNs);
    return plan.deciding(marginPercent(), limitNs);
  }

  private Double marginPercent() {
    return margin == null ? null : ComparisonOptions.parseMargin(margin);
  }

  /** Returns the plan, after naming the options that have no effect on it. */
  private RunPlan explained(RunPlan plan, String name) {
    List<Change> all = overrides(name);
    plan.idle(all).forEach(typed()::noEffect);
    for (Change change : all) {
      if (change.key().equals("seed") && typed().has("--seed")) {
        typed().noEffect(change.typed(), "--seed replaces it");
      } else if (change.key().equals("workloads.benchmark") && !ProfileReader.hasCommits(name)) {
        typed().noEffect(change.typed(), "the profile has no commits to the bare log");
      } else if (change.key().equals("workloads.recordSizes")) {
        plan.profile().points().stream()
            .filter(point -> point.scenario().sizes() == null)
            .map(point -> point.benchmark().label())
            .distinct()
            .forEach(
                it -> terminal.note(it + " keeps its one size despite " + change.typed() + "."));
      }
    }
    if (build == null) { // else the log is always measured, and a dry run has not built it
      String why = "your log can't be replicated, and needs a store for puts";
      logs.ignoreUnlessAmong(plan.foreign(), typed(), why);
    }
    if (!dryRun || json) {
      typed().ignore("it applies only to the text of --dry-run", "--list");
    }
    return plan;
  }

  private List<Change> overrides(String name) {
    List<Change> all = replication.changes(tuned, ProfileReader.comparesWithAlone(name));
    all.addAll(parameters.changes());
    all.addAll(tuned.changes(changes.overrides));
    return all;
  }

  private RunPlan plan(
      String name, List<String> variants, List<String> foreignLogs, Optional<LogBuilds> builds) {
    Optional<String> ackmark = Optional.ofNullable(against).filter(_ -> builds.isEmpty());

    RunPlan plan =
        RunPlan.of(
            session(replication.source(), doctor)
                .withSecondDirectory(parameters.background.directory(true)),
            name,
            variants,
            overrides(name),
            foreignLogs,
            new ArmChoice(ackmark, handicaps, false, builds),
            seed());
    var _ = parameters.background.directory(plan.profile().hasBackground());
    return plan;
  }

  /**
   * Refuses a base that lacks a class. Any other failure may only come from opening two builds in
   * one JVM, and is left to the base's own JVMs.
   */
  private void requireWholeBase(RunPlan plan) throws IOException, InterruptedException {
    if (plan.builds().isEmpty()) {
      return;
    }
    LogBuild base = plan.builds().get().base();
    try {
      requireOpening(
          plan.foreign().stream().flatMap(log -> base.log(log.name()).stream()).toList());
    } catch (UsageException e) {
      if (e.getCause() != null && e.getCause().getCause() instanceof NoClassDefFoundError) {
        throw new UsageException("in the base " + base.name() + ", " + e.getMessage(), e);
      }
    }
  }

  /** One run can't hold the results of a log from before and after a change. */
  private void requireSameCode(RunPlan plan) {
    Map<List<String>, Optional<Object>> planned = new HashMap<>();
    for (PlannedObservation each : plan.schedule().observations()) {
      planned.computeIfAbsent(
          Arrays.asList(each.log().name(), each.arm()),
          _ -> each.log().knobs().value(CrashedLog.CODE_VERSION));
    }
    RunDirectory results = RunDirectory.open(plan.session().resume().orElseThrow());
    if (!results.exists(RunDirectory.OBSERVATIONS)) {
      return; // stopped before its first measurement
    }
    for (Observation each : results.completeObservations()) {
      String log = each.point().variant();
      Optional<Object> was = each.knobs().value(CrashedLog.CODE_VERSION);
      if (was.isPresent()
          && !was.equals(planned.getOrDefault(Arrays.asList(log, each.arm()), was))) {
        throw new UsageException(
            "the log '%s' has changed since the run was stopped; start a new run".formatted(log));
      }
    }
  }

  private String profile() {
    boolean beside =
        parameters.background.io().isPresent() && defaultProfile.equals(DEFAULT_PROFILE);
    return profile == null
        ? replication.profile().orElse(beside ? "background" : defaultProfile)
        : profile;
  }

  /** Returns the command of the stopped run. A profile that is a file may have moved since. */
  private RunCommand resumed() {
    RunCommand stopped = stopped(RunCommand.class);
    if (LoadPlan.isLoad(resumedRun())) {
      throw new UsageException(
          "this run can't be resumed, because it is the load test that follows a comparison with"
              + " third-party logs; repeat the whole comparison");
    }
    stopped.profile = profile == null ? stopped.profile : profile;

    return stopped;
  }

  private static boolean isFile(String profile) {
    return profile != null && Files.isRegularFile(Path.of(profile));
  }

  /**
   * Compares the arms of a run that measured several builds. Sets no exit code: ackmark gate does.
   */
  private void compare(StoredRun run, Path results) {
    if (run.run().arms() == null) {
      return;
    }
    ComparisonOptions options = new ComparisonOptions();
    List<Comparison> comparisons = options.compareArms(run);
    options.write(comparisons, results, terminal);
    if (!json) {
      terminal.out().println();
      options.show(comparisons, verbose, terminal);
    }
  }
}

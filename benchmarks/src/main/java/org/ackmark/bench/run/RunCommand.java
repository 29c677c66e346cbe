package org.ackmark.bench.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.analysis.ComparisonOptions;
import org.ackmark.bench.command.EndedRun;
import org.ackmark.bench.command.Ending;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.crash.simulated.PowerCuts;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.load.LoadPlan;
import org.ackmark.bench.load.LoadSession;
import org.ackmark.bench.process.BuildTrees;
import org.ackmark.bench.session.KnownLosses;
import org.ackmark.bench.session.RecordedSession.Recorded;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunRequest;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.environment.Fingerprint;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Shell;
import org.ackmark.wal.spi.LogProvider;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
    name = RunCommand.NAME,
    description = "Measure each log variant's performance and data loss in simulated power cuts.",
    exitCodeList = {
      "0:measured; of several builds, none has regressed",
      "1:a compared build has regressed",
      "3:inconclusive: no result is reliable, or a comparison is undecided",
      "4:the environment checks failed (see ackmark doctor)",
      "5:a benchmark or the command failed",
      "6:a log broke or lowered its guarantee, or synced too little for it",
      "130:interrupted; the results so far are saved"
    },
    footer = {
      "",
      "Example: ackmark run",
      "         ackmark run quick --dir /mnt/disk/ackmark-data --variant group",
      "         ackmark run --variant sync,group --writers 1,4,16,64",
      "         ackmark run --variant group -p group.maxDelay=0s,200us,1ms",
      "         ackmark run gate --against main",
      "         ackmark run gate --log-path lib --build 'make jar' --against main",
      "         ackmark run --resume results/runs/2026-05-04T10-00-00-gate",
      "",
      "--verbose adds further metrics, a legend, and all findings of the doctor."
    })
public class RunCommand extends RunOptions {
  public static final String NAME = "run";
  static final String DEFAULT_PROFILE = "tradeoffs";

  /** The options that choose rows start from this profile, which measures the bare log. */
  static final String ROWS_PROFILE = "quick";

  static final String SWEEP_PROFILE = "sweep";

  private final String defaultProfile;

  @Spec private CommandSpec command;
  private DiskRanking ranking; // null unless this is one of several runs

  /** The top-level command, which knows what {@code ackmark systems} has measured. */
  public interface LossList {
    Document lossesOf(List<LogProvider> logs);
  }

  /** How the blocks ended, and the open load that follows them; empty if there is none. */
  private record Measured(ExitCode code, Optional<LoadPlan> openLoad) {}

  public RunCommand() {
    this(DEFAULT_PROFILE);
  }

  public RunCommand(String defaultProfile) {
    this.defaultProfile = defaultProfile;
  }

  @Override
  protected final ExitCode run() throws IOException, InterruptedException {
    if (directory.all().size() > 1) {
      return compareDisks();
    }
    try (BuildTrees trees = new BuildTrees(terminal.err())) {
      RunCommand asked = resumes() ? resumed() : this;
      if (resumes() && !RunRequest.of(resumedRun()).disks().isEmpty()) {
        terminal.note("this finishes only one of the run's disks; give each --dir for all.");
      }
      List<CrashResult> supplied = asked.suppliedCrashes();
      RunPlan plan = asked.plan(trees, dryRun);
      if (resumes() && !dryRun) {
        RunPlanner.requireSameCode(plan);
      }
      return carryOut(plan, supplied);
    }
  }

  /** Checks all disks first, and then measures one after the other. */
  private ExitCode compareDisks() throws IOException, InterruptedException {
    typed().refuse("takes only one --dir", "--against", "--handicap", "--build");
    if (Set.copyOf(directory.all()).size() < directory.all().size()) {
      throw new UsageException("--dir names the same directory twice");
    }
    DiskRanking all = new DiskRanking();
    finishedRuns().forEach(run -> all.add(directory.all().get(all.runs().size()), run));
    try (BuildTrees trees = new BuildTrees(terminal.err())) {
      List<RunCommand> runs = perDirectory(RunCommand.class);
      int first = all.runs().size();
      List<RunCommand> asked = new ArrayList<>();
      List<RunPlan> plans = new ArrayList<>();
      for (int i = first; i < runs.size(); i++) {
        asked.add(resumes() ? runs.get(i).resumedOnDisk(i) : runs.get(i));
        plans.add(asked.getLast().plan(trees, dryRun));
        if (asked.getLast().resumes() && !dryRun) {
          RunPlanner.requireSameCode(plans.getLast());
        }
        if (dryRunVerdict(plans.getLast().session(), new CostAndLoss(plans.getLast(), verbose))
            != ExitCode.OK) {
          return ExitCode.REFUSED;
        }
      }
      if (plans.size() > 1) {
        notes()
            .println(
                "This plan runs once for each of %s disks, one after the other."
                    .formatted(plans.size()));
      }
      ExitCode worst = ExitCode.OK;
      for (int i = 0; i < plans.size(); i++) {
        ExitCode code =
            runs.get(first + i)
                .carryOutAmong(all, disks(), plans.get(i), asked.get(i).suppliedCrashes());
        if (code == ExitCode.INTERRUPTED || code == ExitCode.REFUSED || dryRun) {
          return code;
        }
        worst = code.compareTo(worst) > 0 ? code : worst;
      }
      boolean inconclusive = !dryRun && all.show(terminal, json).inconclusive();
      return worst == ExitCode.OK && inconclusive ? ExitCode.INCONCLUSIVE : worst;
    }
  }

  /** A stored run must not reveal a path. */
  private List<String> disks() {
    return directory.all().stream()
        .map(it -> Fingerprint.hash(it.toAbsolutePath().normalize().toString()))
        .toList();
  }

  /** Returns the runs of the disks that a resumed command has measured already. */
  private List<Path> finishedRuns() {
    if (!resumes()) {
      return List.of();
    }
    Run run = resumedRun();
    RunRequest request = RunRequest.of(run);
    if (!request.disks().equals(disks()) || request.earlierRuns().size() >= disks().size()) {
      throw new UsageException(
          "run %s was started with other directories; give the same --dir again, in the same order"
              .formatted(run.id()));
    }
    Stream<String> own = Stream.of(run.id()).filter(_ -> run.status() == RunStatus.COMPLETE);
    return Stream.concat(request.earlierRuns().stream(), own).map(this::besideResumed).toList();
  }

  private RunCommand resumedOnDisk(int index) {
    RunCommand stopped = resumed();
    if (index > RunRequest.of(resumedRun()).earlierRuns().size()) {
      stopped.startOnDisk(index + 1);
    }
    return stopped;
  }

  private ExitCode carryOutAmong(
      DiskRanking all, List<String> disks, RunPlan plan, List<CrashResult> supplied)
      throws IOException, InterruptedException {
    ranking = all;
    List<Path> earlier = all.runs();
    List<String> names = earlier.stream().map(it -> it.getFileName().toString()).toList();
    try {
      return carryOut(plan.withRequest(plan.request().onDisks(disks, names)), supplied);
    } catch (InterruptedException e) { // before this disk has a run that could be resumed
      if (!earlier.isEmpty()) {
        printHowToContinue(plan.session().resume().orElse(earlier.getLast()), typedAgain());
      }
      throw e;
    }
  }

  private String typedAgain() {
    return profileIsFile() ? NAME + " " + Shell.word(profile) : NAME;
  }

  private RunPlan plan(BuildTrees trees, boolean dry) throws IOException, InterruptedException {
    RunPlan plan =
        new RunPlanner(
                this, logs, () -> session(replication.source(), doctor), seed(), typed(), terminal)
            .plan(defaultProfile, trees, dry);
    if (!dryRun || json) {
      typed().ignore("it applies only to the text of --dry-run", "--list");
    }
    return plan;
  }

  private ExitCode carryOut(RunPlan plan, List<CrashResult> supplied)
      throws IOException, InterruptedException {
    CostAndLoss session = new CostAndLoss(plan, verbose);
    if (dryRun) {
      ArmHosts.requireBuilds(plan.arms());
      print(json ? DryRun.json(plan) : DryRun.text(plan, list));
      if (json) {
        new PlanNotes(plan).all().forEach(notes()::println);
      }
      return dryRunVerdict(plan.session(), session);
    }
    requireOpening(plan.foreign());
    requireWholeBase(plan);
    Measured ending =
        recordWithResult(
                plan.session(),
                session,
                recorded -> {
                  KnownLosses.stored()
                      .with(supplied)
                      .of(plan.profile().logs(), recorded, terminal.err());
                  return ended(plan, recorded, !supplied.isEmpty());
                })
            .orElse(new Measured(ExitCode.REFUSED, Optional.empty()));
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
          EndedRun run = EndedRun.read(recorded.results().path(), plan.session().command());
          return end(run, new Ending(run.unlessBroken(ExitCode.of(run.status())), null, null));
        });
  }

  private Measured ended(RunPlan plan, Recorded recorded, boolean crashesSupplied) {
    List<Comparison> builds = compareBuilds(recorded);
    EndedRun run = EndedRun.read(recorded.results().path(), plan.session().command());
    RunOutcome outcome = new RunOutcome(plan, run);
    if (ranking != null) {
      ranking.add(directory.path(), run.path());
    }
    if (run.observations().isEmpty() && Boolean.TRUE.equals(recorded.run().outOfTime())) {
      terminal.error("--time ran out during the warm-up; give more time, or list fewer values");
    }
    Ending ending =
        new Ending(
            outcome.exitCode(crashesSupplied, builds),
            ranking == null ? outcome.json() : null,
            typedAgain(),
            listedLosses(plan),
            replays(run.path().resolve(PowerCuts.FAILED)));
    return new Measured(end(run, ending), outcome.openLoad());
  }

  /** Returns what {@code ackmark systems} knows of the third-party logs in a run. */
  private Document listedLosses(RunPlan plan) {
    boolean ofOthers =
        !json
            && plan.profile().showsResults()
            && plan.profile().points().stream()
                .anyMatch(it -> it.log().provider().isPresent() && !it.benchmark().usesStore());
    return ofOthers && command.root().userObject() instanceof LossList known
        ? known.lossesOf(plan.foreign())
        : new Document();
  }

  private static List<String> replays(Path failed) {
    if (!Files.isDirectory(failed)) {
      return List.of();
    }
    return RunDirectory.entries(failed, _ -> true).stream()
        .map(it -> "To replay a failed crash state: ackmark crash --replay " + Shell.word(it))
        .toList();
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

  /** Stores and returns the comparisons of a run's builds; none if it measured only one. */
  private List<Comparison> compareBuilds(Recorded recorded) {
    if (recorded.run().arms() == null || recorded.observations().isEmpty()) {
      return List.of();
    }
    Path results = recorded.results().path();
    ComparisonOptions defaults = new ComparisonOptions();
    List<Comparison> comparisons = defaults.compareArms(StoredRun.read(results));
    defaults.write(comparisons, results, terminal);
    return comparisons;
  }
}

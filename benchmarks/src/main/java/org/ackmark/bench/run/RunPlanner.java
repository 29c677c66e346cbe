package org.ackmark.bench.run;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.command.ThirdPartyLogOptions;
import org.ackmark.bench.command.TypedOptions;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.BuildTrees;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.model.Observation;
import org.ackmark.results.store.RunDirectory;

/** Turns the options of a run into its plan, and makes the builds of an own log on the way. */
record RunPlanner(
    RunOptions options,
    ThirdPartyLogOptions logs,
    Supplier<SessionOptions> session,
    OptionalLong seed,
    TypedOptions typed,
    Terminal terminal) {
  RunPlan plan(String defaultProfile, BuildTrees trees, boolean dry)
      throws IOException, InterruptedException {
    if (options.against != null
        && options.against.isBlank()) { // such as a variable that a job has not set
      throw new UsageException("--against is empty; give a jar, a directory or a Git reference");
    }
    Optional<String> peers = logs.addPeersIfNamed(options.profile);
    String name = peers.orElseGet(() -> options.profileOr(defaultProfile));
    List<String> variants = options.tuned.variants(options.changes.variants);
    ComparedBuilds compared = new ComparedBuilds(options.against, options.build, logs);
    if (options.build != null) { // finds mistakes before the builds take their time
      RunPlan planned =
          ofProfile(name, variants, logs.names(), Optional.of(compared.planned(variants)));
      if (dry) {
        return explained(deciding(planned, name), name);
      }
      var _ = options.marginPercent();
      Checkout.requireRoomForResults(planned.session().out());
    }
    Optional<LogBuilds> builds = compared.made(trees);
    RunPlan plan = ofProfile(name, variants, logs.named(List.of()), builds);
    if (options.against != null && builds.isEmpty() && !plan.foreign().isEmpty()) {
      compared.requireMeantAckmark(plan.foreign().getFirst().name());
    }
    return explained(deciding(plan, name), name);
  }

  /** A comparison measures until it is decided, unless the user has chosen its blocks. */
  private RunPlan deciding(RunPlan plan, String name) {

    if (plan.arms().isEmpty()) {
      typed.refuse(
          "applies only to a comparison of builds; add --against, or remove it", "--margin");
      return options.time == null ? plan : fitted(plan, name);
    }
    boolean fixed =
        choosesBlocks(name) || !plan.profile().showsResults() || plan.profile().finalists() > 0;
    if (fixed) {
      typed.ignore("the number of blocks is fixed", "--time");
    }
    long limitNs =
        fixed ? 0 : Objects.requireNonNullElseGet(options.time, plan::defaultTimeLimitNs);
    return plan.deciding(options.marginPercent(), limitNs);
  }

  private RunPlan fitted(RunPlan plan, String name) {
    boolean choosesQuorums =
        options.profileIsFile()
            || options.overrides(name).stream().anyMatch(it -> it.key().startsWith("workloads."));
    RunPlan fitted = new TimeLimit(options.time, choosesQuorums).fit(plan, choosesBlocks(name));
    int all = plan.profile().points().size();
    int kept = fitted.profile().points().size();
    if (kept < all) {
      terminal.note(
          "--time leaves out %s of %s measurements in each block, first those of the single writer."
              .formatted(all - kept, all));
    }
    return fitted;
  }

  private boolean choosesBlocks(String name) {
    return options.overrides(name).stream().anyMatch(change -> change.key().equals("blocks"))
        || (options.profileIsFile() && ProfileReader.fixesBlocks(name));
  }

  /** Returns the plan, after naming the options that have no effect on it. */
  private RunPlan explained(RunPlan plan, String name) {
    List<Change> all = options.overrides(name);
    new PlanNotes(plan).idle(all).forEach(typed::noEffect);
    for (Change change : all) {
      if (change.key().equals("seed") && typed.has("--seed")) {
        typed.noEffect(change.typed(), "--seed replaces it");
      } else if (change.key().equals("workloads.benchmark") && !ProfileReader.hasCommits(name)) {
        typed.noEffect(change.typed(), "the profile has no commits to the bare log");
      } else if (change.key().equals("workloads.recordSizes")) {
        plan.profile().points().stream()
            .filter(point -> point.scenario().sizes() == null)
            .map(point -> point.benchmark().label())
            .distinct()
            .forEach(
                it -> terminal.note(it + " keeps its one size despite " + change.typed() + "."));
      }
    }
    if (options.build == null) { // else the log is always measured, and a dry run has not built it
      String why = "your log can't be replicated, and needs a store for puts";
      logs.ignoreUnlessAmong(plan.foreign(), typed, why);
    }
    return plan;
  }

  private RunPlan ofProfile(
      String name, List<String> variants, List<String> foreignLogs, Optional<LogBuilds> builds) {
    Optional<String> ackmark = Optional.ofNullable(options.against).filter(_ -> builds.isEmpty());

    RunPlan plan =
        RunPlan.of(
            session.get().withSecondDirectory(options.parameters.background.directory(true)),
            name,
            variants,
            options.overrides(name),
            foreignLogs,
            new ArmChoice(ackmark, options.handicaps, builds),
            seed);
    var _ = options.parameters.background.directory(plan.profile().hasBackground());
    return plan.withRequest(options.request(name));
  }

  /** One run can't hold the results of a log from before and after a change. */
  static void requireSameCode(RunPlan plan) {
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
}

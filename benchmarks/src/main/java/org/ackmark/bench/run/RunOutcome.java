package org.ackmark.bench.run;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.analysis.ComparisonOptions;
import org.ackmark.bench.command.EndedRun;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.load.LoadPlan;
import org.ackmark.results.judge.answer.Answers;
import org.ackmark.results.judge.answer.BackgroundComparison;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.RunSections;

/** What a stored run has found, as JSON and exit code. */
record RunOutcome(RunPlan plan, EndedRun run) {
  private record Json(
      RunStatus status,
      String results,
      List<Observation> observations,
      List<CrashResult> crashes,
      List<ReplicaLoss> replicaLosses,
      List<Tradeoffs> tradeoffs,
      Sweep sweep,
      List<String> overriddenSettings,
      Answers answers,
      List<BackgroundComparison> background) {}

  Object json() {
    RunSections sections = run.sections();
    boolean shown = sections.run().claimsFigures();
    List<BackgroundComparison> beside = sections.background();
    return new Json(
        run.status(),
        run.path().toString(),
        run.observations(),
        run.stored().losses().results(),
        run.stored().replicaLosses().rows(),
        shown ? sections.tradeoffs() : null,
        sections.sweep().orElse(null),
        sections.overridden().isEmpty() ? null : sections.overridden(),
        shown ? sections.answers() : null,
        beside.isEmpty() ? null : beside);
  }

  /** Takes the comparisons of its builds; none if it measured only one. */
  ExitCode exitCode(boolean crashesSupplied, List<Comparison> builds) {
    List<Observation> observations = run.observations();
    Losses losses = run.stored().losses();
    boolean broken =
        run.stored().replicaLosses().anyBroken()
            || syncedTooRarely(observations)
            || (crashesSupplied && anyBroken(observations, losses));
    ExitCode code = broken ? ExitCode.DATA_LOST : code(plan, losses, run.status());
    if (code == ExitCode.OK && builds.isEmpty()) {
      return ofResults();
    }
    // A lowered guarantee outranks a failed benchmark, as in the gate.
    ExitCode compared = builds.isEmpty() ? code : ComparisonOptions.exitCode(Outcome.worst(builds));
    return code == ExitCode.OK || (code == ExitCode.FAILED && compared == ExitCode.DATA_LOST)
        ? compared
        : code;
  }

  /**
   * Rows that only can't be told apart are no verdict, and neither is the noise that {@code
   * --allow-busy} accepts.
   */
  private ExitCode ofResults() {
    RunSections sections = run.sections();
    if (run.observations().stream().allMatch(it -> it.status() == Status.SKIPPED)) {
      return ExitCode.INCONCLUSIVE;
    }
    if (!sections.run().claimsFigures()) {
      return ExitCode.OK;
    }
    if (sections.answers().unusable() != null) {
      return ExitCode.of(sections.answers().unusable(), ExitCode.DATA_LOST);
    }
    return !plan.session().allowBusy()
            && BackgroundComparison.anyInconclusive(sections.background())
        ? ExitCode.INCONCLUSIVE
        : ExitCode.OK;
  }

  /** Returns the load test that follows a comparison with third-party logs. */
  Optional<LoadPlan> openLoad() {
    return run.status() == RunStatus.INTERRUPTED
        ? Optional.empty()
        : RaceLoad.after(plan, run.sections().rivals(), run.path());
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
}

package org.ackmark.bench.run;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.analysis.ComparisonOptions;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.load.LoadPlan;
import org.ackmark.bench.session.RecordedSession.Recorded;
import org.ackmark.results.judge.answer.Answers;
import org.ackmark.results.judge.answer.BackgroundComparison;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.TypedCommand;
import org.ackmark.results.show.report.RunSections;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.JsonText;

/** What a run has found, as text, JSON and exit code. */
record RunOutcome(
    RunPlan plan,
    Recorded recorded,
    Losses losses,
    ReplicaLosses ofReplicas,
    RunSections sections) {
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

  static RunOutcome of(RunPlan plan, Recorded recorded, Losses losses) {
    RunDirectory directory = RunDirectory.open(recorded.results().path());
    ReplicaLosses ofReplicas = ReplicaLosses.read(directory);
    LossEvidence evidence = new LossEvidence(losses, ofReplicas, directory.findings());
    // The stored command hides paths and hosts, which the suggested next command needs.
    TypedCommand typed =
        new TypedCommand(directory.run().command())
            .withValuesOf(
                new TypedCommand(plan.session().command()),
                "--dir",
                "--ssh",
                "--hosts",
                "--log-path",
                "--zones");
    Run run = directory.run().withCommand(typed.words());
    RunSections sections =
        RunSections.of(
            run, recorded.observations(), evidence, new PooledTails(recorded.results().path()));
    return new RunOutcome(plan, recorded, losses, ofReplicas, sections);
  }

  String json() {
    boolean shown = plan.profile().showsResults();
    List<BackgroundComparison> beside = sections.background();
    return JsonText.pretty(
        new Json(
            recorded.run().status(),
            recorded.results().path().toString(),
            recorded.observations(),
            losses.results(),
            ofReplicas.rows(),
            shown ? sections.tradeoffs() : null,
            sections.sweep().orElse(null),
            sections.overridden().isEmpty() ? null : sections.overridden(),
            shown ? sections.answers() : null,
            beside.isEmpty() ? null : beside));
  }

  /** Takes the comparisons of its builds; none if it measured only one. */
  ExitCode exitCode(boolean crashesSupplied, List<Comparison> builds) {
    List<Observation> observations = recorded.observations();
    boolean broken =
        ofReplicas.anyBroken()
            || syncedTooRarely(observations)
            || (crashesSupplied && anyBroken(observations, losses));
    ExitCode code = broken ? ExitCode.DATA_LOST : code(plan, losses, recorded.run().status());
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
    if (recorded.observations().stream().allMatch(it -> it.status() == Status.SKIPPED)) {
      return ExitCode.INCONCLUSIVE;
    }
    if (!recorded.run().claimsFigures()) {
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
    return recorded.run().status() == RunStatus.INTERRUPTED
        ? Optional.empty()
        : RaceLoad.after(plan, sections.rivals(), recorded.results().path());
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

package org.ackmark.bench.analysis;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.session.KnownLosses;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.judge.crash.LogInRun;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.judge.gate.GuaranteeCheck;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Observation;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;

/** Collects the evidence on whether the build that a gate checks keeps its guarantees. */
final class CandidateBuild {
  static final String JMH_NAMES_NO_CODE =
      "a file of JMH does not name the code that it measured; omit --crashes";

  private final StoredRun run;
  private final GateResult speed;
  private final List<Observation> observations;

  CandidateBuild(StoredRun run, GateResult speed) {
    Set<String> arms =
        (speed.comparisons().isEmpty()
                ? run.run().arms(Arm.Role.CANDIDATE).stream().map(Arm::name)
                : speed.comparisons().stream().map(it -> it.candidate().name()))
            .collect(Collectors.toSet());
    this.run = run;
    this.speed =
        SyncDoubts.of(RunDirectory.open(run.path()))
            .dropped()
            .map(it ->
                speed.withNote(
                    "the speed lacks the cost of durable syncs, so a change that adds syncs may"
                        + " pass: "
                        + it.reason()))
            .orElse(speed);
    this.observations =
        run.observations().stream()
            .filter(it -> it.arm() == null || arms.contains(it.arm()))
            .toList();
  }

  /**
   * Returns the gate's result with the verdict on the guarantees.
   *
   * @param lowered says which guarantees are weaker than in the base; null if none is
   * @param supplied the results of {@code --crashes}
   * @throws UsageException if one of them tested other code
   */
  GateResult judge(String lowered, List<CrashResult> supplied) {
    RunDirectory files = RunDirectory.open(run.path());
    List<LogInRun> logs = KnownLosses.logs(files);
    Optional<String> lost = ReplicaLosses.read(files).violation();
    if (lost.isPresent()) {
      return speed.with(new Verdict.Failed(lost.get()));
    }
    List<CrashResult> known = CrashResult.read(files);
    Optional<Verdict> kept =
        new GuaranteeCheck(
                observations,
                supplied.stream().flatMap(result -> ownRows(result, logs).stream()).toList(),
                known.stream().flatMap(result -> result.rows().stream()).toList(),
                Stream.concat(
                        supplied.stream().flatMap(result -> ownFailures(result, logs)),
                        known.stream().flatMap(result -> result.failures().stream()))
                    .toList())
            .verdict();
    // Nobody should be invited to accept a log that breaks even its lower guarantee.
    return kept.filter(it -> lowered == null || it instanceof Verdict.Failed)
        .or(() -> Optional.ofNullable(lowered).map(Verdict.Failed::new))
        .map(speed::with)
        .orElse(speed);
  }

  private List<CrashRow> ownRows(CrashResult result, List<LogInRun> logs) {
    List<CrashRow> own =
        result.rows().stream()
            .flatMap(row -> labels(row, logs).distinct().map(row::named))
            .toList();
    if (run.fromJmh()) {
      throw new UsageException(JMH_NAMES_NO_CODE);
    }
    if (own.isEmpty()) {
      throw new UsageException(
          "the crash test %s did not test the candidate's code and settings; repeat ackmark crash with the candidate's --log-path"
              .formatted(result.id()));
    }
    return own;
  }

  private Stream<FailingState> ownFailures(CrashResult result, List<LogInRun> logs) {
    return result.failures().stream()
        .flatMap(state ->
            result.rows().stream()
                .filter(state::of)
                .flatMap(row -> labels(row, logs))
                .distinct()
                .map(state::withVariant));
  }

  /** Returns the names that the tested log has in the run. */
  private Stream<String> labels(CrashRow row, List<LogInRun> logs) {
    Optional<Object> tested = Optional.of(row.log().codeVersion());
    return Stream.concat(
        logs.stream().filter(log -> log.log().equals(row.log())).map(LogInRun::label),
        observations.stream()
            .filter(it -> it.knobs().value(CrashedLog.CODE_VERSION).equals(tested))
            .map(it -> it.point().variant()));
  }
}

package org.ackmark.bench.tune;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.bench.objective.CrashKind;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.answer.CrashEvidence;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.CoverageText;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.MeasuredLoad;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Failure;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.ThreadKind;

/**
 * What crash tests have shown about the tuner's settings. Immutable.
 *
 * @param logs the tests of bare logs, which can refute the guarantee of a store but not confirm it
 * @param stores the tests of stores; null if bare logs are tuned
 * @param loads how the load tests drive each log
 */
record CrashTests(Losses logs, List<ReplicaLoss> stores, Function<LogSpec, MeasuredLoad> loads) {
  static final CrashTests NONE =
      new CrashTests(
          Losses.unknown(), null, _ -> new MeasuredLoad(false, ThreadKind.CALLBACKS, 1, 0));

  /** Returns how a setting broke its guarantee; empty if no test shows that it does. */
  Optional<String> broken(Candidate candidate) {
    return logs.broken(candidate.log().name())
        .map(CrashRow::reason)
        .or(() ->
            ofStore(candidate).filter(ReplicaLoss::broken).map(ReplicaLoss::violation).findFirst());
  }

  /** Returns the test that a recommendation still needs; empty if it needs none. */
  Optional<Gap> missing(Candidate candidate, CrashKind crash) {
    if (stores != null) {
      return Gap.unless(
          confirmation(candidate, crash).isPresent(),
          "the store of " + candidate.title() + " has had too few crash tests",
          candidate.isForeign()
              ? "test it yourself with a driver for ackmark crash"
              : "increase --time");
    }
    MeasuredLoad load = loads.apply(candidate.log());
    Optional<Gap> uncovered =
        logs.rows(candidate.log().name()).flatMap(row -> load.gap(row).stream()).findFirst();
    return Gap.unless(
            CrashEvidence.exists(logs.under(load), candidate.log().name(), crash.crashClass()),
            candidate.title() + " has had too few crash tests",
            candidate.isForeign()
                ? "tune as root, or test it with sudo ackmark crash on this type of file system and"
                    + " pass --crashes"
                : "run ackmark crash --tuned with unverified.yaml, then tune again")
        .map(uncovered::orElse);
  }

  /** Returns a sentence on what the test of a bare log covered; empty if that is unknown. */
  Optional<String> covered(Candidate candidate) {
    List<MeasuredLoad> load = List.of(loads.apply(candidate.log()));
    return Coverage.of(logs.rows(candidate.log().name()).toList())
        .filter(_ -> stores == null)
        .map(it -> candidate.title() + " was crash-tested with " + CoverageText.of(it, load) + ".");
  }

  /** Returns the evidence for a setting's losses. Too few crash states are no evidence. */
  String inWords(Candidate candidate, CrashKind crash) {
    if (candidate.hasUnsyncedReplicas()) {
      return confirmation(candidate, crash)
          .filter(_ -> ofStore(candidate).anyMatch(ReplicaLoss::bounded))
          .orElse("guaranteed by replicas that do not sync");
    }
    return logs.under(loads.apply(candidate.log()))
        .of(candidate.log().name())
        .filter(row -> row.broken() || (stores == null && isEvidence(row, crash)))
        .map(
            row -> where(row) + (row.knownFlaws() == null ? ": lost " + LossLabels.found(row) : ""))
        .or(() -> broken(candidate).map(how -> "simulated: " + how))
        .or(() -> confirmation(candidate, crash))
        .orElse("promised");
  }

  private static String where(CrashRow row) {
    return row.crashClass() == CrashClass.SIMULATED
        ? "simulated"
        : "measured on " + row.fileSystem();
  }

  /** Returns whether a row is evidence. A worse kind of crash counts only if it lost nothing. */
  private static boolean isEvidence(CrashRow row, CrashKind crash) {
    return row.outcome().isConclusive()
        && (row.outcome().lostNothing() || crash.includes(row.crashClass()));
  }

  private Optional<String> confirmation(Candidate candidate, CrashKind crash) {
    Failure worst = crash == CrashKind.PROCESS ? Failure.PROCESS : Failure.POWER;
    return ofStore(candidate)
        .filter(it -> it.failure() == worst && it.confirmed())
        .map(it -> "simulated: the store kept its guarantee in " + it.cuts() + " crashes")
        .findFirst();
  }

  private Stream<ReplicaLoss> ofStore(Candidate candidate) {
    return Stream.ofNullable(stores)
        .flatMap(List::stream)
        .filter(it -> it.log().variant().equals(candidate.log().name()))
        .filter(it ->
            it.log().replicas() == candidate.log().replicas()
                && it.log().writeQuorum()
                    == candidate.log().replication().map(on -> on.quorum().w()).orElse(1))
        .filter(it -> it.log().level().equals(candidate.log().level().name()));
  }
}

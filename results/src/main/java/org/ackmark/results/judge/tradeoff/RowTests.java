package org.ackmark.results.judge.tradeoff;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.MeasuredLoad;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Failure;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.tradeoff.RowLoss.Check;
import org.ackmark.results.judge.tradeoff.RowLoss.Extent;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;

/** The crash tests of the very log, quorum and build that an observation measured. Immutable. */
final class RowTests {
  static final String TIME_UNTESTED = "the time limit was not tested: run sudo ackmark crash";

  private final Observation observation;
  private final Point point;
  private final MeasuredLoad load;
  private final Optional<Replication> quorum;
  private final List<CrashRow> ofLog;
  private final List<ReplicaLoss> ofReplicas;
  private final List<ReplicaLoss> ofStore;

  RowTests(Observation observation, Losses alone, ReplicaLosses replicated) {
    this.observation = observation;
    this.point = observation.point();
    this.load = MeasuredLoad.of(observation);
    this.quorum = Replication.of(point);
    boolean tested = observation.arm() == null && !isThirdPartyStore();
    this.ofLog = tested && quorum.isEmpty() ? alone.rows(point.variant()).toList() : List.of();
    this.ofReplicas = tested ? replicated.rowsOf(point) : List.of();
    this.ofStore = tested ? replicated.storesOf(point) : List.of();
  }

  /** Returns whether the log has no files. */
  boolean inMemory() {
    return point.guarantee() == Guarantee.NOTHING
        && (point.variant().equals("memory") || (quorum.isEmpty() && knob("lagNs") != null));
  }

  /** Returns the log's limit on what it has acknowledged and not synced; empty if it has none. */
  Optional<LossBound> limit() {
    if (!ofLog.isEmpty()) {
      return Optional.of(ofLog.getFirst().log().window()).filter(LossBound::isLimited);
    }
    boolean applies =
        ofStore.isEmpty()
            ? syncsAtAnInterval() && point.guarantee() != Guarantee.NOTHING
            : ofStore.stream().anyMatch(ReplicaLoss::bounded);
    return Optional.of(LossBound.of(knob("lagNs"), knob("lagBytes")))
        .filter(it -> applies && it.isLimited());
  }

  private boolean syncsAtAnInterval() {
    return observation.knobs().text(CrashedLog.POLICY).equals(Optional.of("INTERVAL"));
  }

  /** Returns the claim with what the tests say. One that refutes it outweighs all others. */
  RowLoss check(Failure failure, RowLoss claim) {
    if (failure == Failure.POWER && CountedSyncs.violation(observation).isPresent()) {
      return with(claim, Check.BROKEN, 0, "the disk completed too few syncs for these commits");
    }
    return Stream.of(
            byCuts(ofStore, ReplicaLoss::confirmed, failure, claim),
            byLog(failure, claim),
            byCuts(ofReplicas, row -> confirms(row, claim.extent()), failure, claim))
        .flatMap(found -> found)
        .max(Comparator.comparing(RowLoss::check))
        .orElseGet(
            () -> with(claim, Check.UNTESTED, 0, uncovered(failure).orElseGet(this::remedy)));
  }

  /** Returns whether so many machines of its store both stayed away and rebooted often enough. */
  boolean failed(int machines) {
    return ofStore.stream()
        .anyMatch(it ->
            it.fate() == Fate.AWAY_OR_BACK
                && it.failing().size() == machines
                && it.cuts() >= 2 * ReplicaLoss.MIN_CUTS);
  }

  private Optional<String> uncovered(Failure failure) {
    return ofLog.stream()
        .filter(row -> decides(row, failure))
        .flatMap(row -> load.gap(row).stream())
        .map(Gap::text)
        .findFirst();
  }

  private static Stream<RowLoss> byCuts(
      List<ReplicaLoss> rows, Predicate<ReplicaLoss> confirms, Failure failure, RowLoss claim) {
    return rows.stream()
        .filter(it -> it.failure() == failure && (it.broken() || confirms.test(it)))
        .map(it ->
            it.broken()
                ? with(claim, Check.BROKEN, it.cuts(), it.violation())
                : with(claim, Check.CONFIRMED, it.cuts(), claim.caveat())
                    .withCoverage(it.coverage()));
  }

  /** The store on a built-in log has a test of its own, so that of its log can only refute. */
  private Stream<RowLoss> byLog(Failure failure, RowLoss claim) {
    return ofLog.stream()
        .filter(row -> decides(row, failure) && load.gap(row).isEmpty())
        .filter(row -> row.broken() || isThirdParty() || !point.benchmark().startsWith("store"))
        .sorted(Comparator.comparing(CrashRow::crashClass))
        .map(row -> {
          long states = row.outcome().statesDistinct();
          if (row.knownFlaws() != null) {
            return with(
                claim, Check.FLAWED, states, LossLabels.knownFlaws(List.of(row)).orElseThrow());
          }
          if (row.broken()) {
            return with(claim, Check.BROKEN, states, LossLabels.violation(row));
          }
          boolean untimed = claim.maxNs() != null && row.crashClass() == CrashClass.SIMULATED;
          return with(claim, Check.CONFIRMED, states, untimed ? TIME_UNTESTED : claim.caveat())
              .withCoverage(row.outcome().coverage());
        });
  }

  /** The simulation kills processes as well as it cuts the power. */
  private static boolean decides(CrashRow row, Failure failure) {
    CrashClass crash = row.crashClass();
    boolean killed = failure == Failure.PROCESS;
    if (row.broken()) {
      return killed == crash.coveredBy(Guarantee.PROCESS_CRASH);
    }
    return row.judged().passed()
        && (crash == CrashClass.SIMULATED
            || crash == (killed ? CrashClass.KILL : CrashClass.POWER));
  }

  /** The cuts of a bare log do not check its limits. */
  private static boolean confirms(ReplicaLoss row, Extent extent) {
    boolean sameFailure =
        row.fate() == Fate.AWAY
            ? row.failing().equals(List.of(0))
            : row.failing().size() == row.log().replicas();
    return sameFailure
        && (row.lost() ? extent == Extent.UNBOUNDED : extent == Extent.NONE && row.confirmed());
  }

  private String remedy() {
    if (observation.arm() != null) {
      return "compared builds are not crashed: run each build by itself";
    }
    if (quorum.filter(on -> !on.protocol().equals("log")).isPresent()) {
      return "run does not crash this protocol: see ackmark quorum --help";
    }
    if (inMemory()) {
      return "replicas without files are not crashed: try --variant buffered";
    }
    if (isThirdPartyStore()) {
      return "run does not crash this store: give ackmark crash a driver for it";
    }
    return isThirdParty()
        ? "to test this log, run sudo ackmark crash on it"
        : "to test it, repeat the run with -p powerCuts=2s";
  }

  private boolean isThirdParty() {
    return observation.knobs().value(CrashedLog.CODE_VERSION).isPresent();
  }

  /** Such a store shares its name with a log, but not its code and settings. */
  private boolean isThirdPartyStore() {
    return isThirdParty()
        && point.benchmark().startsWith("store")
        && observation.knobs().value(CrashedLog.GROWS).isEmpty();
  }

  private Long knob(String name) {
    return observation.knobs().number(name).orElse(null);
  }

  private static RowLoss with(RowLoss claim, Check check, long crashes, String caveat) {
    return claim.with().check(check).crashes(crashes).caveat(caveat).coverage(null).build();
  }
}

package org.ackmark.results.judge.tradeoff;

import java.util.List;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLoss.Failure;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.tradeoff.RowLoss.Check;
import org.ackmark.results.judge.tradeoff.RowLoss.Extent;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;

/**
 * The crash tests and the doctor's findings from which a run knows what its logs lose. The extent
 * of a loss follows from a log's design; {@link RowTests} confirm or refute it. Immutable.
 */
public record LossEvidence(Losses alone, ReplicaLosses replicated, List<Finding> findings) {
  public static final LossEvidence NONE =
      new LossEvidence(Losses.unknown(), ReplicaLosses.NONE, List.of());

  static final String ONLY_ONE = "this run did not test the failure of more machines";
  static final String STOPS = "but writes stop, because each needs all replicas";
  static final String TIME_OF_EACH =
      "if a replica lags behind, the limit in time can be exceeded, but not the count";

  /** No copy is left, which needs no test. */
  private static final RowLoss ALL = claim(Extent.ALL, null).withCheck(Check.CONFIRMED);

  private static final RowLoss DROPPED =
      claim(Extent.UNBOUNDED, LossLabels.SYNCS_DROPPED).withCheck(Check.CONFIRMED);

  /** Returns what the log of one point loses. Too few syncs in any block break its guarantee. */
  public Survival of(List<Observation> ofPoint) {
    return of(
        ofPoint.stream()
            .filter(it -> CountedSyncs.violation(it).isPresent())
            .findFirst()
            .orElse(ofPoint.getFirst()));
  }

  /** Returns what the log of an observation loses, with its settings and its quorum. */
  public Survival of(Observation observation) {
    RowTests tests = new RowTests(observation, alone, replicated);
    Point point = observation.point();
    RowLoss process = tests.inMemory() ? ALL : tests.check(Failure.PROCESS, processClaim(point));
    RowLoss power = tests.inMemory() ? ALL : powerLoss(point, tests);
    RowLoss away = machineLoss(point, tests);
    return new Survival(process, power, away, mayFail(point, tests, power, away));
  }

  /** Returns what the log of an observation loses by its design, as if tests had confirmed that. */
  public Survival byDesign(Observation observation) {
    RowTests tests = new RowTests(observation, Losses.unknown(), ReplicaLosses.NONE);
    Point point = observation.point();
    RowLoss power = dropsSyncs(point) ? DROPPED : powerClaim(point, tests);
    RowLoss away =
        Replication.of(point)
            .filter(on -> on.replicas() > 1)
            .map(LossEvidence::withoutLeader)
            .orElse(ALL);
    return new Survival(
        tests.inMemory() ? ALL : processClaim(point).withCheck(Check.CONFIRMED),
        tests.inMemory() ? ALL : power.withCheck(Check.CONFIRMED),
        away.withCheck(Check.CONFIRMED),
        null);
  }

  private static RowLoss processClaim(Point point) {
    return claim(point.guarantee() == Guarantee.NOTHING ? Extent.UNBOUNDED : Extent.NONE, null);
  }

  private static RowLoss powerClaim(Point point, RowTests tests) {
    return point.guarantee() == Guarantee.POWER_LOSS
        ? claim(Extent.NONE, null)
        : tests.limit().map(it -> bounded(point, it)).orElse(claim(Extent.UNBOUNDED, null));
  }

  private static MayFail mayFail(Point point, RowTests tests, RowLoss power, RowLoss away) {
    boolean synced = point.guarantee() == Guarantee.POWER_LOSS;
    int machines = Replication.mayFail(point);
    if (away.check() == Check.BROKEN) {
      return new MayFail(0, away);
    }
    if (machines == 0) {
      boolean needsAll =
          Replication.of(point)
              .filter(on -> on.replicas() > 1 && on.writeQuorum() == on.replicas())
              .isPresent();
      MayFail.Effect ofStop = away.check() == Check.CONFIRMED ? MayFail.Effect.STOP : null;
      return new MayFail(0, ALL, needsAll ? ofStop : MayFail.Effect.LOSS);
    }
    if (synced && !power.nothing()) { // the count relies on syncs that do not hold
      return new MayFail(0, power);
    }
    if (away.check() == Check.UNTESTED || tests.failed(machines)) {
      return new MayFail(machines, away);
    }
    // The tests took only the leader away, and rebooted all machines at once.
    return synced && power.check() == Check.CONFIRMED
        ? new MayFail(1, away.withCaveat(machines > 1 ? ONLY_ONE : null))
        : new MayFail(machines, claim(Extent.NONE, "to test reboots, repeat the run"));
  }

  private RowLoss powerLoss(Point point, RowTests tests) {
    RowLoss tested = tests.check(Failure.POWER, powerClaim(point, tests));
    return dropsSyncs(point) && tested.check() != Check.BROKEN ? DROPPED : tested;
  }

  private static RowLoss bounded(Point point, LossBound limit) {
    boolean oneSize = point.recordBytes() > 0 && point.recordSizes().isEmpty();
    boolean mayLag =
        Replication.of(point)
            .filter(on -> !limit.onReplicas(on.replicas(), on.writeQuorum()).equals(limit))
            .isPresent();
    return claim(Extent.BOUNDED, mayLag ? TIME_OF_EACH : null)
        .withMaxNs(limit.nsOrNull())
        .withMaxBytes(limit.bytesOrNull())
        .withMaxCommits(
            oneSize && limit.bytesOrNull() != null ? limit.bytes() / point.recordBytes() : null);
  }

  private RowLoss machineLoss(Point point, RowTests tests) {
    return Replication.of(point)
        .filter(on -> on.replicas() > 1)
        .map(on -> tests.check(Failure.MACHINE, withoutLeader(on)))
        .orElse(ALL);
  }

  private static RowLoss withoutLeader(Replication on) {
    if (on.writeQuorum() == 1) {
      return claim(Extent.UNBOUNDED, null);
    }
    return claim(Extent.NONE, on.writeQuorum() == on.replicas() ? STOPS : null);
  }

  /** The disks of followers do not matter to a log that has none. */
  private boolean dropsSyncs(Point point) {
    boolean followed = Replication.of(point).filter(on -> on.replicas() > 1).isPresent();
    return SyncDoubts.of(findings.stream().filter(it -> followed || it.node() == null).toList())
        .dropped()
        .isPresent();
  }

  private static RowLoss claim(Extent extent, String caveat) {
    return new RowLoss(extent, null, null, null, Check.UNTESTED, 0, caveat, null);
  }
}

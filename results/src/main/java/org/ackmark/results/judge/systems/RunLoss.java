package org.ackmark.results.judge.systems;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.model.Checks;

/**
 * Summarises the data loss across all crash states (possible disk contents after a crash) of one
 * crash test run. Immutable.
 *
 * @param states the number of distinct states tested after a kernel crash or power loss
 * @param losing states in which an acknowledged commit was missing
 * @param damaged states that could not be recovered, or held data that was never written
 * @param refused damaged states that could not be recovered; 0 if absent
 * @param late states in which recovery timed out, which are included in {@code refused}; 0 if
 *     absent
 * @param torn damaged states in which only an unacknowledged commit was wrong; 0 if absent
 * @param lostCommits the largest number of commits that a state lost
 * @param lostNs the longest time from the oldest lost commit to the newest
 * @param lostWhole whether any state lost nearly all commits of the run. Absent in older results,
 *     and if the test rather than the log decided when to sync
 * @param methodVersion version of the method that timed the losses. Absent in older results, which
 *     subtracted a delay from each time span
 */
public record RunLoss(
    Instant endedAt,
    long states,
    long losing,
    long damaged,
    Long refused,
    Long late,
    Long torn,
    long lostCommits,
    long lostNs,
    Boolean lostWhole,
    Integer methodVersion) {
  public RunLoss {
    Checks.present("endedAt", endedAt);
    Checks.atLeast(1, "states", states);
    Checks.atLeast(0, "losing", losing);
    refused = refused == null ? 0 : refused;
    late = late == null ? 0 : late;
    torn = torn == null ? 0 : torn;
    Checks.atLeast(0, "torn", torn);
    Checks.atLeast(0, "late", late);
    Checks.atLeast(late, "refused", refused);
    Checks.atLeast(refused + torn, "damaged", damaged);
    Checks.atLeast(0, "lostCommits", lostCommits);
    Checks.atLeast(0, "lostNs", lostNs);
    if ((losing == 0) != (lostCommits == 0)) {
      throw new IllegalArgumentException("losing=" + losing + " lostCommits=" + lostCommits);
    }
  }

  /** Sums the rows of one run, one for each kind of crash. At least one must have an outcome. */
  public static RunLoss of(Instant endedAt, List<CrashRow> rows) {
    Stream<RunLoss> tested =
        rows.stream().filter(row -> row.outcome() != null).map(row -> of(endedAt, row.outcome()));
    return Checks.present("outcome", tested.reduce(RunLoss::and).orElse(null));
  }

  private static RunLoss of(Instant endedAt, CrashOutcome outcome) {
    return new RunLoss(
        endedAt,
        outcome.statesDistinct(),
        outcome.statesLosing(),
        outcome.damaged(),
        outcome.refusedStarts(),
        outcome.lateStarts(),
        outcome.tornTails(),
        outcome.lostRecords().max(),
        outcome.lossWindowNs() == null ? 0 : outcome.lossWindowNs().max(),
        outcome.runsLostWhole() == null ? null : outcome.lostAWholeRun(),
        CrashOutcome.METHOD_VERSION);
  }

  private RunLoss and(RunLoss other) {
    return new RunLoss(
        endedAt,
        states + other.states,
        losing + other.losing,
        damaged + other.damaged,
        refused + other.refused,
        late + other.late,
        torn + other.torn,
        Math.max(lostCommits, other.lostCommits),
        Math.max(lostNs, other.lostNs),
        Boolean.TRUE.equals(other.lostWhole) ? other.lostWhole : lostWhole,
        CrashOutcome.METHOD_VERSION);
  }

  boolean lostNothing() {
    return losing == 0 && damaged == 0;
  }

  /** Returns the damaged states that were neither refused nor only torn. */
  long wrong() {
    return damaged - refused - torn;
  }
}

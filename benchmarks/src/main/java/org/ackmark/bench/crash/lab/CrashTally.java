package org.ackmark.bench.crash.lab;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.StateVerdict.LostRecords;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.Spread;

/**
 * Aggregates crash test results for one combination of log, kind of crash and file system.
 * Thread-safe.
 */
public final class CrashTally {
  /**
   * A loss of at least this fraction of a run's records counts as a total loss. The states are a
   * sample, so the worst one may lie somewhat before the end of the run.
   */
  private static final double WHOLE = 0.75;

  /** Losing all of a shorter run does not show that the loss is unbounded. */
  private static final long MIN_WHOLE_RECORDS = 100;

  private final Set<Long> hashes = new HashSet<>(); // guarded by this, as is all below
  private final List<State> states = new ArrayList<>();
  private final Map<ContentFault, Long> faults = new EnumMap<>(ContentFault.class);
  private final Set<FailureGroups.Group> groups = new HashSet<>();
  private int runs;
  private int runsBegun; // with those that did not count
  private long tried;
  private int runsLostWhole; // excludes the newest run
  private int firstOfRun; // index of the newest run's first state
  private final List<Long> hashesOfRun = new ArrayList<>(); // those that the newest run added
  private int runsBeforeRun;
  private long triedBeforeRun;
  private boolean forcedSyncs;
  private Coverage coverage; // null for a program
  private Coverage coverageBeforeRun;

  private record State(long acknowledgedLsn, LostRecords loss, long recoveryNs) {}

  /** Begins a run, to which the following states belong. */
  public synchronized void addRun() {
    addUncountedRun();
    runs++;
  }

  /** Begins a run that is no evidence for a verdict of "none"; see {@link #addUncounted}. */
  public synchronized void addUncountedRun() {
    runsBegun++;
    runsLostWhole = runsLostWhole();
    firstOfRun = states.size();
    hashesOfRun.clear();
    runsBeforeRun = runs;
    triedBeforeRun = tried;
    coverageBeforeRun = coverage;
  }

  /** Forgets the newest run, in which no state may have had a fault. */
  synchronized void discardRun() {
    states.subList(firstOfRun, states.size()).clear();
    hashesOfRun.forEach(hashes::remove);
    runs = runsBeforeRun;
    tried = triedBeforeRun;
    coverage = coverageBeforeRun;
  }

  /**
   * Notes that the workload forces syncs that the log would not make, so that the size of a loss
   * says nothing about the log.
   */
  public synchronized void noteForcedSyncs() {
    forcedSyncs = true;
  }

  /** Adds what a log did in the newest run. */
  public synchronized void cover(Coverage more) {
    coverage = coverage == null ? more : coverage.plus(more);
  }

  private int runsLostWhole() {
    List<State> run = states.subList(firstOfRun, states.size());
    long acknowledged = run.stream().mapToLong(State::acknowledgedLsn).max().orElse(0);
    long lost = run.stream().mapToLong(state -> state.loss.records()).max().orElse(0);
    boolean whole = lost >= MIN_WHOLE_RECORDS && lost >= WHOLE * acknowledged;
    return runsLostWhole + (whole ? 1 : 0);
  }

  /**
   * Adds a state after its recovery. A repeated state only counts as tried, unless it has a loss or
   * a fault, because more records may have been acknowledged since. The loss of a state with a
   * fault is not counted.
   */
  public synchronized void add(long hash, StateVerdict verdict) {
    tried++;
    if (hashes.add(hash)) {
      hashesOfRun.add(hash);
    } else if (verdict.isIntact()) {
      return;
    }
    keep(verdict);
  }

  /** Adds the loss or the fault of a state, if it has one, without counting it as distinct. */
  public synchronized void addUncounted(StateVerdict verdict) {
    if (!verdict.isIntact()) {
      tried++;
      keep(verdict);
    }
  }

  private void keep(StateVerdict verdict) {
    RecoveryFinding found = verdict.found();
    faults.merge(found.fault(), 1L, Long::sum);
    states.add(
        new State(
            verdict.ackedLsn(),
            found.valid() ? verdict.loss() : LostRecords.NONE,
            found.recoveryNs()));
  }

  /** Notes the group of a failing state. A third-party log must have one for each. */
  public synchronized void blame(FailureGroups.Group group) {
    groups.add(group);
  }

  /** Returns the row of a test with meaningful times. There must be a state. */
  public synchronized CrashRow row(CrashedLog log, CrashClass crashClass, String fileSystem) {
    // A Java log has a run that is longer than its window, so losing all of a shorter one says
    // nothing.
    boolean outlasted = coverage != null && log.statedWindowNs() != null;
    CrashRow row =
        CrashRow.of(
            log,
            crashClass,
            fileSystem,
            outlasted ? outcome(true).withRunsLostWhole(0) : outcome(true));
    return groups.stream().allMatch(it -> it.known)
        ? row.withKnownFlaws(groups.stream().map(FailureGroups.Group::name).sorted().toList())
        : row;
  }

  synchronized int runsBegun() {
    return runsBegun;
  }

  public synchronized long tried() {
    return tried;
  }

  public synchronized long distinct() {
    return hashes.size();
  }

  /** Returns whether there are enough states to conclude that a log loses nothing. */
  public synchronized boolean isTelling() {
    return CrashOutcome.isConclusive(runs, hashes.size());
  }

  /**
   * Returns the summary of all states.
   *
   * @param timed whether times are meaningful, which they are not on a simulated disk
   * @throws IllegalStateException if there is no state
   */
  public synchronized CrashOutcome outcome(boolean timed) {
    if (tried == 0) {
      throw new IllegalStateException("no crash state was tested");
    }
    long torn = faults.getOrDefault(ContentFault.TORN_TAIL, 0L);
    long late = faults.getOrDefault(ContentFault.LATE, 0L);
    return new CrashOutcome(
        Math.max(1, runs), // a finding needs a run and a state, even if none was counted
        tried,
        Math.max(1, hashes.size()),
        spread(State::acknowledgedLsn),
        states.stream().filter(state -> state.loss.records() > 0).count(),
        spread(state -> state.loss.records()),
        spread(state -> state.loss.bytes()),
        timed ? spread(state -> state.loss.windowNs()) : null,
        timed ? spread(state -> state.loss.ageNs()) : null,
        faults.getOrDefault(ContentFault.HOLE, 0L),
        faults.getOrDefault(ContentFault.PHANTOM, 0L),
        faults.getOrDefault(ContentFault.WRONG_BYTES, 0L) + torn,
        faults.getOrDefault(ContentFault.REFUSED, 0L) + late,
        late,
        torn,
        spread(State::recoveryNs),
        timed && !forcedSyncs ? runsLostWhole() : null,
        CrashOutcome.METHOD_VERSION,
        coverage);
  }

  private Spread spread(ToLongFunction<State> value) {
    return Spread.of(states.stream().mapToLong(value).toArray());
  }
}

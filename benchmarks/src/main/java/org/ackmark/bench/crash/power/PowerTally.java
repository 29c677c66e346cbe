package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.ackmark.bench.crash.driver.Confirmation;
import org.ackmark.bench.crash.killed.VictimRunner.LogFailedException;
import org.ackmark.bench.crash.lab.CrashLoop;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.FailureGroups.Group;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.Symptom;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashedLog;

/**
 * Checks crash states of recorded runs, and counts them as kernel crashes and as power losses. Each
 * check blocks until all lanes are free again. Not thread-safe.
 */
final class PowerTally {
  private final RecoveryLanes lanes;
  private final TestedFileSystem testedFs;
  private final SmallestFailures failures;
  private final SplittableRandom random;
  private final CrashNotes notes;
  private final String fileSystem;
  private final Map<CrashClass, CrashTally> rows = new EnumMap<>(CrashClass.class);
  private final Set<CrashClass> broken = ConcurrentHashMap.newKeySet();
  private final CrashLoop loop = new CrashLoop();
  private volatile long maxCounted = Long.MAX_VALUE;
  private volatile boolean lost;
  private long salt; // equal hashes of different runs are different states

  PowerTally(
      PowerHarness harness,
      SmallestFailures failures,
      SplittableRandom random,
      CrashedLog log,
      CrashNotes notes) {
    this.notes = notes;
    this.fileSystem = harness.testedFs().type().text();
    EnumSet.of(CrashClass.KERNEL, notes.scope.worst())
        .forEach(each -> rows.put(each, notes.tally(log, each, fileSystem)));
    this.lanes = harness.lanes();
    this.testedFs = harness.testedFs();
    this.failures = failures;
    this.random = random;
  }

  CrashTally of(CrashClass crashClass) {
    return rows.get(crashClass);
  }

  CrashTally worst() {
    return of(notes.scope.worst());
  }

  Map<CrashClass, CrashTally> rows() {
    return rows;
  }

  /** Returns whether a new flaw did worse than tear the records after the acknowledged ones. */
  boolean hasLost() {
    return lost;
  }

  boolean hasFailedFast() {
    return lost && notes.scope.failsFast();
  }

  boolean isBroken(CrashClass crashClass) {
    return broken.contains(crashClass);
  }

  CrashLoop loop() {
    return loop;
  }

  /** Stops counting intact states just before they would make a pass. */
  void stayBelowAPass() {
    maxCounted = CrashOutcome.MIN_STATES - 1;
  }

  /** Returns whether no further state is worth checking. */
  boolean isSettled() {
    return loop.isOver() || broken.containsAll(rows.keySet());
  }

  /** Begins a run, to which the following states belong. */
  void beginRun() {
    rows.values().forEach(CrashTally::addRun);
    salt = random.nextLong();
  }

  void cover(Coverage coverage) {
    rows.values().forEach(each -> each.cover(coverage));
  }

  /** Ends a run. Returns whether a delay has made it worthless, so that it must be repeated. */
  boolean endRun() {
    return loop.endRun(rows.values().toArray(CrashTally[]::new));
  }

  /** Checks states of the current run until there are enough. */
  void check(CrashableRun run, List<StateSelection.Chosen> states, BooleanSupplier enough)
      throws IOException, InterruptedException {
    judge(
        run,
        allowed(run, states),
        () -> loop.isOver() || enough.getAsBoolean(),
        (chosen, verdict, lane) -> {
          count(chosen, verdict);
          note(run, chosen.state(), verdict, lane);
          countAsPowerLoss(run, chosen.state(), verdict);
        });
  }

  /** Checks the states of the current run that only a disk with FUA can leave. */
  void checkWithFua(CrashableRun run) throws IOException, InterruptedException {
    if (rows.containsKey(CrashClass.POWER)) {
      List<CrashState> states =
          new FuaCrashes(run.trace(), run.calls().list()).states(run::acknowledged);
      check(run, StateSelection.these(run.trace(), states), () -> isBroken(CrashClass.POWER));
    }
  }

  /**
   * Checks a whole stepped run. A device may keep all its writes in a power loss too, so each state
   * counts for both kinds of crash. Time limits that the pauses decide are left to the other runs.
   */
  void check(SteppedRun stepped, BooleanSupplier overdue) throws IOException, InterruptedException {
    CrashableRun run = stepped.run();
    boolean counts =
        worst().isTelling(); // these states drop no write, and must not replace those that do
    beginRun();
    judge(
        run,
        StateSelection.these(run.trace(), stepped.states()),
        () -> isSettled() || overdue.getAsBoolean(),
        (chosen, verdict, lane) -> {
          for (CrashState state : List.of(chosen.state().asPowerLoss(), chosen.state())) {
            if (rows.containsKey(state.crashClass())
                && !verdict.isUndecided(run.log(), state.crashClass())
                && (counts || !verdict.isIntact())) {
              of(state.crashClass()).add(chosen.fingerprint() ^ salt, verdict);
              note(run, state, verdict, lane);
            }
          }
        });
    endRun();
  }

  /**
   * Checks a run whose states all hold the files from before it. They show what the subject loses,
   * but not that it recovers from anything.
   */
  void checkUncounted(CrashableRun run) throws IOException, InterruptedException {
    rows.values().forEach(CrashTally::addUncountedRun);
    judge(
        run,
        allowed(run, StateSelection.these(run.trace(), run.suspicious())),
        () -> false,
        (chosen, verdict, lane) -> {
          of(chosen.state().crashClass()).addUncounted(verdict);
          note(run, chosen.state(), verdict, lane);
          countAsPowerLoss(run, chosen.state(), verdict);
        });
  }

  /** Counts only the states that break the guarantee: this run would distort the size of a loss. */
  void checkGuarantee(CrashableRun run, List<CrashState> states)
      throws IOException, InterruptedException {
    rows.values().forEach(CrashTally::addUncountedRun);
    judge(
        run,
        allowed(run, StateSelection.these(run.trace(), states)),
        this::isSettled,
        (chosen, verdict, lane) -> {
          if (verdict.breaks(run.log(), chosen.state().crashClass())) {
            of(chosen.state().crashClass()).addUncounted(verdict);
            note(run, chosen.state(), verdict, lane);
            countAsPowerLoss(run, chosen.state(), verdict);
          }
        });
  }

  private void judge(
      CrashableRun run,
      List<StateSelection.Chosen> states,
      BooleanSupplier enough,
      RecoveryLanes.Listener listener)
      throws IOException, InterruptedException {
    lanes.judge(run, states, enough, listener);
    run.confirming().flatMap(Confirmation::gap).ifPresent(loop::stop);
  }

  private synchronized void count(StateSelection.Chosen chosen, StateVerdict verdict) {
    CrashTally tally = of(chosen.state().crashClass());
    if (tally.distinct() < maxCounted) {
      tally.add(chosen.fingerprint() ^ salt, verdict);
    } else {
      tally.addUncounted(verdict);
    }
  }

  /** A test of kernel crashes keeps the moments that were chosen, but drops no write. */
  private List<StateSelection.Chosen> allowed(
      CrashableRun run, List<StateSelection.Chosen> states) {
    return rows.containsKey(CrashClass.POWER)
        ? states
        : StateSelection.these(
            run.trace(), states.stream().map(it -> it.state().asKernelCrash()).distinct().toList());
  }

  /** A power loss can leave the very state in which a crash of the kernel has failed. */
  private void countAsPowerLoss(CrashableRun run, CrashState state, StateVerdict verdict) {
    if (state.crashClass() != notes.scope.worst() && verdict.breaks(run.log(), CrashClass.POWER)) {
      worst().addUncounted(verdict);
      var _ = blame(run.log(), CrashClass.POWER, verdict, run.symptom(state, verdict));
    }
  }

  private void note(CrashableRun run, CrashState state, StateVerdict verdict, RecoveryLane lane)
      throws IOException {
    boolean breaks = verdict.breaks(run.log(), state.crashClass());
    Group group =
        breaks ? blame(run.log(), state.crashClass(), verdict, run.symptom(state, verdict)) : null;
    // A known flaw must not keep a delayed run from being repeated.
    if (group == null
        || !group.known
        || verdict.found().fault() == RecoveryFinding.ContentFault.LATE) {
      loop.note(verdict, run.log(), state.crashClass());
    }
    if (breaks) {
      failures.add(run, state, verdict, lane, group);
    }
  }

  /** Notes a failure for its row, and returns its group; null without a symptom. */
  private Group blame(
      CrashedLog log, CrashClass crash, StateVerdict verdict, Optional<Symptom> symptom) {
    Optional<Group> group = symptom.map(it -> notes.groups.add(log.variant(), fileSystem, it));
    group.ifPresent(of(crash)::blame);
    if (group.filter(it -> it.known).isEmpty()) {
      broken.add(crash);
      if (crash == notes.scope.worst()
          && verdict.found().fault() != RecoveryFinding.ContentFault.TORN_TAIL) {
        lost = true;
      }
    }
    return group.orElse(null);
  }

  /** Counts a run that ended without a crash. */
  void add(PowerTrial.Runs runs, LogFailedException failure) {
    CrashClass crash = notes.scope.worst();
    StateVerdict failed = new StateVerdict(failure.found(), 0);
    worst().addRun();
    worst().add(random.nextLong(), failed);
    loop.note(failed, runs.log(), crash);
    failures.add(
        SmallestFailures.beforeAnyCrash(crash, testedFs, failure),
        blame(
            runs.log(),
            crash,
            failed,
            runs.thirdParty().map(_ -> Symptom.of("power", failed, List::of))));
  }

  CrashRow row(CrashedLog log, CrashClass crashClass) {
    return loop.row(log, crashClass, fileSystem, of(crashClass));
  }
}

package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.ackmark.bench.crash.killed.VictimRunner.LogFailedException;
import org.ackmark.bench.crash.lab.CrashLoop;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.results.crash.Coverage;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashOutcome;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.CrashedLog;

/**
 * Checks crash states of recorded runs, and counts them as kernel crashes and as power losses. Each
 * check blocks until all lanes are free again. Not thread-safe.
 */
final class PowerTally {
  private final PowerHarness harness;
  private final SmallestFailures failures;
  private final SplittableRandom random;
  private final CrashTally kernel;
  private final CrashTally power;
  private final Set<CrashClass> broken = ConcurrentHashMap.newKeySet();
  private final CrashLoop loop = new CrashLoop();
  private volatile long maxCounted = Long.MAX_VALUE;
  private volatile boolean lostInPowerLoss;
  private long salt; // equal hashes of different runs are different states

  PowerTally(
      PowerHarness harness,
      SmallestFailures failures,
      SplittableRandom random,
      Function<CrashClass, CrashTally> tallies) {
    this.kernel = tallies.apply(CrashClass.KERNEL);
    this.power = tallies.apply(CrashClass.POWER);
    this.harness = harness;
    this.failures = failures;
    this.random = random;
  }

  CrashTally of(CrashClass crashClass) {
    return crashClass == CrashClass.KERNEL ? kernel : power;
  }

  /** Returns whether a power loss did worse than tear the records after the acknowledged ones. */
  boolean hasLostInPowerLoss() {
    return lostInPowerLoss;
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
    return loop.isOver() || (isBroken(CrashClass.KERNEL) && isBroken(CrashClass.POWER));
  }

  /** Begins a run, to which the following states belong. */
  void beginRun() {
    kernel.addRun();
    power.addRun();
    salt = random.nextLong();
  }

  void cover(Coverage coverage) {
    kernel.cover(coverage);
    power.cover(coverage);
  }

  /** Ends a run. Returns whether a delay has made it worthless, so that it must be repeated. */
  boolean endRun() {
    return loop.endRun(kernel, power);
  }

  /** Checks states of the current run until there are enough. */
  void check(CrashableRun run, List<StateSelection.Chosen> states, BooleanSupplier enough)
      throws IOException, InterruptedException {
    harness
        .lanes()
        .judge(
            run,
            states,
            () -> loop.isOver() || enough.getAsBoolean(),
            (chosen, verdict, lane) -> {
              count(chosen, verdict);
              note(run, chosen.state(), verdict, lane);
            });
  }

  /**
   * Checks a whole stepped run. A device may keep all its writes in a power loss too, so each state
   * counts for both kinds of crash. Time limits that the pauses decide are left to the other runs.
   */
  void check(SteppedRun stepped, BooleanSupplier overdue) throws IOException, InterruptedException {
    DriverRun run = stepped.run();
    boolean counts =
        power.isTelling(); // these states drop no write, and must not replace those that do
    beginRun();
    harness
        .lanes()
        .judge(
            run,
            StateSelection.these(run.trace(), stepped.states()),
            () -> isSettled() || overdue.getAsBoolean(),
            (chosen, verdict, lane) -> {
              for (CrashState state : List.of(chosen.state().asPowerLoss(), chosen.state())) {
                if (!verdict.isUndecided(run.log(), state.crashClass())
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
    kernel.addUncountedRun();
    power.addUncountedRun();
    harness
        .lanes()
        .judge(
            run,
            StateSelection.these(run.trace(), run.suspicious()),
            () -> false,
            (chosen, verdict, lane) -> {
              of(chosen.state().crashClass()).addUncounted(verdict);
              note(run, chosen.state(), verdict, lane);
            });
  }

  private synchronized void count(StateSelection.Chosen chosen, StateVerdict verdict) {
    CrashTally tally = of(chosen.state().crashClass());
    if (tally.distinct() < maxCounted) {
      tally.add(chosen.fingerprint() ^ salt, verdict);
    } else {
      tally.addUncounted(verdict);
    }
  }

  private void note(CrashableRun run, CrashState state, StateVerdict verdict, RecoveryLane lane)
      throws IOException {
    loop.note(verdict, run.log(), state.crashClass());
    if (verdict.breaks(run.log(), state.crashClass())) {
      broken.add(state.crashClass());
      if (state.crashClass() == CrashClass.POWER
          && verdict.found().fault() != RecoveryFinding.ContentFault.TORN_TAIL) {
        lostInPowerLoss = true;
      }
      failures.add(run, state, verdict, lane);
    }
  }

  /** Counts a run that ended without a crash. */
  void add(CrashedLog log, LogFailedException failure) {
    StateVerdict failed = new StateVerdict(failure.found(), 0);
    power.addRun();
    power.add(random.nextLong(), failed);
    loop.note(failed, log, CrashClass.POWER);
    failures.add(harness.testedFs(), failure);
  }

  CrashRow row(CrashedLog log, CrashClass crashClass) {
    return loop.row(log, crashClass, harness.testedFs().type().text(), of(crashClass));
  }
}

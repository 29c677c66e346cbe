package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import org.ackmark.bench.crash.killed.VictimRunner.LogFailedException;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.DelayedRuns;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.CrashedLog;

/**
 * Runs the power loss test for one log or program on one file system. Records several runs, and
 * checks recovery from simulated crashes in each. Not thread-safe.
 */
final class PowerTrial {
  private static final int RUNS = 4; // the minimum, however few states are wanted
  private static final int MAX_OF_A_RUN = 500;

  /** Each hung recovery takes its whole timeout, and the first has decided the verdict. */
  static final int MAX_HANGS = 3;

  private final PowerHarness harness;
  private final SmallestFailures failures;
  private final SplittableRandom random;
  private final CrashTally kernel = new CrashTally();
  private final CrashTally power = new CrashTally();
  private final AtomicBoolean broken = new AtomicBoolean();
  private final AtomicInteger hangs = new AtomicInteger(); // states whose recovery timed out
  private final DelayedRuns delayed = new DelayedRuns();
  private final AtomicLong discardedNs = new AtomicLong(); // does not count against the budget

  /** Records one run of a subject after another, all on one file system. Not thread-safe. */
  interface Runs {
    CrashedLog log();

    /**
     * Records the next run. Blocks until its power was cut.
     *
     * @throws LogFailedException if a log failed on a working device
     */
    CrashableRun next() throws IOException, InterruptedException;

    /** Makes the next run of the same kind as the last one, which was no evidence. */
    default void repeatKind() {}

    /** Returns whether a kind of run is still untried that may reveal other mistakes. */
    default boolean hasUntriedKind() {
      return false;
    }

    /** Returns whether a run forces syncs that the subject would never make by itself. */
    default boolean forcesSyncs() {
      return false;
    }
  }

  PowerTrial(PowerHarness harness, SmallestFailures failures, SplittableRandom random) {
    this.harness = harness;
    this.failures = failures;
    this.random = random;
  }

  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  /** Records and crashes runs until the budget is spent, or several recoveries have hung. */
  void run(Runs runs, StateBudget budget, CrashNotes notes)
      throws IOException, InterruptedException {
    String where = runs.log().variant() + " on " + harness.testedFs().type().text();
    long startNs = System.nanoTime();
    int states = Math.clamp(budget.states() / RUNS, 1, MAX_OF_A_RUN);
    BooleanSupplier hopeless = () -> hangs.get() >= MAX_HANGS || delayed.hasGivenUp();
    BooleanSupplier enough =
        () -> hopeless.getAsBoolean() || budget.spent(power, startNs + discardedNs.get());
    run(
        runs,
        notes,
        () -> {
          do {
            String failed = broken.get() ? ", guarantee violated" : "";
            notes.progress(where + ": " + power.distinct() + " states" + failed);
            judgeNext(runs, _ -> states, hopeless, enough, notes);
          } while (!enough.getAsBoolean()
              || !broken.get() && !hopeless.getAsBoolean() && runs.hasUntriedKind());
        });
  }

  /**
   * Records one run that counts, and crashes it in at least this many states, if it has them. Half
   * of them are spread over the run, even if there are enough suspicious ones.
   */
  void runOnce(Runs runs, int states, CrashNotes notes) throws IOException, InterruptedException {
    run(
        runs,
        notes,
        () -> {
          // One state may repeat a suspicious one.
          ToIntFunction<CrashableRun> spread =
              each -> Math.max(states / 2, states - each.suspicious().size()) + 1;
          CrashableRun run;
          do {
            run = judgeNext(runs, spread, () -> false, () -> false, notes);
          } while (!run.reachedTheDevice() && !delayed.hasGivenUp());
        });
  }

  /** Records and checks a run, and repeats that while a delay decides a verdict. */
  private CrashableRun judgeNext(
      Runs runs,
      ToIntFunction<CrashableRun> states,
      BooleanSupplier hopeless,
      BooleanSupplier enough,
      CrashNotes notes)
      throws IOException, InterruptedException {
    while (true) {
      long startNs = System.nanoTime();
      CrashableRun run = runs.next();
      judge(run, states.applyAsInt(run), hopeless, enough);
      if (!delayed.endRun(kernel, power)) {
        return run;
      }
      runs.repeatKind();
      discardedNs.addAndGet(System.nanoTime() - startNs);
      notes.begin("  repeating a run of " + runs.log().variant() + ", because it was delayed");
    }
  }

  private void run(Runs runs, CrashNotes notes, Work work)
      throws IOException, InterruptedException {
    if (runs.forcesSyncs()) {
      kernel.noteForcedSyncs();
      power.noteForcedSyncs();
    }
    try {
      work.run();
    } catch (LogFailedException e) {
      power.addRun(); // the run ended without a crash
      StateVerdict failed = new StateVerdict(e.found(), 0);
      power.add(random.nextLong(), failed);
      delayed.add(failed, runs.log(), CrashClass.POWER);
      failures.add(harness.testedFs(), e);
    } finally { // an interrupted run keeps its findings
      notes.add(row(runs.log(), CrashClass.KERNEL, kernel));
      notes.add(row(runs.log(), CrashClass.POWER, power));
      failures.kept().forEach(notes::add);
      failures.warning().ifPresent(notes::warn);
    }
  }

  /** Checks the suspicious states until it is {@code hopeless}, and others until {@code enough}. */
  private void judge(CrashableRun run, int states, BooleanSupplier hopeless, BooleanSupplier enough)
      throws IOException, InterruptedException {
    if (!run.reachedTheDevice()) {
      judgeUncounted(run);
      return;
    }
    kernel.addRun();
    power.addRun();
    long salt = random.nextLong(); // equal hashes of different runs are different states
    Tallying counted = (tally, state, verdict) -> tally.add(state.fingerprint() ^ salt, verdict);
    judge(run, StateSelection.these(run.trace(), run.suspicious()), hopeless, counted);
    judge(
        run,
        StateSelection.these(run.trace(), run.unrecorded()),
        hopeless,
        (tally, state, verdict) -> tally.add(~state.fingerprint() ^ salt, verdict));
    judge(run, StateSelection.of(run.trace(), states, random.nextLong()), enough, counted);
    failures.warnOf(run, harness.lanes().first());
  }

  /**
   * Checks a run whose states all hold the files from before it. They show what the subject loses,
   * but not that it recovers from anything.
   */
  private void judgeUncounted(CrashableRun run) throws IOException, InterruptedException {
    kernel.addUncountedRun();
    power.addUncountedRun();
    judge(
        run,
        StateSelection.these(run.trace(), run.suspicious()),
        () -> false,
        (tally, state, verdict) -> tally.addUncounted(verdict));
  }

  private interface Tallying {
    void add(CrashTally tally, StateSelection.Chosen state, StateVerdict verdict);
  }

  private void judge(
      CrashableRun run,
      List<StateSelection.Chosen> chosen,
      BooleanSupplier enough,
      Tallying tallying)
      throws IOException, InterruptedException {
    harness
        .lanes()
        .judge(
            run,
            chosen,
            enough,
            (state, verdict, lane) -> {
              CrashClass crashClass = state.state().crashClass();
              CrashTally tally = crashClass == CrashClass.KERNEL ? kernel : power;
              tallying.add(tally, state, verdict);
              delayed.add(verdict, run.log(), crashClass);
              if (verdict.found().fault() == ContentFault.LATE) {
                hangs.incrementAndGet();
              }
              if (verdict.breaks(run.log(), crashClass)) {
                broken.set(true);
                failures.add(run, state.state(), verdict, lane);
              }
            });
  }

  private CrashRow row(CrashedLog log, CrashClass crashClass, CrashTally tally) {
    String fileSystem = harness.testedFs().type().text();
    return tally.tried() == 0
        ? CrashRow.skipped(
            log, crashClass, fileSystem, "the sample was too small to include this kind of crash")
        : delayed.qualify(CrashRow.of(log, crashClass, fileSystem, tally.outcome(true)));
  }
}

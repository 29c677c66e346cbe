package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import org.ackmark.bench.crash.killed.VictimRunner.LogFailedException;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashOutcome;
import org.ackmark.results.crash.CrashedLog;
import org.ackmark.results.verdict.Gap;

/**
 * Runs the power loss test for one log or program on one file system. Records several runs, and
 * checks recovery from simulated crashes in each. Not thread-safe.
 */
final class PowerTrial {
  private static final int RUNS = 4; // the minimum, however few states are wanted
  private static final int MAX_OF_A_RUN = 500;
  private static final int KERNEL_OF_A_RUN = CrashOutcome.MIN_STATES / CrashOutcome.MIN_RUNS;

  /** Each hung recovery takes its whole timeout, and the first has decided the verdict. */
  static final int MAX_HANGS = 3;

  private final PowerHarness harness;
  private final SmallestFailures failures;
  private final SplittableRandom random;
  private final PowerTally tally;
  private long discardedNs; // does not count against the budget
  private Optional<Gap> gap = Optional.empty(); // why states between steps are missing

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

    /** Returns the runs of a program, which can also run step by step; empty for a log. */
    default Optional<DriverRuns> steppable() {
      return Optional.empty();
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
    this.tally = new PowerTally(harness, failures, random);
  }

  /** Records and crashes runs until the budget is spent, or several recoveries have hung. */
  void run(Runs runs, StateBudget budget, CrashNotes notes)
      throws IOException, InterruptedException {
    long startNs = System.nanoTime();
    long commits =
        Math.max(CrashesBetweenSteps.MAX_COMMITS, budget.byClock() ? 0 : budget.states());
    Task sample = () -> sample(runs, budget, startNs, notes);
    Task step = () -> step(runs, commits, () -> budget.isOverdue(startNs), notes);
    Task minimum = () -> sample(runs, budget.forAVerdict(), startNs, notes);
    // The whole sample would leave nothing of a fixed time.
    run(runs, notes, budget.byClock() ? List.of(minimum, step, sample) : List.of(sample, step));
  }

  private void sample(Runs runs, StateBudget budget, long startNs, CrashNotes notes)
      throws IOException, InterruptedException {
    int states = Math.clamp(budget.states() / RUNS, 1, MAX_OF_A_RUN);
    BooleanSupplier enough = () -> budget.spent(tally.of(CrashClass.POWER), startNs + discardedNs);
    BooleanSupplier enoughOfKernel =
        () ->
            tally.isBroken(CrashClass.KERNEL)
                || budget.forAVerdict().spent(tally.of(CrashClass.KERNEL), startNs + discardedNs);
    do {
      String failed = tally.isBroken(CrashClass.POWER) ? ", guarantee violated" : "";
      notes.progress(where(runs) + tally.of(CrashClass.POWER).distinct() + " states" + failed);
      judgeNext(runs, _ -> states, enough, enoughOfKernel, notes);
    } while (!tally.isHopeless()
        && (!enough.getAsBoolean()
            || !enoughOfKernel.getAsBoolean()
            || (!tally.isSettled() && runs.hasUntriedKind())));
  }

  private void step(Runs runs, long maxCommits, BooleanSupplier overdue, CrashNotes notes)
      throws IOException, InterruptedException {
    Optional<DriverRuns> program = runs.steppable();
    if (program.isPresent() && !tally.isSettled()) {
      notes.progress(where(runs) + "between system calls");
      gap =
          new CrashesBetweenSteps(program.get(), tally, maxCommits, random.nextLong()).run(overdue);
    }
  }

  private String where(Runs runs) {
    return runs.log().variant() + " on " + harness.testedFs().type().text() + ": ";
  }

  /**
   * Records one run that counts, and crashes it in at least this many states, if it has them. Half
   * of them are spread over the run, even if there are enough suspicious ones.
   *
   * @param stepped whether a program is also crashed between its steps
   */
  void runOnce(Runs runs, int states, boolean stepped, CrashNotes notes)
      throws IOException, InterruptedException {
    // One state may repeat a suspicious one.
    ToIntFunction<CrashableRun> spread =
        each -> Math.max(states / 2, states - each.suspicious().size()) + 1;
    Task sample =
        () -> {
          CrashableRun run;
          do {
            run = judgeNext(runs, spread, () -> false, () -> true, notes);
          } while (!run.reachedTheDevice() && !tally.isHopeless());
        };
    Task step =
        stepped
            ? () -> step(runs, CrashesBetweenSteps.MAX_COMMITS, () -> false, notes)
            : () -> gap = Optional.empty();
    run(runs, notes, List.of(sample, step));
  }

  /** Records and checks a run, and repeats that while a delay decides a verdict. */
  private CrashableRun judgeNext(
      Runs runs,
      ToIntFunction<CrashableRun> states,
      BooleanSupplier enough,
      BooleanSupplier enoughOfKernel,
      CrashNotes notes)
      throws IOException, InterruptedException {
    while (true) {
      long startNs = System.nanoTime();
      CrashableRun run = runs.next();
      if (run.reachedTheDevice()) {
        BlockTrace trace = run.trace();
        tally.beginRun();
        run.coverage().ifPresent(tally::cover);
        tally.check(run, StateSelection.these(trace, run.suspicious()), () -> false);
        tally.check(
            run,
            StateSelection.of(
                trace, Math.min(run.maxSampledStates(), states.applyAsInt(run)), random.nextLong()),
            enough);
        if (!enoughOfKernel.getAsBoolean()) {
          tally.check(
              run,
              StateSelection.ofShapes(
                  trace, KERNEL_OF_A_RUN, random.nextLong(), Set.of(CrashState.Shape.KEPT)),
              enoughOfKernel);
        }
        failures.warnOf(run, harness.lanes().first());
      } else {
        tally.checkUncounted(run);
      }
      if (!tally.endRun()) {
        return run;
      }
      runs.repeatKind();
      discardedNs += System.nanoTime() - startNs;
      notes.begin("  repeating a run of " + runs.log().variant() + ", because it was delayed");
    }
  }

  private void run(Runs runs, CrashNotes notes, List<Task> parts)
      throws IOException, InterruptedException {
    List<CrashClass> classes = List.of(CrashClass.KERNEL, CrashClass.POWER);
    if (runs.forcesSyncs()) {
      classes.forEach(each -> tally.of(each).noteForcedSyncs());
    }
    gap =
        runs.steppable()
            .map(_ ->
                new Gap(
                    "the test ended before the program was crashed between its system calls",
                    "repeat it"));
    try {
      for (Task part : parts) {
        part.run();
      }
    } catch (LogFailedException e) {
      tally.add(runs.log(), e);
    } finally { // an interrupted run keeps its findings
      classes.forEach(each -> notes.add(tally.row(runs.log(), each).lacking(gap)));
      failures.kept().forEach(notes::add);
      failures.warning().ifPresent(notes::warn);
    }
  }
}

package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.LogFailedException;
import org.ackmark.bench.crash.lab.Loss;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.CrashedLog;

/**
 * Tests one subject on one file system: records runs, and examines crash states of each. For one
 * thread.
 */
final class PowerTrial {
  private static final int RUNS = 4; // at least this many, whatever the number of states
  private static final int MAX_OF_A_RUN = 500;

  private final PowerRig rig;
  private final SmallestFailures culprits;
  private final SplittableRandom random;
  private final CrashTally kernel = new CrashTally();
  private final CrashTally power = new CrashTally();

  /** Records one run of a subject after another, all on one file system. For one thread. */
  interface Runs {
    CrashedLog log();

    /**
     * Records the next run. Blocks until its power was cut.
     *
     * @throws LogFailedException if a log failed on a working device
     */
    CrashableRun next() throws IOException, InterruptedException;

    /** Returns whether a run makes a subject sync that would never do so by itself. */
    default boolean forcesSyncs() {
      return false;
    }
  }

  PowerTrial(PowerRig rig, SmallestFailures culprits, SplittableRandom random) {
    this.rig = rig;
    this.culprits = culprits;
    this.random = random;
  }

  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  /** Records and crashes runs until the effort is spent. */
  void run(Runs runs, StateBudget effort, CrashNotes notebook)
      throws IOException, InterruptedException {
    String where = runs.log().variant() + " on " + rig.ground().type().text();
    long startNs = System.nanoTime();
    int states = Math.clamp(effort.states() / RUNS, 1, MAX_OF_A_RUN);
    run(
        runs,
        notebook,
        () -> {
          do {
            notebook.progress(where + ": " + power.distinct() + " states");
            judge(runs.next(), states, () -> effort.spent(power, startNs));
          } while (!effort.spent(power, startNs));
        });
  }

  /**
   * Records one run, and crashes it in at least so many states, if it has them. Half of them are
   * spread over the run, even if there are enough suspicious ones.
   */
  void runOnce(Runs runs, int states, CrashNotes notebook)
      throws IOException, InterruptedException {
    run(
        runs,
        notebook,
        () -> {
          CrashableRun run = runs.next();
          int spread = Math.max(states / 2, states - run.suspicious().size());
          judge(run, spread + 1, () -> false); // one state may be a suspicious one again
        });
  }

  private void run(Runs runs, CrashNotes notebook, Work work)
      throws IOException, InterruptedException {
    if (runs.forcesSyncs()) {
      kernel.noteForcedSyncs();
      power.noteForcedSyncs();
    }
    try {
      work.run();
    } catch (LogFailedException e) {
      power.addRun(); // the run ended without a crash
      power.add(random.nextLong(), 0, e.found(), Loss.NONE);
      culprits.add(rig.ground(), e);
    } finally { // an interrupted run keeps its findings
      notebook.add(row(runs.log(), CrashClass.KERNEL, kernel));
      notebook.add(row(runs.log(), CrashClass.POWER, power));
      culprits.kept().forEach(notebook::add);
    }
  }

  private void judge(CrashableRun run, int states, BooleanSupplier enough)
      throws IOException, InterruptedException {
    kernel.addRun();
    power.addRun();
    long salt = random.nextLong(); // equal hashes of different runs are different states
    judge(run, StateSelection.these(run.tape(), run.suspicious()), () -> false, salt);
    judge(run, StateSelection.of(run.tape(), states, random.nextLong()), enough, salt);
  }

  private void judge(
      CrashableRun run, List<StateSelection.Chosen> chosen, BooleanSupplier enough, long salt)
      throws IOException, InterruptedException {
    rig.lanes()
        .judge(
            run,
            chosen,
            enough,
            (state, verdict, lane) -> {
              CrashTally tally = verdict.crashClass() == CrashClass.KERNEL ? kernel : power;
              Loss loss = verdict.loss();
              tally.add(state.fingerprint() ^ salt, verdict.ackedLsn(), verdict.found(), loss);
              if (verdict.breaks(run.log())) {
                culprits.add(run, state.state(), verdict, lane);
              }
            });
  }

  private CrashRow row(CrashedLog log, CrashClass crashClass, CrashTally tally) {
    String fileSystem = rig.ground().type().text();
    return tally.tried() == 0
        ? CrashRow.skipped(log, crashClass, fileSystem, "too few states: none was of this kind")
        : CrashRow.of(log, crashClass, fileSystem, tally.outcome(true));
  }
}

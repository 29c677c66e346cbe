package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.Optional;
import org.ackmark.bench.crash.step.StepSample;

/**
 * Records short runs of a log, a driver or a command, which all begin with the same files. The
 * tests that pause or restart their subject need no more than this. Each recording blocks until its
 * power was cut. Not thread-safe.
 */
interface ShortRuns {
  PowerHarness harness();

  /** Returns runs of a few small operations, at most this many. */
  ShortRuns withOperations(int operations);

  /** Returns the number of operations in a run. */
  int operations();

  /** Records a run at full speed, with nothing else on the disk. */
  CrashableRun alone() throws IOException, InterruptedException;

  /** Records a run in which the file system is synced between the subject's steps. */
  SteppedRun stepped(Writeback writeback) throws IOException, InterruptedException;

  /** Returns runs that begin with what a crash has left; empty if that can't be recovered. */
  Optional<ShortRuns> after(CrashableRun run, CrashState state)
      throws IOException, InterruptedException;

  /** Returns a new choice of steps. */
  StepSample sample();

  /** Returns whether it is a command that ends by itself. */
  default boolean ends() {
    return false;
  }

  /** Returns whether the subject is meant to run on the files of an earlier run. May try that. */
  default boolean isRepeatable() throws IOException, InterruptedException {
    return true;
  }
}

package org.ackmark.bench.crash.power;

import java.io.IOException;

/** Records runs of a log or program, with or without an injected disk fault. Not thread-safe. */
interface FaultedRuns extends PowerTrial.Runs {
  /** Records a run without a fault, and returns the moments at which one could strike. */
  FaultTiming moments(long stallNs) throws IOException, InterruptedException;

  /**
   * Records a run with a fault, up to the unmount of its file system. An error of the subject, or
   * its end, is part of the run.
   *
   * @throws org.ackmark.bench.input.UsageException if a driver broke the protocol
   */
  CrashableRun through(FaultInjection course) throws IOException, InterruptedException;
}

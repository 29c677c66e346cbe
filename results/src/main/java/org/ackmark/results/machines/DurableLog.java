package org.ackmark.results.machines;

import org.ackmark.results.answer.CandidateLog;
import org.ackmark.results.crash.CrashRow;

/**
 * The fastest durable log on one disk, at a given number of writers. A log counts as durable if it
 * guarantees that acknowledged writes survive power loss. Immutable.
 *
 * @param loss its loss in crash tests; null if the run has no record of any
 * @param storeKeptAll whether the store on it lost nothing in the run's simulated power cuts
 */
public record DurableLog(CandidateLog contender, CrashRow loss, boolean storeKeptAll) {
  public String variant() {
    return contender.summary().point().variant();
  }

  /** Returns the median of the acknowledged commits per second over its blocks. */
  public double commitsPerSecond() {
    return contender.perSecond();
  }
}

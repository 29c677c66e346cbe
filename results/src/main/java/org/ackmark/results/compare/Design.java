package org.ackmark.results.compare;

/**
 * The way in which the two sides of a performance comparison were measured, such as interleaved in
 * one run or in separate runs. This determines whether the comparison can give a verdict.
 */
public enum Design {
  /** Interleaved arms of one run, paired by block. */
  PAIRED_BLOCKS,
  /** Runs against a stored set of runs: one value for each run. */
  SESSIONS,
  /** One run against another. The noise between the two sessions is unknown. */
  TWO_RUNS,
  /** Runs on different machines or machine settings, which shows the effect of the environment. */
  ENVIRONMENTS
}

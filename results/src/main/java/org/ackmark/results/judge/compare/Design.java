package org.ackmark.results.judge.compare;

/**
 * The experimental design of a performance comparison. For example, the base and candidate builds
 * may be measured alternately in one run, or in separate runs. Only some designs allow a verdict.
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

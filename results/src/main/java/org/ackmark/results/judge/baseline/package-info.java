/**
 * Finds the series of runs that a run continues, and judges the run by it. A series is identified
 * by its machine, profile, method version and name, and gives verdicts from its fourth run on.
 * {@link org.ackmark.results.judge.baseline.Baselines} reads stored baselines and plain directories
 * alike, and {@link org.ackmark.results.judge.baseline.JudgedSeries} is the only source of
 * verdicts.
 *
 * <p>A job promotes every run that kept its guarantee, so promoting must be harmless. Only a
 * person's acceptance lowers a reference, and a series continues across a change of machine or
 * profile.
 */
package org.ackmark.results.judge.baseline;

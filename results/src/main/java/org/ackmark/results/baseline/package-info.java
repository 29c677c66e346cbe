/**
 * Stores baselines, which are the series of runs used in regression checks, and judges a run by
 * them. A baseline is identified by its machine, benchmark profile, method version and name. It
 * becomes usable once it has at least three runs, made on at least two different days. It expires
 * 90 days after its latest run.
 *
 * <p>A job promotes every run that did not fail, so promoting must be harmless. Only a person's
 * acceptance lowers the level, and a series continues across a change of machine or profile.
 */
package org.ackmark.results.baseline;

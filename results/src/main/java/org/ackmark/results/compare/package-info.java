/**
 * Tests whether a candidate build performs differently from a base build, and with what confidence.
 *
 * <p>{@link org.ackmark.results.compare.PairedComparison} compares builds that were measured
 * alternately in one run, and treats each measurement round as one sample. {@link
 * org.ackmark.results.compare.SessionComparison} compares separate runs, and treats each run as one
 * sample. Individual operations are never treated as independent samples.
 *
 * <p>The benchmark profile declares one primary metric for each log variant. Only primary metrics
 * get a verdict, and their p values are corrected for multiple testing by Holm's method. A change
 * is reported only if its confidence interval lies entirely outside the tolerance margin and its
 * corrected p value is significant. The verdict "same" requires an interval that lies entirely
 * inside the margin. A baseline has a rule of its own; see {@link
 * org.ackmark.results.compare.SeriesComparison}.
 */
package org.ackmark.results.compare;

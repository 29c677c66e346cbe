/**
 * Tests whether a candidate build performs differently from a base build, and with what confidence.
 *
 * <p>Each source is reduced to samples: the blocks of a run with several builds by {@code
 * BlockSamples}, separate runs by {@code RunSamples}, and files of JMH by {@code ForkSamples}.
 * Individual operations are never treated as independent samples. An {@code Estimate} turns the
 * samples of a metric into a {@code LogEffect}. The effects are judged by a {@link
 * org.ackmark.results.judge.compare.PairedComparison}, an {@link
 * org.ackmark.results.judge.compare.UnpairedComparison} or a {@link
 * org.ackmark.results.judge.compare.SeriesComparison}, and {@code Assembly} makes the one {@link
 * org.ackmark.results.judge.compare.Comparison} of them.
 *
 * <p>The benchmark profile declares one primary metric for each log variant. Only primary metrics
 * get a verdict, and their p values are corrected for multiple testing by Holm's method. A change
 * is reported only if its confidence interval lies entirely outside the tolerance margin and its
 * corrected p value is significant. The verdict "same" requires an interval that lies entirely
 * inside the margin. A baseline has a rule of its own; see {@link
 * org.ackmark.results.judge.compare.SeriesComparison}.
 */
package org.ackmark.results.judge.compare;

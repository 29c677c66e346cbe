/**
 * Tracks benchmark results over time, with a time series per benchmark, detected change points and
 * user annotations.
 *
 * <p>Each run contributes one value to a series: the median of its repeated measurements. The
 * series and their verdicts are those of the {@code baseline} package. A change is detected only
 * after it has persisted for several runs.
 */
package org.ackmark.results.judge.history;

/**
 * Tracks benchmark results over time, with a time series per benchmark, detected change points and
 * user annotations.
 *
 * <p>Each run contributes one value to a series: the median of its repeated measurements. Runs from
 * different machines, measurement methods or profiles form separate series. A change is detected
 * only after it has persisted for several runs. To check a single new run, use the {@code compare}
 * package.
 */
package org.ackmark.results.history;

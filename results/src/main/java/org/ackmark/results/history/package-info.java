/**
 * Tracks benchmark results over time, with a time series per benchmark, detected change points and
 * user annotations.
 *
 * <p>The unit is the session: each run gives one value, the median over its blocks. Runs of
 * different machines, methods or profiles form different series. A change shows only after several
 * runs; a single new run is evaluated by a comparison.
 */
package org.ackmark.results.history;

/**
 * The runs of one machine and profile over time: a series for each point, its change points, and
 * the users' annotations.
 *
 * <p>The unit is the session: each run gives one value, the median over its blocks. Runs of
 * different machines, methods or profiles form different series. A change shows only after several
 * runs; a single new run is judged by a comparison.
 */
package org.ackmark.results.history;

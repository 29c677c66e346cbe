/**
 * The result and the verdict of {@code ackmark watch}, which traces a running program's file I/O.
 * {@link WatchResult} is stored as {@code watch.json}. It contains aggregates and percentiles,
 * never the full trace or the written data.
 */
package org.ackmark.results.judge.watch;

/**
 * What {@code ackmark watch} saw a running program do to its files. {@link WatchResult} is the file
 * {@code watch.json}; it holds sums and percentiles, never the calls or the bytes.
 */
package org.ackmark.results.watch;

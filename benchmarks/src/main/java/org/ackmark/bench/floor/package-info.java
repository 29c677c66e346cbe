/**
 * The command {@code ackmark probe}. By itself it prints the device floor. With {@code --variant}
 * it compares a log with the floor of its device in one process. Slices of the log's closed loop
 * alternate with slices of plain writes and syncs, so that a drift of the device affects both, and
 * the result is the median of the pairs' ratios. For a replicated log, slices with one commit at a
 * time, with and without syncs, show which part of a commit is network, sync and queue.
 */
package org.ackmark.bench.floor;

/**
 * Implements {@code ackmark probe}, which measures a disk's raw write-and-sync latency (the device
 * floor). With {@code --variant}, the command compares a write-ahead log under closed-loop load
 * with raw writes and syncs in the same process. The two run in alternating time slices, so that
 * changes in disk speed affect both equally. The result is the median ratio over all pairs of
 * slices. For a replicated log, additional slices with one commit in flight, with and without
 * syncs, split commit latency into network, sync and queueing time.
 */
package org.ackmark.bench.floor;

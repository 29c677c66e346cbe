/**
 * Implements {@code ackmark probe}, which measures a disk's raw write-and-sync latency (the device
 * floor).
 *
 * <p>With {@code --variant}, the command compares a write-ahead log under closed-loop load with raw
 * writes and syncs in the same process. The log and the raw writes run in alternating time slices,
 * so that changes in disk speed affect both equally. Each pair of slices yields the ratio of the
 * log's throughput to the raw throughput, and the command reports the median ratio.
 *
 * <p>A replicated log is also measured with only one commit in flight, both with and without syncs.
 * These extra measurements are used to split the commit latency into network, sync and queueing
 * time.
 */
package org.ackmark.bench.floor;

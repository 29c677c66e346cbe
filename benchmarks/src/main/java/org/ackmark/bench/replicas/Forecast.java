package org.ackmark.bench.replicas;

/**
 * The predicted latency of a replicated commit, computed from per-replica latencies. A commit
 * completes when W of N replicas have the record and have answered. Immutable.
 *
 * @param networkP50Ns the predicted median commit latency if syncs took no time
 * @param syncP50Ns the predicted median commit latency if the network had no delay
 */
public record Forecast(long p50Ns, long p99Ns, long networkP50Ns, long syncP50Ns) {}

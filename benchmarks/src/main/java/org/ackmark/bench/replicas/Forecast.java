package org.ackmark.bench.replicas;

import java.util.Map;
import org.ackmark.quorum.net.NodeId;

/**
 * The predicted latency of a replicated commit, computed from per-replica latencies. A commit
 * completes when W of N replicas have the record and have answered. Immutable.
 *
 * @param networkP50Ns the predicted median commit latency if syncs took no time
 * @param syncP50Ns the predicted median commit latency if the network had no delay
 * @param hostP50Ns the median time of each replica
 */
public record Forecast(
    long p50Ns, long p99Ns, long networkP50Ns, long syncP50Ns, Map<NodeId, Long> hostP50Ns) {}

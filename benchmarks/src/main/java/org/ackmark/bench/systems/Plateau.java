package org.ackmark.bench.systems;

import org.ackmark.results.model.ProbePoint;

/**
 * A period of steady throughput during a long run of {@code ackmark check}. A lasting drop in
 * throughput starts a new period. Times are relative to the first write. Immutable.
 *
 * @param commitsPerSecond number of commits per second that the disk sustained
 * @param alone the results with one sync per commit
 * @param grouped the results with several commits per sync; absent if the setting has no group
 *     commit
 */
record Plateau(
    long fromNs, long toNs, double commitsPerSecond, ProbePoint alone, ProbePoint grouped) {}

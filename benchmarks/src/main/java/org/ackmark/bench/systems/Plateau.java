package org.ackmark.bench.systems;

import org.ackmark.results.ProbePoint;

/**
 * A period without a throughput drop during a long disk check. Times are relative to the first
 * write. Immutable.
 *
 * @param commitsPerSecond number of commits per second that the disk sustained
 * @param alone commits with their own syncs, one after another
 * @param grouped several commits with one sync; absent if the setting does not share syncs
 */
record Plateau(
    long fromNs, long toNs, double commitsPerSecond, ProbePoint alone, ProbePoint grouped) {}

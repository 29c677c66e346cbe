package org.ackmark.bench.systems;

import org.ackmark.results.ProbePoint;

/**
 * A part of a long check in which the rate did not drop. Times count from the first write.
 * Immutable.
 *
 * @param commitsPerSecond number of commits per second that the disk carried
 * @param alone commits with their own syncs, one after another
 * @param grouped several commits with one sync; absent if the setting does not share syncs
 */
record Plateau(
    long fromNs, long toNs, double commitsPerSecond, ProbePoint alone, ProbePoint grouped) {}

package org.ackmark.results.judge.history;

import org.ackmark.results.stats.Standing;

/**
 * What the nightly gate says of one value in a history. Immutable.
 *
 * @param reference the value that the benchmark must keep
 * @param limit the value beyond which runs count as worse
 * @param firstBadRun the run with which its regression began; absent if it has none
 */
public record GateMark(
    Standing.State verdict, double reference, double limit, String firstBadRun) {}

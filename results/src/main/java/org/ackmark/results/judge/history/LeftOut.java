package org.ackmark.results.judge.history;

/**
 * A run, or one of its benchmarks, that was excluded from the performance history, with the reason.
 *
 * @param run its name, or its directory's name if it can't be read
 * @param point the excluded benchmark; absent if the whole run is excluded
 */
public record LeftOut(String run, String point, String reason) {}

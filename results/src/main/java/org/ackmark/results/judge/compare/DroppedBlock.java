package org.ackmark.results.judge.compare;

/**
 * A measurement round that is excluded from a comparison because interference on the machine or its
 * disk made the results unreliable. The round is excluded for all compared builds.
 *
 * @param block the number of the round, counted from 0
 */
public record DroppedBlock(int block, String reason) {}

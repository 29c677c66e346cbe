package org.ackmark.results.compare;

/**
 * A disturbed measurement round (block) that is excluded for all compared builds.
 *
 * @param block counted from 0
 */
public record DroppedBlock(int block, String reason) {}

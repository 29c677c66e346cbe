package org.ackmark.results.compare;

/**
 * A block that is excluded for all arms.
 *
 * @param block counted from 0
 */
public record DroppedBlock(int block, String reason) {}

package org.ackmark.bench.profile;

/**
 * How a profile compares Ackmark's logs with foreign ones. Immutable.
 *
 * @param finalists how many of the foreign logs, in all their tunings, are measured again under a
 *     load after the first block; 0 to measure each log in every block, without tunings
 * @param openLoadPercent rate of an open load after the blocks, in percent of the highest rate of a
 *     foreign log; 0 for none
 */
public record Race(int finalists, int openLoadPercent) {}

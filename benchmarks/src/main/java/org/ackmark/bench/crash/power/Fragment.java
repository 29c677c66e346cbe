package org.ackmark.bench.crash.power;

/**
 * A byte range within one recorded block device write.
 *
 * @param event the index of the write in the block I/O trace
 * @param from first byte, relative to the start of the write
 * @param to the end of the range, exclusive
 */
record Fragment(int event, int from, int to) {}

package org.ackmark.bench.crash.power;

/**
 * A byte range within one recorded block device write.
 *
 * @param event index of the write on its trace
 * @param from first byte, relative to the start of the write
 * @param to the byte after the last
 */
record Fragment(int event, int from, int to) {}

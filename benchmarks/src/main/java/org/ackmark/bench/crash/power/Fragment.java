package org.ackmark.bench.crash.power;

/**
 * A part of a write.
 *
 * @param event index of the write on its trace
 * @param from first byte, relative to the start of the write
 * @param to the byte after the last
 */
record Fragment(int event, int from, int to) {}

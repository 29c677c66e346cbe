package org.ackmark.bench.crash.lab;

/**
 * An acknowledged record, with its times by {@link System#nanoTime}.
 *
 * @param callback whether a listener received the acknowledgement, instead of a waiting thread
 * @param inFlight the records that waited at that moment, including this one; 0 if they are not
 *     counted
 */
public record Commit(long lsn, long begunNs, long ackedNs, boolean callback, int inFlight) {}

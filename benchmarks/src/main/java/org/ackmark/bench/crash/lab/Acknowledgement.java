package org.ackmark.bench.crash.lab;

/**
 * A crash test driver's report that an operation has committed. Immutable.
 *
 * @param id the word after {@code ack}; {@code run} for the end of a command
 * @param atNs the {@link System#nanoTime} at which it was read
 */
public record Acknowledgement(String id, long atNs) {}

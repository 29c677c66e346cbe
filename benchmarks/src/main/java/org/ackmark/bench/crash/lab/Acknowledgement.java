package org.ackmark.bench.crash.lab;

/**
 * A crash test driver's report that an operation has committed. Immutable.
 *
 * @param id the operation ID from the driver's {@code ack ID} line. A command tested with {@code
 *     --run} is a single operation with the ID {@code run}
 * @param atNs the {@link System#nanoTime} at which the test read the line
 */
public record Acknowledgement(String id, long atNs) {}

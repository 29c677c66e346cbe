package org.ackmark.results.model.environment;

/**
 * A snapshot of the state of a network interface.
 *
 * @param state the kernel's term, such as up or down; absent if unknown
 * @param duplex half or full; absent if unknown
 * @param receiveQueues absent if unknown
 * @param sendQueues absent if unknown
 * @param errors packets received or sent in error since boot; absent if unknown
 * @param drops packets dropped since boot, in either direction; absent if unknown
 */
public record NetworkLink(
    String state,
    String duplex,
    Integer receiveQueues,
    Integer sendQueues,
    Long errors,
    Long drops) {}

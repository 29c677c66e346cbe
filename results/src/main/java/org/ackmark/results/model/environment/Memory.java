package org.ackmark.results.model.environment;

/**
 * The main memory of the benchmark machine.
 *
 * @param totalBytes memory that the kernel manages; differs a little from boot to boot
 * @param availableBytes memory available without swapping; absent if unknown
 */
public record Memory(long totalBytes, Long availableBytes) {}

package org.ackmark.bench.machine.trace;

/**
 * The file system or raw block device that a traced program writes to. Immutable.
 *
 * @param name the kernel's name of its device, or else its type and number
 * @param fileSystem its type; null for a block device
 * @param memory whether it keeps its files only in memory
 */
public record Disk(String name, String fileSystem, boolean memory) {}

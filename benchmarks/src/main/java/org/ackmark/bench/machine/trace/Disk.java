package org.ackmark.bench.machine.trace;

/**
 * The file system or raw block device that a traced program writes to. Immutable.
 *
 * @param name the kernel's name for the device or, if there is no such name, the file system type
 *     and device number
 * @param fileSystem the file system type; null for a raw block device
 * @param memory whether the file system stores its files only in memory
 */
public record Disk(String name, String fileSystem, boolean memory) {}

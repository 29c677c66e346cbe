package org.ackmark.results.judge.limit;

/**
 * A block device's write and flush rates during a measurement, as counted by the kernel for all
 * processes. Immutable.
 *
 * @param writesPerSecond the rate of write requests, including empty requests that only flush the
 *     cache; null if not known
 * @param flushesPerSecond the flush rate, which is given per disk if the device consists of several
 *     disks; null if the device has no flush counter
 * @param steady whether the device completed nearly the same number of writes in every half-second
 *     interval
 * @param maxWritesPerSecond the limit that cgroups set for this process, like the next field; null
 *     if there is none
 * @param copiesOnWrite whether the file system is copy-on-write, and therefore writes metadata
 *     trees with each sync
 */
public record DeviceUse(
    Double writesPerSecond,
    double bytesPerSecond,
    Double flushesPerSecond,
    boolean steady,
    Long maxWritesPerSecond,
    Long maxBytesPerSecond,
    boolean copiesOnWrite) {}

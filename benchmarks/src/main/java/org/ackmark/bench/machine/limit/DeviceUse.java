package org.ackmark.bench.machine.limit;

import org.ackmark.bench.machine.WriteCaps;

/**
 * A block device's write and flush rates during a measurement, as counted by the kernel for all
 * processes. Immutable.
 *
 * @param writesPerSecond write requests, including those that only flush; null if not known
 * @param flushesPerSecond of each disk, if the device has several; null if the device counts none
 * @param steady whether it completed nearly the same number of writes in each half second
 * @param caps the limits that cgroups set for this process
 * @param copiesOnWrite whether its file system writes trees of metadata with each sync
 */
record DeviceUse(
    Double writesPerSecond,
    double bytesPerSecond,
    Double flushesPerSecond,
    boolean steady,
    WriteCaps caps,
    boolean copiesOnWrite) {}

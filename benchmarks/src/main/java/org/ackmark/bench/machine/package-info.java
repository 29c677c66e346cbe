/**
 * Reads the environment of a benchmark: the machine, the block devices under the data directory,
 * and their kernel counters.
 *
 * <pre>
 *   EnvironmentReader ── CpuInfo, CgroupDirectories, NetworkReader
 *              └─── MeasuredDirectory  Mount ── BlockDevice ── BlockDevice … (dm, md, loop, disk)
 * </pre>
 *
 * <p>All values are read from {@code /proc} and {@code /sys} through {@link KernelFiles}, whose
 * root directories are configurable. A missing or unreadable file yields an empty value, not an
 * exception.
 */
package org.ackmark.bench.machine;

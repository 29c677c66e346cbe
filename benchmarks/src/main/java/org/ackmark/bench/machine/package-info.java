/**
 * The environment of a measurement: the machine, the devices below a directory, and their counters.
 *
 * <pre>
 *   Surroundings ── CpuInfo, CgroupFolders, NetworkReader
 *              └─── MeasuredDirectory  Mount ── BlockDevice ── BlockDevice … (dm, md, loop, disk)
 * </pre>
 *
 * <p>All facts come from {@code /proc} and {@code /sys} through {@link KernelFiles}, whose roots
 * can be replaced. A missing or unreadable file makes a fact absent; nothing throws.
 */
package org.ackmark.bench.machine;

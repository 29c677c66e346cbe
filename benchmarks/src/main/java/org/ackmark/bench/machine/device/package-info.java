/**
 * Provides emulated block devices that can drop writes, and mounts real file systems on them for
 * crash tests.
 *
 * <pre>
 *                    recording, faults                        crash states by the thousand
 *   ext4 | xfs | btrfs  ── MountedFileSystem (mount, shut down, unmount) ──  ext4 | xfs | btrfs
 *          │ /dev/loopN                                              │ /dev/loopN
 *        FuseBlockDevices ── /dev/fuse ── BlockImage               MemoryDevice ── PagedImage
 * </pre>
 *
 * <p>{@link FuseBlockDevices} passes every write and flush to an in-process {@link BlockImage}, in
 * the order issued by the kernel. Only other processes may access files on such a device. {@link
 * MemoryDevice} records nothing and is far faster. A crash test builds post-crash disk images from
 * the recorded writes, and mounts them on a {@code MemoryDevice} so that recovery can run in this
 * process.
 *
 * <p>A typical cycle on a {@code MemoryDevice} mounts a clean in-memory image, opens four files,
 * writes and syncs one file, and unmounts the image. On two idle cores with Linux 6.18, this cycle
 * takes 1.5 ms on ext4, 3.1 ms on btrfs and 4.4 ms on xfs. Most of that time is spent waiting for
 * kernel threads, so using more threads than cores increases throughput. Calling {@link
 * MountedFileSystem#shutDown} before unmounting only slows the unmount down. Loading another image
 * requires comparing it with the device's current contents, which takes 4 ms of CPU time for 12
 * MiB.
 *
 * <p>Devices and mounts are removed when their process exits. If the process is killed, the next
 * run identifies the leftovers by their {@link MountOwner} name and removes them.
 */
package org.ackmark.bench.machine.device;

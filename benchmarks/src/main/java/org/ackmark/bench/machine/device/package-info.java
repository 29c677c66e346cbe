/**
 * Block devices whose writes can be lost, and real file systems on them.
 *
 * <pre>
 *                    recording, faults                        crash states by the thousand
 *   ext4 | xfs | btrfs  ── MountedFileSystem (mount, shut down, unmount) ──  ext4 | xfs | btrfs
 *          │ /dev/loopN                                              │ /dev/loopN
 *        Device ── FuseBlockDevices ── /dev/fuse ── BlockImage            MemoryDevice ── PagedImage
 * </pre>
 *
 * <p>{@link FuseBlockDevices} shows every write and flush to a {@link BlockImage} of this process,
 * in the order in which the kernel sent them: use its files from other processes only. {@link
 * MemoryDevice} shows nothing and costs far less: states built from what was recorded are mounted
 * on it, and recovered in this process.
 *
 * <p>To mount a clean image in memory, open four files, write and sync one, and unmount takes 1.5
 * ms on ext4, 3.1 on btrfs and 4.4 on xfs, on two idle cores of Linux 6.18. Most of it waits for
 * threads of the kernel, so more lanes than cores pay. A death by {@link
 * MountedFileSystem#shutDown} doesn't make the unmount shorter, but longer. Exchanging 12 MiB of
 * contents takes 4 ms of computing, to compare them.
 *
 * <p>Nothing is left behind. Devices and mounts end with their process. Those of a killed process
 * carry its {@link MountOwner}'s name, and are removed at the next start.
 */
package org.ackmark.bench.machine.device;

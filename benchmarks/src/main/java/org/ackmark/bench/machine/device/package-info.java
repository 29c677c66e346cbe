/**
 * Block devices whose writes can be lost, and real file systems on them.
 *
 * <pre>
 *                    recording, faults                        crash states by the thousand
 *   ext4 | xfs | btrfs  ── MountedFileSystem (mount, shut down, unmount) ──  ext4 | xfs | btrfs
 *          │ /dev/loopN                                              │ /dev/loopN
 *        FuseBlockDevices ── /dev/fuse ── BlockImage               MemoryDevice ── PagedImage
 * </pre>
 *
 * <p>{@link FuseBlockDevices} shows every write and flush to a {@link BlockImage} of this process,
 * in the order in which the kernel sent them: use its files from other processes only. {@link
 * MemoryDevice} records nothing and is far faster: crash states that are built from a recording are
 * mounted on it, and recovered in this process.
 *
 * <p>Mounting a clean image in memory, opening four files, writing and syncing one, and unmounting
 * takes 1.5 ms on ext4, 3.1 ms on btrfs and 4.4 ms on xfs, on two idle cores with Linux 6.18. Most
 * of that time is spent waiting for kernel threads, so more threads than cores help. {@link
 * MountedFileSystem#shutDown} makes the unmount slower, not faster. Replacing 12 MiB of contents
 * takes 4 ms of processor time for the comparison.
 *
 * <p>Nothing is left behind. Devices and mounts end with their process. Those of a killed process
 * carry its {@link MountOwner}'s name, and are removed at the next start.
 */
package org.ackmark.bench.machine.device;

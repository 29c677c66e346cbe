package org.ackmark.wal.sim;

/** The volatile cache (kernel or device) that holds an unsynced change on the simulated disk. */
enum Layer {
  /** The kernel's memory: lost when the kernel or the power fails. */
  KERNEL,
  /** The device's cache: lost when the power fails. */
  DEVICE
}

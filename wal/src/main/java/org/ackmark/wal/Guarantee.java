package org.ackmark.wal;

/**
 * The kind of failure that an acknowledged commit survives. Each guarantee includes the preceding
 * guarantees.
 */
public enum Guarantee {
  /** Lost when the process ends. */
  NOTHING,
  /** Survives a crash of the process: the operating system holds the record. */
  PROCESS_CRASH,
  /** Survives a crash of the kernel: the device holds the record, perhaps in a volatile cache. */
  OS_CRASH,
  /** Survives a power loss, on a device that honours flush. */
  POWER_LOSS
}

package org.ackmark.wal.sim;

/**
 * The kind of simulated crash (process, kernel or power), which determines the caches that are
 * lost.
 */
public enum CrashClass {
  /** The process: everything that it handed to the kernel stays, durable or not. */
  PROCESS,
  /**
   * The kernel: its memory is lost; everything that reached the device stays, even in the device's
   * cache.
   */
  OS,
  /** The power: the kernel's memory and the device's cache are lost. */
  POWER
}

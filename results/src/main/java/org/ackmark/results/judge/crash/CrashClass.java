package org.ackmark.results.judge.crash;

import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Labelled;

/**
 * The kind of crash or disk fault under test. The kind determines which caches lose their contents.
 */
public enum CrashClass implements Labelled {
  /** The process was killed; the kernel kept running. */
  KILL(Guarantee.PROCESS_CRASH, "process killed"),
  /** The kernel's memory was lost; the device kept all writes that it had received. */
  KERNEL(Guarantee.OS_CRASH, "kernel died"),
  /** The device's volatile cache was lost too: each write in it was kept, dropped or torn. */
  POWER(Guarantee.POWER_LOSS, "power lost"),
  /** A power loss on a simulated disk, with far more states and weaker ordering than a real one. */
  SIMULATED(Guarantee.POWER_LOSS, "power lost, simulated"),
  /** The file system was full for a while, and the process was killed later. */
  FULL(Guarantee.PROCESS_CRASH, "disk full"),
  /** One write or flush of the device failed, after which the kernel may drop what is unsynced. */
  EIO(Guarantee.OS_CRASH, "device failed"),
  /** The device stalled for seconds. It then resumed, or the machine was reset. */
  STALL(Guarantee.OS_CRASH, "device stalled");

  private final Guarantee survives;
  private final String happened;

  CrashClass(Guarantee survives, String happened) {
    this.survives = survives;
    this.happened = happened;
  }

  /** Returns whether the guarantee forbids any loss in this kind of crash. */
  public boolean coveredBy(Guarantee guarantee) {
    return guarantee.compareTo(survives) >= 0;
  }

  /** Returns whether it is a fault of the disk that a program meets while it is running. */
  public boolean isFault() {
    return this == FULL || this == EIO || this == STALL;
  }

  public String happened() {
    return happened;
  }
}

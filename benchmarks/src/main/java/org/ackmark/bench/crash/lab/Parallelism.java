package org.ackmark.bench.crash.lab;

import org.ackmark.bench.machine.AvailableMemory;
import org.ackmark.bench.machine.KernelFiles;

/** Decides how many crash states a lab tests at once, which determines the memory that it needs. */
public final class Parallelism {
  private static final int MAX = 16;

  /** An allowance for one recovery and the files that it caches. */
  private static final long RECOVERY_BYTES = 64 << 20;

  private Parallelism() {}

  /** Returns the number for tests that each hold this much of a disk in memory. */
  public static int withDisks(long diskBytes) {
    return of(Runtime.getRuntime().availableProcessors(), KernelFiles.live(), diskBytes);
  }

  /** Returns the number for tests on simulated disks, which are tiny. */
  public static int simulated() {
    return withDisks(0);
  }

  /** Returns the number for tests on simulated replicas, which also wait for their links. */
  public static int replicated() {
    return of(2 * Runtime.getRuntime().availableProcessors(), KernelFiles.live(), 0);
  }

  /** Each CPU takes two tests, because a test waits about as long as it computes. */
  static int of(int processors, KernelFiles files, long diskBytes) {
    long fitting = AvailableMemory.bytes(files) / 2 / (diskBytes + RECOVERY_BYTES);
    return Math.clamp(fitting, 1, Math.min(2 * processors, MAX));
  }
}

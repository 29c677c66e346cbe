package org.ackmark.bench.machine;

import java.util.Optional;
import java.util.stream.LongStream;

/**
 * CPU time since boot in ticks (proc(5), {@code /proc/stat}).
 *
 * @param stealTicks time that the hypervisor gave to other machines
 * @param idleTicks time in which no thread was ready to run
 */
record CpuTime(long totalTicks, long stealTicks, long idleTicks) {
  private static final int IDLE = 4;
  private static final int WAITING = 5; // for a device; the CPU is idle too
  private static final int STEAL = 8; // after "cpu", user, nice, system, idle, iowait, irq, softirq

  static Optional<CpuTime> read(KernelFiles files) {
    String line = files.proc("stat").flatMap(text -> text.lines().findFirst()).orElse("");
    long[] ticks = KernelFiles.numbers(line.replaceFirst("^cpu ", ""));
    if (ticks.length < STEAL) {
      return Optional.empty();
    }
    long total = LongStream.of(ticks).limit(STEAL).sum();
    return Optional.of(new CpuTime(total, ticks[STEAL - 1], ticks[IDLE - 1] + ticks[WAITING - 1]));
  }

  /**
   * Returns the percentage of time since {@code earlier} that was stolen; 0 if no time has passed.
   */
  double stealPercentSince(CpuTime earlier) {
    long total = totalTicks - earlier.totalTicks;
    return total <= 0 ? 0 : 100.0 * (stealTicks - earlier.stealTicks) / total;
  }
}

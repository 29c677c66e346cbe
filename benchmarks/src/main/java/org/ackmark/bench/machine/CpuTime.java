package org.ackmark.bench.machine;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;

/**
 * CPU time since boot in ticks (proc(5), {@code /proc/stat}).
 *
 * @param stealTicks time that the hypervisor gave to other machines
 * @param idleTicks time in which no thread was ready to run
 * @param userTicks time in which programs ran outside the kernel
 */
record CpuTime(long totalTicks, long stealTicks, long idleTicks, long userTicks) {
  private static final int USER = 0;
  private static final int NICE = 1;
  private static final int IDLE = 3;
  private static final int WAITING = 4; // for a device; the CPU is idle too
  private static final int STEAL = 7; // after user, nice, system, idle, iowait, irq, softirq
  private static final int FIELDS = 8; // the later ones repeat parts of the user time

  /** Returns the time of all CPUs together; empty if the kernel does not count it. */
  static Optional<CpuTime> read(KernelFiles files) {
    String line = files.proc("stat").flatMap(text -> text.lines().findFirst()).orElse("");
    long[] ticks = KernelFiles.numbers(line.replaceFirst("^cpu ", ""));
    return ticks.length < FIELDS ? Optional.empty() : Optional.of(of(ticks, 0));
  }

  /** Returns the time of each CPU whose number is wanted. */
  static List<CpuTime> ofEach(KernelFiles files, IntPredicate wanted) {
    return KernelFiles.lines(files.proc().resolve("stat")).stream()
        .filter(line -> line.startsWith("cpu") && !line.startsWith("cpu "))
        .map(line -> KernelFiles.numbers(line.substring("cpu".length())))
        .filter(numbers -> numbers.length > 0 && wanted.test((int) numbers[0]))
        .map(numbers -> of(numbers, 1))
        .toList();
  }

  private static CpuTime of(long[] numbers, int from) {
    long[] ticks = Arrays.copyOfRange(numbers, from, from + FIELDS);
    return new CpuTime(
        LongStream.of(ticks).sum(),
        ticks[STEAL],
        ticks[IDLE] + ticks[WAITING],
        ticks[USER] + ticks[NICE]);
  }

  /**
   * Returns the share of the time since {@code earlier} that was idle; empty if none has passed.
   */
  Optional<Double> idleShareSince(CpuTime earlier) {
    long total = totalTicks - earlier.totalTicks;
    return total <= 0
        ? Optional.empty()
        : Optional.of((double) (idleTicks - earlier.idleTicks) / total);
  }

  /**
   * Returns the percentage of time since {@code earlier} that was stolen; 0 if no time has passed.
   */
  double stealPercentSince(CpuTime earlier) {
    long total = totalTicks - earlier.totalTicks;
    return total <= 0 ? 0 : 100.0 * (stealTicks - earlier.stealTicks) / total;
  }
}

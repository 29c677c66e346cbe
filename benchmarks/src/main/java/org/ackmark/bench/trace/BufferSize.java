package org.ackmark.bench.trace;

import java.nio.file.Files;
import java.util.List;
import org.ackmark.bench.machine.AvailableMemory;
import org.ackmark.bench.machine.KernelFiles;

/**
 * Chooses the size of each CPU's trace buffer. A thread's burst of calls goes into one buffer, and
 * may come on any CPU. So buffers shrink only if all together would exceed 1 GiB, or both 32 MiB
 * and 1/32 of the available memory.
 */
final class BufferSize {
  private static final long FULL_KIB = 8 << 10; // about 100,000 calls
  private static final long MIN_TOTAL_KIB = 32 << 10;
  private static final long MAX_TOTAL_KIB = 1 << 20;
  private static final int MEMORY_DIVISOR = 32;

  private BufferSize() {}

  /** Returns the size in KiB, given the names in an instance's {@code per_cpu} directory. */
  static long kibPerCpu(KernelFiles files, List<String> cpus) {
    // A virtual machine also lists the CPUs that could be added. They get no buffer.
    long present =
        cpus.stream()
            .filter(cpu -> Files.exists(files.sys().resolve("devices/system/cpu/" + cpu)))
            .count();
    long totalKib = Math.clamp(availableKib(files) / MEMORY_DIVISOR, MIN_TOTAL_KIB, MAX_TOTAL_KIB);
    return Math.min(FULL_KIB, totalKib / (present > 0 ? present : Math.max(1, cpus.size())));
  }

  private static long availableKib(KernelFiles files) {
    long bytes = AvailableMemory.bytes(files);
    return bytes == Long.MAX_VALUE ? 0 : bytes >> 10;
  }
}

package org.ackmark.bench.measure;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.machine.TaskStat;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;

/** Reads what managing memory has cost this JVM so far, so that a slow window can be explained. */
final class MemoryCounters {
  /** ZGC and Shenandoah report their concurrent work as "Cycles", beside their pauses. */
  private static final List<GarbageCollectorMXBean> PAUSES =
      ManagementFactory.getGarbageCollectorMXBeans().stream()
          .filter(it -> !it.getName().endsWith("Cycles"))
          .toList();

  private MemoryCounters() {}

  /** Returns counters that only have a meaning as differences. Page faults need Linux. */
  static Readings read() {
    long pausedMs = PAUSES.stream().mapToLong(GarbageCollectorMXBean::getCollectionTime).sum();
    return new Readings()
        .put(Metric.GC_NS, TimeUnit.MILLISECONDS.toNanos(pausedMs))
        .put(Metric.HEAP_GROWTH_BYTES, Runtime.getRuntime().totalMemory())
        .put(
            Metric.PAGE_FAULTS,
            TaskStat.of(Path.of("/proc/self")).map(TaskStat::pageFaults).orElse(null));
  }

  /**
   * Returns the memory that a young collection may not free: old objects, and buffers off the heap.
   */
  static long retainedBytes() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && !pool.getName().contains("Eden"))
            .mapToLong(pool -> pool.getUsage().getUsed())
            .sum()
        + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .mapToLong(BufferPoolMXBean::getMemoryUsed)
            .sum();
  }
}

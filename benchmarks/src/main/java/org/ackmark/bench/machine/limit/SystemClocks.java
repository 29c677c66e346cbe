package org.ackmark.bench.machine.limit;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.LostCpu;

/**
 * Provides the readings that {@link PauseMeter} needs to detect and explain process pauses. These
 * are the current time and the time lost to garbage collection, waiting for a CPU and CPU
 * throttling. The meter's frequent readings allocate no memory, so they trigger no garbage
 * collections themselves. Only the thread that created an instance may use it.
 */
final class SystemClocks implements PauseMeter.Clocks, AutoCloseable {
  /** Time on a CPU, time in the run queue, slices: Documentation/scheduler/sched-stats.rst. */
  private static final String SCHEDULER_FILE = "/proc/thread-self/schedstat";

  /** ZGC and Shenandoah report their concurrent work as cycles, beside their pauses. */
  private final GarbageCollectorMXBean[] pausing =
      ManagementFactory.getGarbageCollectorMXBeans().stream()
          .filter(collector -> !collector.getName().endsWith("Cycles"))
          .toArray(GarbageCollectorMXBean[]::new);

  private final LongSupplier clock;
  private final LostCpu lostCpu;
  private final RandomAccessFile scheduler = openScheduler(); // null if the kernel has none
  private final byte[] line = new byte[64];

  SystemClocks(LongSupplier clock, LostCpu lostCpu) {
    this.clock = clock;
    this.lostCpu = lostCpu;
  }

  private static RandomAccessFile openScheduler() {
    try {
      return new RandomAccessFile(SCHEDULER_FILE, "r");
    } catch (IOException e) {
      return null;
    }
  }

  /** Returns whether a wait for a CPU can be distinguished from a pause of the machine. */
  boolean seesRunQueue() {
    return scheduler != null;
  }

  @Override
  public long nowNs() {
    return clock.getAsLong();
  }

  @Override
  public void sleepUntil(long ns) {
    for (long leftNs = ns - nowNs(); leftNs > 0; leftNs = ns - nowNs()) {
      LockSupport.parkNanos(leftNs);
    }
  }

  @Override
  public long collectionNs() {
    long ms = 0;
    for (GarbageCollectorMXBean collector : pausing) {
      ms += Math.max(0, collector.getCollectionTime());
    }
    return TimeUnit.MILLISECONDS.toNanos(ms);
  }

  @Override
  public long runQueueNs() {
    if (scheduler == null) {
      return 0;
    }
    try {
      scheduler.seek(0);
      return KernelFiles.field(line, scheduler.read(line), 1);
    } catch (IOException e) {
      throw new UncheckedIOException("read " + SCHEDULER_FILE, e);
    }
  }

  @Override
  public long throttledNs() {
    return lostCpu.withheldNs();
  }

  @Override
  public void close() throws IOException {
    if (scheduler != null) {
      scheduler.close();
    }
  }
}

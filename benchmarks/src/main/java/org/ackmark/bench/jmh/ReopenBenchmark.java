package org.ackmark.bench.jmh;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.bench.machine.PageCache;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.Records;
import org.ackmark.bench.measure.StoreKeys;
import org.ackmark.bench.measure.Watchdog;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.wal.spi.ForeignStore;
import org.ackmark.wal.store.StoreOptions;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Measures how long a key-value store takes from opening to its first read, and how much memory it
 * holds once every key was read. The store is filled, half as many random keys are overwritten, and
 * it is closed. It is then opened once, after its files have been evicted from the page cache.
 *
 * <pre>
 *   ackmark jmh ReopenBenchmark -p keys=1000000 -prof org.ackmark.bench.jmh.MeterProfiler
 * </pre>
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(
    value = 1,
    jvmArgsAppend = {
      Access.NATIVE,
      Access.CHANNELS,
      Access.REFLECTION,
      Access.CLEANER,
      Access.UNSAFE
    })
@Warmup(iterations = 0)
@Measurement(iterations = 1)
public class ReopenBenchmark {
  /** The files of a closed store. */
  @State(Scope.Benchmark)
  public static class Store extends HarnessState {
    private static final int SCANNED_BYTES = 1 << 20;
    private static final long CLEANER_MS = 100;

    /** On a busy machine, a thread of the closed store may outlive the first collection. */
    private static final int CLEANER_ROUNDS = 4;

    @Param("group")
    public String variant;

    @Param("1024")
    public int recordBytes;

    @Param("10000")
    public int keys;

    private final AtomicLong progress = new AtomicLong();
    private MeasuredLog log;
    private Watchdog watchdog;
    private OpenedLog opened;
    private long closedBytes;

    /** Writes the store. Each takes snapshots or flushes when its own rules say so. */
    @Setup(Level.Trial)
    public void write(BenchmarkParams params) throws Exception {
      ScoreGuard.requireOneShot(params);
      Assignment assignment =
          assignment(directory ->
              Assignment.byHand(variant, Replication.NONE, directory, recordBytes, 1, keys, 0, 0));
      log = assignment.log();
      watchdog = new Watchdog(log, assignment.rules().stuckAfterNs());
      watchdog.watch("put", progress::get);
      fill();
      if (!PageCache.evict(log.folder())) {
        assignment.leaveRemark("the store's files stayed in the page cache");
      }
      closedBytes = liveBytes();
      watchdog.watch("recovery");
    }

    private void fill() throws Exception {
      Records values = new Records(recordBytes, false);
      try (OpenedLog first = open()) {
        new StoreKeys(keys).fill(first, values, progress::incrementAndGet);
        new StoreKeys(keys).overwrite(first, keys / 2, values, progress::incrementAndGet);
      }
    }

    private OpenedLog open() throws IOException, InterruptedException {
      return OpenedLog.store(log, Handicap.GIVEN::disk, StoreOptions.BOUNDED);
    }

    /** Reads every key, which also shows that none is lost, and reports the memory. */
    @TearDown(Level.Iteration)
    public void weigh() throws Exception {
      watchdog.watch("scan", progress::get);
      int step = Math.max(1, SCANNED_BYTES / (Long.BYTES + recordBytes));
      for (int first = 0; first < keys; first += step) {
        new StoreKeys(keys).scan(opened.store(), first, step);
        progress.incrementAndGet();
      }
      long nativeBytes = opened.store() instanceof ForeignStore other ? other.nativeBytes() : 0;
      MeterProfiler.offerMemory(Math.max(0, liveBytes() - closedBytes) + nativeBytes);
    }

    /** Direct buffers are freed by another thread, after the collection that finds them dead. */
    private static long liveBytes() throws InterruptedException {
      for (int round = 0; round < CLEANER_ROUNDS; round++) {
        System.gc();
        Thread.sleep(CLEANER_MS);
      }
      System.gc();
      return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
          + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
              .mapToLong(BufferPoolMXBean::getMemoryUsed)
              .sum();
    }

    @TearDown(Level.Trial)
    public void close() throws Exception {
      try (Watchdog _ = watchdog;
          OpenedLog _ = opened) {
        watchdog.watch("close");
      } finally {
        closeTrial();
      }
    }
  }

  /** Opens the store and reads its first key. */
  @Benchmark
  public void open(Store store) throws Exception {
    store.opened = store.open();
    new StoreKeys(store.keys).scan(store.opened.store(), 0, 1);
  }
}

package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.bench.process.Tasks;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.thread.Joining;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * The disk probe's inner loop, which writes blocks sequentially and, if configured, syncs after
 * each write. In overwrite mode, the loop wraps around at the end of the file. Not thread-safe.
 */
final class WriteLoop {
  private final LogFile file;
  private final int sizeBytes;
  private final long blocks;
  private final boolean callsSync;
  private final boolean circular;
  private final AtomicLong next = new AtomicLong(); // block; shared by the writing threads
  private final Payload payload;

  WriteLoop(LogFile file, int sizeBytes, long fileBytes, boolean callsSync, boolean circular) {
    this.file = file;
    this.sizeBytes = sizeBytes;
    this.blocks = fileBytes / sizeBytes;
    this.callsSync = callsSync;
    this.circular = circular;
    this.payload = new Payload(sizeBytes);
  }

  /**
   * Writes until {@code durationNs} have passed, {@code maxOperations} are done, or the file is
   * full, but at least once.
   *
   * @param latencies receives the time of each operation; their sum is the elapsed time
   * @throws IOException if a write or a sync failed
   */
  Slice run(long durationNs, long maxOperations, LatencyHistogram latencies) throws IOException {
    return write(payload, durationNs, maxOperations, latencies);
  }

  private Slice write(Payload data, long durationNs, long maxOperations, LatencyHistogram latencies)
      throws IOException {
    long start = System.nanoTime();
    long before = start;
    long operations = 0;
    do {
      data.write(file, sizeBytes, next.getAndIncrement() % blocks * sizeBytes);
      if (callsSync) {
        file.sync();
      }
      long after = System.nanoTime();
      latencies.record(after - before);
      before = after;
      operations++;
    } while (before - start < durationNs
        && operations < maxOperations
        && (circular || next.get() < blocks));
    return new Slice(operations, before - start);
  }

  /**
   * Writes with {@code depth} threads, one for each write in flight. Each takes the next block and
   * syncs it; the kernel may serve several syncs with one flush.
   */
  Slice run(int depth, long durationNs, long maxOperations, LatencyHistogram latencies)
      throws IOException {
    CountDownLatch go = new CountDownLatch(1);
    List<Future<Void>> writers = new ArrayList<>();
    List<LatencyHistogram> each = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < depth; i++) {
      Payload data = new Payload(sizeBytes);
      LatencyHistogram own = new LatencyHistogram();
      each.add(own);
      FutureTask<Void> writer =
          Tasks.future(() -> {
            go.await();
            write(data, durationNs, maxOperations / depth, own);
          });
      writers.add(writer);
      threads.add(Thread.ofPlatform().name("probe-writer-" + i).start(writer));
    }
    long start = System.nanoTime();
    go.countDown();
    Joining.uninterruptibly(threads); // they use the file until they end
    long elapsedNs = System.nanoTime() - start;
    Uninterrupted.run(() -> Tasks.results(writers));
    each.forEach(latencies::add);
    return new Slice(each.stream().mapToLong(LatencyHistogram::count).sum(), elapsedNs);
  }
}

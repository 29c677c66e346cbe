package org.ackmark.bench.jmh;

import java.util.ArrayList;
import java.util.List;

/**
 * A load of virtual threads, each of which repeats a blocking operation. Each performs at least
 * one, as JMH's own threads do.
 */
final class VirtualLoad implements ClosedLoad {
  private final Meter meter;
  private final WriterOperation work;
  private final LoadBatch batch;
  private final List<Writer> writers = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  VirtualLoad(Meter meter, WriterOperation work, int threadCount, LoadBatch batch) {
    this.meter = meter;
    this.work = work;
    this.batch = batch;
    for (int i = 0; i < threadCount; i++) {
      writers.add(meter.writer());
    }
  }

  @Override
  public void start() {
    for (Writer writer : writers) {
      threads.add(Thread.ofVirtual().name("ackmark-writer").start(() -> run(writer)));
    }
  }

  private void run(Writer writer) {
    try {
      do {
        work.once(writer);
        batch.done();
      } while (meter.open());
    } catch (Exception e) {
      batch.failed(e);
    }
  }

  @Override
  public void drain() throws InterruptedException {
    for (Thread thread : threads) {
      thread.join();
    }
    threads.clear();
  }
}

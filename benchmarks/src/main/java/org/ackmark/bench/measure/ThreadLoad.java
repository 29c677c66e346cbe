package org.ackmark.bench.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A closed-loop load generator with one thread per writer. Each thread repeats a blocking
 * operation, and performs it at least once.
 */
final class ThreadLoad implements Load {
  private final Thread.Builder builder;
  private final WriterOperation work;
  private final WriterGroup group;
  private final List<Writer> writers;
  private final List<Thread> threads = new ArrayList<>();

  ThreadLoad(
      Thread.Builder builder,
      WriterOperation work,
      WriterGroup group,
      Shard shard,
      int threadCount) {
    this.builder = builder.name("ackmark-caller");
    this.work = work;
    this.group = group;
    this.writers = Stream.generate(() -> group.add(shard)).limit(threadCount).toList();
  }

  @Override
  public void start(long durationNs) {
    for (Writer writer : writers) {
      threads.add(builder.start(() -> run(writer)));
    }
  }

  private void run(Writer writer) {
    group.awaitStart();
    try {
      do {
        writer.perform(work);
      } while (group.isOpen());
    } catch (Exception | Error e) {
      group.fail(e);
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

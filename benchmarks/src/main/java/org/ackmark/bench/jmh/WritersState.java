package org.ackmark.bench.jmh;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.ClosedLoop;
import org.ackmark.bench.measure.Load;
import org.ackmark.bench.measure.Writer;
import org.ackmark.bench.measure.WriterGroup;
import org.ackmark.bench.measure.WriterOperation;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.model.ThreadKind;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.Control;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.infra.ThreadParams;

/**
 * JMH state that holds the log or store shared by all writers, for benchmarks in which each JMH
 * thread is a writer.
 */
@State(Scope.Benchmark)
public abstract class WritersState extends HarnessState {
  /** Label of a variant, or another name if an assignment is given. */
  @Param({"memory", "sync", "group"})
  public String variant;

  /** Size of a record's payload, or of a key's value. */
  @Param("1024")
  public int recordBytes;

  /** Protocol, N, R, W and level, such as log-3-2-2-synced; none for a single log. */
  @Param(Replication.NONE)
  public String replication;

  private IdleThreads rest;
  private WriterGroup group;
  private Writer[] writers;
  private WriterOperation[] operations; // of each writer, on its shard

  /** Opens the trial, and warms it up with the {@link WriterOperation} of that name. */
  final void openTrial(BenchmarkParams params, String name, int keys, int getPercent)
      throws Exception {
    int threads = params.getThreads();
    openTrial(
        params,
        directory ->
            Assignment.byHand(
                variant, replication, directory, recordBytes, threads, keys, getPercent, 0),
        new ClosedLoop(ThreadKind.PLATFORM, threads, name));
    group = trial().group();
    writers = group.writers().toArray(Writer[]::new);
    rest = new IdleThreads(group, threads);
    List<WriterOperation> byShard =
        trial().shards().stream().map(it -> WriterOperation.named(name, it)).toList();
    operations =
        Stream.of(writers)
            .map(it -> byShard.get(it.shard().index()))
            .toArray(WriterOperation[]::new);
  }

  @Setup(Level.Iteration)
  public void begin(IterationParams params) throws Exception {
    begin(params, rest);
  }

  /** Performs the operation once, or rests if the group is closed. */
  final void once(ThreadParams thread, Control control) throws Exception {
    if (group.isOpen()) {
      writers[thread.getThreadIndex()].perform(operations[thread.getThreadIndex()]);
    } else {
      rest.take(control);
    }
  }

  @TearDown(Level.Iteration)
  public void end() throws Exception {
    rest.leave();
    end(rest);
  }

  @TearDown(Level.Trial)
  public void close() throws Exception {
    closeTrial();
  }

  /**
   * Parks JMH's threads while the group is closed: because the iteration has reached its size limit
   * before JMH's time is over, or because it is another log's turn.
   */
  private static final class IdleThreads implements Load {
    private static final long POLL_INTERVAL_MS =
        50; // many threads must not disturb another log's turn
    private static final long DRAIN_POLL_INTERVAL_NS = 100_000;

    private final WriterGroup group;
    private final int threads;
    private final AtomicInteger resting = new AtomicInteger();
    private volatile boolean over;

    IdleThreads(WriterGroup group, int threads) {
      this.group = group;
      this.threads = threads;
    }

    /** Blocks until the group is open, or the iteration is over. */
    synchronized void take(Control control) throws InterruptedException {
      over = false;
      resting.incrementAndGet();
      while (!control.stopMeasurement && !group.isOpen()) {
        wait(POLL_INTERVAL_MS);
      }
      resting.decrementAndGet();
    }

    /** Wakes the threads after the group was opened. */
    @Override
    public synchronized void start(long durationNs) {
      notifyAll();
    }

    /** Waits until all threads rest, or have left because JMH's time is over. */
    @Override
    public void drain() {
      while (resting.get() < threads && !over) {
        LockSupport.parkNanos(DRAIN_POLL_INTERVAL_NS);
      }
    }

    /** Called when JMH's threads have left the iteration. */
    void leave() {
      over = true;
    }
  }
}

package org.ackmark.bench.jmh;

import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.ClosedLoop;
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

/** JMH state for {@link LoopBenchmark}: the log or store under test, and its load generator. */
@State(Scope.Benchmark)
public class LoopState extends HarnessState {
  /** Number of operations that JMH's thread claims at once. */
  static final int BATCH = 64;

  /** The load never wakes JMH's thread: that would cost a fast log half a sync for each group. */
  private static final long POLL_INTERVAL_NS = 5_000_000;

  @Param({"memory", "sync", "group"})
  public String variant;

  /** Size of a record's payload, or of a key's value. */
  @Param("1024")
  public int recordBytes;

  /** The operation: commit, append, store-put, store-get, store-scan, store-mix. */
  @Param(ClosedLoop.COMMIT)
  public String work;

  /** How writers wait: virtual; callbacks for commit and store-put; event-loop for commit. */
  @Param("callbacks")
  public String threadKind;

  @Param("64")
  public int writers;

  @Param("10000")
  public int keys;

  @Param("50")
  public int getPercent;

  /** 1 if the store takes snapshots by itself. */
  @Param("0")
  public int snapshots;

  /** Protocol, N, R, W and level, such as log-3-2-2-synced; none for a single log. */
  @Param(Replication.NONE)
  public String replication;

  private long claimed;
  private long completed;

  @Setup(Level.Trial)
  public void open(BenchmarkParams params) throws Exception {
    ScoreGuard.requireThroughputOf(BATCH, params);
    ThreadKind threads =
        Stream.of(ThreadKind.values())
            .filter(kind -> kind.label().equals(threadKind))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("threadKind=" + threadKind));
    openTrial(
        params,
        directory ->
            Assignment.byHand(
                variant, replication, directory, recordBytes, writers, keys, getPercent, 0),
        new ClosedLoop(threads, writers, work));
  }

  @Setup(Level.Iteration)
  public void begin(IterationParams params) throws Exception {
    completed = trial().group().completed();
    claimed = completed;
    begin(params, trial().load());
  }

  /** Waits for another batch of completed operations, or for the end of the iteration. */
  void awaitBatch(Control control) throws IOException {
    claimed += BATCH;
    while (completed < claimed && !control.stopMeasurement) {
      trial().group().throwIfFailed();
      LockSupport.parkNanos(POLL_INTERVAL_NS);
      completed = trial().group().completed();
    }
  }

  @TearDown(Level.Iteration)
  public void stop() throws Exception {
    end(trial().load());
  }

  @TearDown(Level.Trial)
  public void close() throws Exception {
    closeTrial();
  }
}

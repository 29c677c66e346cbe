package org.ackmark.bench.jmh;

import java.util.concurrent.TimeUnit;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.ClosedLoop;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.store.LogStore;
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
 * Measures how long a key-value store takes to write a durable snapshot, which allows the store to
 * truncate its log. The snapshot is written once, in a new JVM.
 *
 * <pre>
 *   ackmark jmh SnapshotBenchmark -p keys=100000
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
public class SnapshotBenchmark {
  /** A filled store that has no snapshot yet. */
  @State(Scope.Benchmark)
  public static class Store extends HarnessState {
    @Param("group")
    public String variant;

    @Param("1024")
    public int recordBytes;

    @Param("10000")
    public int keys;

    @Setup(Level.Trial)
    public void open(BenchmarkParams params) throws Exception {
      ScoreGuard.requireOneShot(params);
      openTrial(
          params,
          directory ->
              Assignment.byHand(variant, Replication.NONE, directory, recordBytes, 1, keys, 0, 0),
          new ClosedLoop(ThreadKind.PLATFORM, 1, "store-put"));
      trial().watchdog().watch("snapshot");
    }

    @TearDown(Level.Trial)
    public void close() throws Exception {
      closeTrial();
    }
  }

  /** Writes and syncs the snapshot, and truncates the log. */
  @Benchmark
  public long snapshot(Store store) throws Exception {
    return ((LogStore) store.trial().target().opened().store()).snapshot();
  }
}

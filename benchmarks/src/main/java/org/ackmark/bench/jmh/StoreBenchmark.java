package org.ackmark.bench.jmh;

import java.util.concurrent.TimeUnit;
import org.ackmark.bench.measure.Writer;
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
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.Control;
import org.openjdk.jmh.infra.ThreadParams;

/**
 * JMH benchmark of puts and gets on the key-value store, showing the cost of the underlying log's
 * durability guarantee. JMH's threads are the writers.
 *
 * <pre>
 *   ackmark jmh StoreBenchmark.put -p variant=group -t 8
 * </pre>
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(value = 1, jvmArgsAppend = "--enable-native-access=ALL-UNNAMED")
@Warmup(iterations = 1, time = 1)
@Measurement(iterations = 3, time = 2)
public class StoreBenchmark {
  /** A store with a value under each key. */
  public static class Store extends WritersState {
    @Param("10000")
    public int keys;

    @Param("50")
    public int getPercent;

    /** 1 if the store takes snapshots by itself. */
    @Param("0")
    public int snapshots;

    @Setup(Level.Trial)
    public void open(BenchmarkParams params) throws Exception {
      openTrial(params, "store-", keys, getPercent);
    }
  }

  @State(Scope.Thread)
  public static class Caller {
    private Writer writer;

    @Setup(Level.Trial)
    public void join(Store store, ThreadParams thread) {
      writer = store.writer(thread);
    }
  }

  @Benchmark
  public void put(Store store, Caller caller, Control control) throws Exception {
    store.once(caller.writer, control);
  }

  @Benchmark
  public void get(Store store, Caller caller, Control control) throws Exception {
    store.once(caller.writer, control);
  }

  /** Reads 100 entries from a random key on. */
  @Benchmark
  public void scan(Store store, Caller caller, Control control) throws Exception {
    store.once(caller.writer, control);
  }

  /** Gets and puts in a fixed proportion. */
  @Benchmark
  public void mix(Store store, Caller caller, Control control) throws Exception {
    store.once(caller.writer, control);
  }
}

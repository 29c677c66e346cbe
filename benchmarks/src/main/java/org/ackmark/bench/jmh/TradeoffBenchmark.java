package org.ackmark.bench.jmh;

import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.wal.Variant;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * The rows of {@code ackmark run tradeoffs}, in plain JMH. It shares neither load generator nor
 * meter with that command, so each checks the other.
 *
 * <pre>
 * ackmark jmh TradeoffBenchmark.putAsync -p variant=group -p copies=alone,2of3 -prof gc -rf json
 * </pre>
 */
@State(Scope.Benchmark)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(
    value = 3,
    jvmArgsPrepend = {Heap.PRE_TOUCH, Heap.NO_SHRINKING, Heap.LATE_GROWTH},
    jvmArgsAppend = {
      Access.NATIVE,
      Access.CHANNELS,
      Access.REFLECTION,
      Access.CLEANER,
      Access.UNSAFE
    })
@Warmup(iterations = 6, time = 5) // two cores compile the replicas' code for half a minute
@Measurement(iterations = 3, time = 5)
public class TradeoffBenchmark extends HarnessState {
  private static final int IN_FLIGHT = 64;
  private static final int PUTS_OF_A_CALLER = 100;
  private static final int KEYS = 1000;
  private static final int VALUE_BYTES = 1024;

  /** A log that never syncs could otherwise fill the page cache faster than the disk empties it. */
  private static final long MAX_PUTS_WITHOUT_SNAPSHOT = 250_000;

  @Param({"sync", "group", "async", "mmap"})
  public String variant;

  /** How many of how many replicas acknowledge a put. They talk over TCP on this machine. */
  @Param({"alone", "2of3", "3of5"})
  public String copies;

  private final Bytes[] keys = new Bytes[KEYS];
  private final byte[][] values = new byte[KEYS][VALUE_BYTES];
  private OpenedLog opened;
  private LogStore store;

  /** The column "1-writer p50": one caller waits for each acknowledgement. */
  @Benchmark
  @BenchmarkMode(Mode.SampleTime)
  @OutputTimeUnit(TimeUnit.MICROSECONDS)
  public void put() throws IOException, InterruptedException {
    awaitSnapshot();
    store.put(keys[random()], Bytes.of(values[random()]));
  }

  /** The column "puts/s": each acknowledgement starts its caller's next put. */
  @Benchmark
  @BenchmarkMode(Mode.Throughput)
  @OperationsPerInvocation(IN_FLIGHT * PUTS_OF_A_CALLER)
  public void putAsync() throws IOException, InterruptedException {
    awaitSnapshot();
    CompletableFuture<?>[] callers = new CompletableFuture<?>[IN_FLIGHT];
    Arrays.setAll(callers, _ -> putInTurn(PUTS_OF_A_CALLER).toCompletableFuture());
    CompletableFuture.allOf(callers).join();
  }

  private CompletionStage<Boolean> putInTurn(int puts) {
    CompletionStage<Boolean> put = store.putAsync(keys[random()], Bytes.of(values[random()]));
    return puts == 1 ? put : put.thenCompose(_ -> putInTurn(puts - 1));
  }

  private static int random() {
    return ThreadLocalRandom.current().nextInt(KEYS);
  }

  private void awaitSnapshot() throws IOException, InterruptedException {
    if (store.visibleLsn() - store.snapshotLsn() > MAX_PUTS_WITHOUT_SNAPSHOT) {
      store.snapshot();
    }
  }

  @Setup
  public void open(BenchmarkParams params) throws IOException, InterruptedException {
    if (params.getBenchmark().endsWith(".putAsync")) {
      ScoreGuard.requireThroughputOf(IN_FLIGHT * PUTS_OF_A_CALLER, params);
    }
    if (!copies.matches("alone|2of3|3of5")) {
      throw new IllegalArgumentException("copies=" + copies + ", must be alone, 2of3 or 3of5");
    }
    Arrays.setAll(keys, i -> Bytes.utf8("key-" + i));
    Stream.of(values).forEach(ThreadLocalRandom.current()::nextBytes);
    String level = Variant.labelled(variant).map(it -> Label.of(it.level())).orElse("synced");
    String replication =
        copies.equals("alone")
            ? Replication.NONE
            : copies.replaceAll("(.)of(.)", "log-$2-$1-$1-" + level);
    Assignment row =
        assignment(
            it -> Assignment.byHand(variant, replication, it, VALUE_BYTES, IN_FLIGHT, KEYS, 0, 0));
    opened = OpenedLog.coreStore(row.log(), PosixDisk::new, StoreOptions.BOUNDED);
    store = (LogStore) opened.store();
  }

  @TearDown
  public void close() throws IOException {
    try (Closeable _ = this::closeTrial) {
      opened.close();
    }
  }
}

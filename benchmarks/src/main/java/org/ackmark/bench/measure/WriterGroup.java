package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.LatencyRecorder;
import org.ackmark.results.store.latency.Timing;

/**
 * The state shared by the writers of a benchmark trial: the writer list, the flag that starts and
 * stops them, and the first failure. A commit only reads the flag. Thread-safe.
 */
public final class WriterGroup {
  private final int[] sizesBytes;
  private final SizeMix sizes; // null if all records have one size
  private final AtomicLong seeds;
  private final BurstClock bursts = new BurstClock();
  private final BreakdownRecorder breakdown; // null for a plain load
  private final boolean poolsValues;
  private final BusiestThread busiest = new BusiestThread();
  private final List<Writer> writers = new CopyOnWriteArrayList<>();
  private final List<LatencyRecorder> responses = new CopyOnWriteArrayList<>();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private volatile boolean open;
  private volatile CompletableFuture<Void> start = CompletableFuture.completedFuture(null);

  /** Creates a closed group without writers. */
  public WriterGroup(int recordBytes, boolean poolsValues) {
    this(recordBytes, poolsValues, Scenario.PLAIN, 0, Integer.MAX_VALUE);
  }

  /** Mixed sizes replace {@code recordBytes}, but are cut to {@code maxBytes}. */
  WriterGroup(int recordBytes, boolean poolsValues, Scenario scenario, long seed, int maxBytes) {
    this.poolsValues = poolsValues;
    this.sizes = scenario.sizes();
    this.sizesBytes =
        sizes == null
            ? new int[] {recordBytes}
            : sizes.sizes().stream()
                .mapToInt(size -> (int) Math.min(size.bytes(), maxBytes))
                .toArray();
    this.seeds = new AtomicLong(seed);
    this.breakdown =
        sizes == null && scenario.background() == null
            ? null
            : new BreakdownRecorder(scenario, bursts);
  }

  /** Adds a writer, whose times are service times. */
  public synchronized Writer add(Shard shard) {
    Writer writer =
        new Writer(
            records(), writers.size() + 1, shard, breakdown == null ? null : breakdown.of(shard));
    writers.add(writer);
    return writer;
  }

  /** Adds a recorder for the response times of an open loop. */
  public LatencyRecorder addResponses() {
    LatencyRecorder recorder = new LatencyRecorder();
    responses.add(recorder);
    return recorder;
  }

  /** Returns records for a thread that sends, but has no writer of its own. */
  public Records records() {
    return new Records(sizesBytes, draws(seeds.getAndIncrement()), poolsValues);
  }

  /** Returns the indexes of record sizes that a seed gives. Not thread-safe. */
  public IntSupplier draws(long seed) {
    return sizes == null ? () -> 0 : sizes.draws(seed);
  }

  public BusiestThread busiest() {
    return busiest;
  }

  public BurstClock bursts() {
    return bursts;
  }

  /** Returns null for a plain load. */
  public BreakdownRecorder breakdown() {
    return breakdown;
  }

  /** Returns whether the writers may start another operation. */
  public boolean isOpen() {
    return open;
  }

  /** Stops the writers for good. */
  public void fail(Throwable cause) {
    failure.compareAndSet(null, cause);
    open = false;
  }

  /** Throws in the log's own words, as if the writer that failed had run on this thread. */
  public void throwIfFailed() throws IOException {
    Throwable cause = failure.get();
    if (cause != null) {
      throw new IOException(
          Objects.requireNonNullElse(cause.getMessage(), cause.toString()), cause);
    }
  }

  /** Returns how many operations the present writers have completed. */
  public long completed() {
    long sum = 0;
    for (Writer writer : writers) {
      sum += writer.completed();
    }
    return sum;
  }

  /** Moves the times that were recorded since the last call into a histogram. */
  public void takeTimes(Timing timing, LatencyHistogram sum) {
    if (timing == Timing.SERVICE) {
      writers.forEach(writer -> writer.recorder().takeInto(sum));
    } else {
      responses.forEach(recorder -> recorder.takeInto(sum));
    }
  }

  /** Makes {@link #awaitStart} block until the result is completed. */
  CompletableFuture<Void> holdStart() {
    start = new CompletableFuture<>();
    return start;
  }

  /** Must be called by each new thread of a closed loop before its first operation. */
  void awaitStart() {
    start.join();
  }

  public void setOpen(boolean value) {
    open = value;
  }

  public List<Writer> writers() {
    return writers;
  }

  /** Removes the writers of a load that has ended. */
  void clear() {
    writers.clear();
    responses.clear();
  }
}

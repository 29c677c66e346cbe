package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.results.store.latency.LatencyRecorder;
import org.ackmark.wal.store.Bytes;

/**
 * The state of one benchmark writer: its record source, random number generator and latency
 * recorder. Not thread-safe, except that the {@link Meter} may drain {@link #recorder}, and may
 * read the counters while the writer is idle.
 */
public final class Writer {
  private final LatencyRecorder recorder = new LatencyRecorder();
  private final Records records;
  private final AtomicLong completed = new AtomicLong();
  private final SplittableRandom random;

  private final Shard shard;
  private final BreakdownRecorder.Part breakdown; // null for a plain load
  private long commits;
  private long operations;
  private long firstStartNs = Long.MAX_VALUE;
  private long lastEndNs;

  Writer(Records records, int number, Shard shard, BreakdownRecorder.Part breakdown) {
    this.shard = shard;
    this.breakdown = breakdown;
    this.records = records;
    this.random = new SplittableRandom(number);
  }

  public Shard shard() {
    return shard;
  }

  public ByteBuffer record() {
    return records.next();
  }

  /** Returns the index of the size of the last {@link #record}. */
  int lastSize() {
    return records.lastSize();
  }

  Bytes value() {
    return records.nextValue();
  }

  /**
   * Performs one operation. Workers never inline this method, so that JMH's threads run the code
   * that was compiled for the threads of the warm-up.
   */
  public void perform(WriterOperation work) throws IOException, InterruptedException {
    work.once(this);
  }

  /** Returns a random number from 0 to {@code bound - 1}. */
  int choose(int bound) {
    return random.nextInt(bound);
  }

  /** Records an acknowledged commit with its start and end by {@link System#nanoTime}. */
  public void committed(long startNs, long endNs) {
    commits++;
    timed(startNs, endNs);
    recorder.record(endNs - startNs);
  }

  /** Records a commit of a closed loop, whose record had the size of this index. */
  void committed(int size, long startNs, long endNs) {
    committed(startNs, endNs);
    if (breakdown != null) {
      breakdown.record(size, startNs, endNs);
    }
  }

  /** Records an operation without a commit, and its time. */
  void operated(long startNs, long endNs) {
    operations++;
    timed(startNs, endNs);
    recorder.record(endNs - startNs);
  }

  /** Records an operation whose time must not be mixed with those of the commits. */
  void operatedBeside(long startNs, long endNs) {
    operations++;
    timed(startNs, endNs);
  }

  private void timed(long startNs, long endNs) {
    // No branch: the compiler would discard the code when a new window first takes it.
    firstStartNs = Math.min(firstStartNs, startNs);
    completed.setOpaque(completed.getPlain() + 1);
    lastEndNs = endNs;
  }

  /** Resets the counts. The meter empties the recorder. */
  void begin() {
    commits = 0;
    operations = 0;
    firstStartNs = Long.MAX_VALUE;
  }

  /** Returns all operations since the writer was created. Any thread may call it. */
  long completed() {
    return completed.getOpaque();
  }

  long commits() {
    return commits;
  }

  long operations() {
    return operations;
  }

  boolean idle() {
    return commits + operations == 0;
  }

  long firstStartNs() {
    return firstStartNs;
  }

  long lastEndNs() {
    return lastEndNs;
  }

  LatencyRecorder recorder() {
    return recorder;
  }
}

package org.ackmark.bench.jmh;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.results.latency.LatencyRecorder;
import org.ackmark.wal.store.Bytes;

/**
 * The record, the random choices and the times of one writer. For one thread, except that the
 * meter's thread takes times from {@link #recorder}, and reads the counts while the writer is at
 * rest.
 */
final class Writer {
  private final LatencyRecorder recorder = new LatencyRecorder();
  private final ByteBuffer record;
  private final Bytes value;
  private final SplittableRandom random;

  private long commits;
  private long operations;
  private long firstStartNs;
  private long lastEndNs;

  Writer(int recordBytes, int number) {
    random = new SplittableRandom(number);
    byte[] bytes = new byte[recordBytes];
    random.nextBytes(bytes); // random: must not be compressible
    record = ByteBuffer.allocateDirect(recordBytes).put(bytes).flip();
    value = Bytes.of(bytes);
  }

  ByteBuffer record() {
    return Handicap.GIVEN.carried(record);
  }

  Bytes value() {
    return Handicap.GIVEN.carried(value);
  }

  /** Returns a random number from 0 to {@code bound - 1}. */
  int choose(int bound) {
    return random.nextInt(bound);
  }

  /** Records an acknowledged commit with its start and end by {@link System#nanoTime}. */
  void committed(long startNs, long endNs) {
    commits++;
    timed(startNs, endNs);
    recorder.record(endNs - startNs);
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
    if (firstStartNs == 0) {
      firstStartNs = startNs;
    }
    lastEndNs = endNs;
  }

  /** Resets the counts. The meter empties the recorder. */
  void begin() {
    commits = 0;
    operations = 0;
    firstStartNs = 0;
  }

  long commits() {
    return commits;
  }

  long operations() {
    return operations;
  }

  boolean idle() {
    return firstStartNs == 0;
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

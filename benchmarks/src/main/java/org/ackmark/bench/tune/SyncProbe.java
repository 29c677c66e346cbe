package org.ackmark.bench.tune;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.ackmark.bench.machine.probe.Floor;
import org.ackmark.bench.process.Tasks;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;

/**
 * Measures a disk's best-case sync latency, and whether concurrent syncs overlap or are serialised.
 * Not thread-safe.
 */
record SyncProbe(Disk disk) implements FloorCheck.Device {
  private static final long FILE_BYTES = 1 << 20;
  private static final long SLICE_NS = 100_000_000;
  private static final int SAMPLES = 5;

  /** A thread can't be woken at a given moment of a shorter sync. */
  private static final long MIN_TIMED_NS = 1_000_000;

  private static final int MAX_PAIRS = 30;

  /** When a write began, and when its sync ended. */
  record Sync(long startNs, long endNs) {
    /** Returns whether it began too late to share the other's flush, but well before its end. */
    boolean beganDuring(Sync other, long syncNs) {
      long laterNs = startNs - other.startNs;
      return laterNs > syncNs / 4 && laterNs < syncNs / 2;
    }

    /** Syncs that overlap end as far apart as they began; otherwise a whole sync apart. */
    boolean waitedFor(Sync other, long syncNs) {
      return Math.abs(endNs - other.endNs) > syncNs * 3 / 4;
    }
  }

  @Override
  public SyncFloor measure(FileMethod method) throws IOException, InterruptedException {
    try (Floor first = Floor.open(disk, method, disk.blockBytes(), FILE_BYTES);
        Floor second = Floor.open(disk, method, disk.blockBytes(), FILE_BYTES)) {
      LatencyHistogram times = new LatencyHistogram();
      first.slice(SLICE_NS, times);
      long busyNs = times.nsOfShare(0.25);
      boolean serial = busyNs >= MIN_TIMED_NS && isSerial(first, second, busyNs);
      return new SyncFloor(Math.min((double) busyNs, restedNs(first, busyNs)), serial);
    }
  }

  /** A disk that rotates, or whose operations are capped, is faster after a pause. */
  private static double restedNs(Floor floor, long syncNs)
      throws IOException, InterruptedException {
    double[] ns = new double[SAMPLES];
    for (int i = 0; i < SAMPLES; i++) {
      Thread.sleep(Duration.ofNanos(syncNs + i * syncNs / SAMPLES));
      ns[i] = floor.slice(1).meanNs();
    }
    return Quartiles.of(ns).median();
  }

  /** Returns whether most syncs that begin during another one wait for it; false if not known. */
  private static boolean isSerial(Floor first, Floor second, long syncNs)
      throws IOException, InterruptedException {
    int lead = 0; // of the pairs that waited over those that did not
    try (ExecutorService other = Executors.newSingleThreadExecutor()) {
      for (int i = 0; i < MAX_PAIRS && Math.abs(lead) < SAMPLES; i++) {
        Future<Sync> inProgress = other.submit(() -> sync(first));
        Thread.sleep(Duration.ofNanos(syncNs / 3));
        Sync later = sync(second);
        Sync earlier = Tasks.result(inProgress, "could not measure sync latency");
        if (later.beganDuring(earlier, syncNs)) { // a busy machine may wake either thread late
          lead += later.waitedFor(earlier, syncNs) ? 1 : -1;
        }
      }
    }
    return lead == SAMPLES;
  }

  private static Sync sync(Floor floor) throws IOException {
    long startNs = System.nanoTime();
    floor.slice(1);
    return new Sync(startNs, System.nanoTime());
  }
}

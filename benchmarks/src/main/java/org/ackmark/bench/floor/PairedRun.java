package org.ackmark.bench.floor;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.ackmark.bench.machine.probe.Slice;
import org.ackmark.bench.measure.Load;
import org.ackmark.bench.measure.Sample;
import org.ackmark.bench.measure.Trial;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.results.model.Metric;
import org.ackmark.results.store.latency.Timing;

/**
 * Alternates, within one process, between measuring a write-ahead log and measuring a baseline of
 * raw writes and syncs (the floor). A replicated log is also measured with syncs disabled, so that
 * its commit latency can be split into network, sync and queueing time.
 *
 * @param alone a single writer on the same log
 */
record PairedRun(PairedLoad load, Sides sides, Load alone) {
  /** Discarded pairs that complete the log's warm-up and also warm up the raw-write code. */
  private static final int UNCOUNTED_PAIRS = 3;

  private static final long SLICES_OF_PAIR = 2;
  private static final long SLICES_OF_PARTS = 2;

  PairedRun(PairedLoad load, Sides sides) {
    this(load, sides, load.loop(1).on(sides.trial().target(), sides.trial().group(), false));
  }

  /** Returns the time for this many pairs and the warm-up, without preparing the files. */
  static long durationNs(PairedLoad load, int pairs, long sliceNs) {
    long slicesOfEach = SLICES_OF_PAIR + (load.hasParts() ? SLICES_OF_PARTS : 0);
    long warmUpNs = (load.hasParts() ? 2 : 1) * WarmUp.AUTO.expectedNs(load.log(), true);
    return warmUpNs + (UNCOUNTED_PAIRS + pairs) * slicesOfEach * sliceNs;
  }

  /**
   * Measures {@code pairs} pairs of slices of {@code sliceNs} each.
   *
   * @param progress receives the number of completed pairs; 0 or less during the warm-up
   * @throws InterruptedException if the calling thread was interrupted
   */
  Pairing run(int pairs, long sliceNs, IntConsumer progress)
      throws IOException, InterruptedException {
    List<Pairing.Pair> measured = new ArrayList<>();
    List<Pairing.CommitParts> parts = new ArrayList<>();
    for (int i = -UNCOUNTED_PAIRS; i < pairs; i++) {
      if (Thread.interrupted()) {
        throw new InterruptedException("the measurement was interrupted");
      }
      if (i == 0) {
        measured.clear();
        parts.clear();
      }
      Slice before = sides.floor(sliceNs / 2);
      Sample many = slice(sides.trial(), sides.trial().load(), sliceNs);
      double floorNs = before.plus(sides.floor(sliceNs / 2)).meanNs();
      measured.add(
          Pairing.Pair.of(
              many.work().commits(),
              many.work().activeNs(),
              many.readings().count(Metric.SYNCS),
              floorNs,
              load.writers(),
              many.warmth().compilerCores()));
      if (load.hasParts()) {
        parts.add(parts(many, sliceNs, i % 2 == 0));
      }
      progress.accept(i + 1);
    }
    return new Pairing(measured, parts);
  }

  /** Measures the parts of a commit. The order of the slices alternates from pair to pair. */
  private Pairing.CommitParts parts(Sample many, long sliceNs, boolean aloneFirst)
      throws IOException, InterruptedException {
    Sample first = aloneFirst ? slice(sides.trial(), alone, sliceNs) : null;
    Sample unsynced = slice(sides.unsynced(), sides.unsynced().load(), sliceNs);
    Sample synced = aloneFirst ? first : slice(sides.trial(), alone, sliceNs);
    return new Pairing.CommitParts(
        p50Ns(many),
        p50Ns(synced),
        p50Ns(unsynced),
        (double) unsynced.readings().count(Metric.SYNCS) / unsynced.work().commits());
  }

  private static Sample slice(Trial of, Load writers, long sliceNs)
      throws IOException, InterruptedException {
    Sample sample = of.measure(writers, sliceNs, false);
    if (!sample.readings().has(Metric.SYNCS) || sample.warmth().compilerCores() == null) {
      throw new IOException("a replica has stopped responding");
    }
    return sample;
  }

  private static double p50Ns(Sample sample) {
    return (double) sample.times(Timing.SERVICE).nsOfShare(0.5);
  }
}

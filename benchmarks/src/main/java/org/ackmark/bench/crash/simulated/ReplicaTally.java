package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ackmark.bench.crash.simulated.ReplicaCut.Outcome;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.Spread;
import org.ackmark.wal.WalOptions;

/** Runs loads on one subject, and sums up what each outage lost. Thread-safe. */
final class ReplicaTally {
  /** A store fills a segment before its snapshot, and two more before its syncs stall. */
  private static final int SEGMENT_BYTES = 16 << 10;

  private static final int BUFFER_BYTES = 64 << 10;
  private static final long LAG_NS = 4_000_000;
  private static final long LAG_BYTES = 16L * StoreSubject.VALUE_BYTES;
  private static final long NEVER_NS = 3_600_000_000_000L;

  /**
   * A run scales one limit down and lifts the other, which would hide that the first is ignored.
   */
  enum Trial {
    /** Has laggards, because the time limit only carries over to a fixed set of W replicas. */
    TIME,
    BYTES,
    BYTES_WITHOUT_LAGGARDS
  }

  private final TestedReplicas tested;
  private final List<Outcome> outcomes = new CopyOnWriteArrayList<>();
  private final List<Coverage> runs = new CopyOnWriteArrayList<>();

  ReplicaTally(TestedReplicas tested) {
    this.tested = tested;
  }

  /**
   * Adds a run, and returns what its cuts did. Blocks meanwhile.
   *
   * @throws IOException if the subject fails before an outage; names the log and the seed
   */
  List<Outcome> run(Trial trial, long seed, boolean blocking)
      throws IOException, InterruptedException {
    TestedReplicas small = tested.withOptions(scaledDown(tested.options(), trial == Trial.TIME));
    ReplicaLoad load =
        new ReplicaLoad(small, seed, trial != Trial.BYTES_WITHOUT_LAGGARDS, blocking);
    try {
      List<Outcome> own = load.run().stream().map(cut -> cut.judge(small, load)).toList();
      outcomes.addAll(own);
      runs.add(load.coverage());
      return own;
    } catch (IOException e) {
      throw new IOException(
          "crash simulation failed for %s seed=%s: %s"
              .formatted(tested.label(), seed, e.getMessage()),
          e);
    }
  }

  private static WalOptions scaledDown(WalOptions options, boolean timed) {
    return options
        .withSegmentBytes(SEGMENT_BYTES)
        .withBufferBytes(BUFFER_BYTES)
        .withPreallocation(options.preallocation(), Math.min(2, options.spareSegments()))
        .withInterval(LAG_NS / 2, timed ? LAG_NS : NEVER_NS, timed ? Integer.MAX_VALUE : LAG_BYTES);
  }

  /** Returns a row for each outage. Call it after the last run. */
  List<ReplicaLoss> rows() {
    return tested.outages().stream().map(this::row).toList();
  }

  private ReplicaLoss row(Outage outage) {
    List<Outcome> own = outcomes.stream().filter(it -> it.outage().equals(outage)).toList();
    return new ReplicaLoss(
        tested.label(),
        tested.alone(),
        // A control may run fewer replicas than it claims.
        outage.failing().stream().filter(rank -> rank < tested.quorum().n()).toList(),
        outage.fate(),
        runs.size(),
        own.size(),
        (int) own.stream().filter(it -> it.lostWrites() > 0).count(),
        Spread.of(own.stream().mapToLong(Outcome::lostWrites).toArray()),
        outage.leaderStarts(),
        outage.promised(),
        tested.bounds(outage),
        own.stream().map(Outcome::violation).filter(Objects::nonNull).findFirst().orElse(null),
        runs.stream().reduce(Coverage.NONE, Coverage::plus));
  }
}

package org.ackmark.bench.profile;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.machine.probe.WriteStream;
import org.ackmark.bench.scenario.Bursts;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.Shape;

/**
 * How the I/O of an entry of a workload varies: the keys of version 2. Immutable.
 *
 * @param sizes the bytes per sync; null if only their median and mean are known
 * @param bursts null if its syncs, or else its writes, are evenly spaced
 * @param bytesPerWriteBack the bytes after which write-back is started; 0 for never
 * @param syncPeriodNs the time from one round of rare syncs to the next; 0 if they are not played
 * @param watchedMaxNs the longest sync on the traced machine; null if unknown
 */
public record FileShape(
    SizeMix sizes, Bursts bursts, long bytesPerWriteBack, long syncPeriodNs, Long watchedMaxNs) {
  public static final FileShape EVEN = new FileShape(null, null, 0, 0, null);

  static final String SIZES = "syncSizes";
  static final List<String> KEYS = List.of("bursts", "bytesPerWriteBack");
  static final List<String> SYNC_KEYS = List.of(SIZES, "syncPeriod", "watchedMax");

  private static final long MS = 1_000_000;
  private static final long MAX_PERIOD_NS = TimeUnit.HOURS.toNanos(24);
  private static final long MIN_SYNC_PERIOD_NS = 100 * MS;
  private static final long MIN_WRITE_BACK_BYTES = 4096;

  /** Bursts must hold this share of the events, and at so many times the mean rate. */
  private static final double MIN_BURST_SHARE = 0.2;

  private static final double MIN_PEAK_FACTOR = 1.3;

  /** With more syncs in a burst, they pace its writes. */
  private static final int MIN_SYNCS_IN_BURST = 3;

  private static final int MAX_SYNCS_IN_ROUND = 32;

  /** Rarer syncs would hardly occur in a round of a check. */
  static final double MIN_SYNCS_PER_SECOND = 0.5;

  static FileShape read(Fields fields) {
    String maxBytes = Quantity.ofBytes(WatchedFiles.MAX_BYTES);
    return new FileShape(
        SizeMix.read(fields, SIZES, Rule.between("0B", maxBytes)).orElse(null),
        fields.node("bursts").map(Bursts::read).orElse(null),
        fields.one(
            "bytesPerWriteBack",
            Rule.between(Quantity.ofBytes(MIN_WRITE_BACK_BYTES), maxBytes),
            0L),
        fields.one("syncPeriod", Rule.between(Quantity.ofNs(MIN_SYNC_PERIOD_NS), "24h"), 0L),
        fields.one("watchedMax", Rule.between("0ns", "24h"), null));
  }

  /**
   * Summarises a traced family.
   *
   * @param synced whether its entry has syncs
   * @param sized whether the sizes of its syncs were seen
   * @param isLog whether commits wait for its syncs, which are then played one by one
   */
  static FileShape of(
      FileFamily family, long watchedNs, boolean synced, boolean sized, boolean isLog) {
    Shape shape = family.shape();
    if (shape == null) {
      return EVEN;
    }
    long syncs = synced ? family.syncs().count() : 0;
    // A log's own write-back precedes each of its syncs, and is timed with it.
    long writeBackBytes =
        shape.writeBacks() <= 2 * syncs || family.direct()
            ? 0
            : Math.clamp(
                family.writtenBytes() / shape.writeBacks(),
                MIN_WRITE_BACK_BYTES,
                WatchedFiles.MAX_BYTES);
    boolean frequent = syncs * 1e9 >= MIN_SYNCS_PER_SECOND * watchedNs;
    boolean pacedBySyncs =
        writeBackBytes == 0
            && shape.bursts().stream().anyMatch(burst -> burst.syncs() >= MIN_SYNCS_IN_BURST);
    boolean grouped = syncs <= MAX_SYNCS_IN_ROUND * shape.syncGroups();
    boolean inRounds =
        syncs > 0 && !pacedBySyncs && (!frequent || (writeBackBytes > 0 && !isLog && grouped));
    boolean timer = isLog && family.writes().count() > WriteStream.MAX_WRITES_PER_COMMIT * syncs;
    return new FileShape(
        syncs > 0 && sized ? sizes(shape.syncSizes()) : null,
        bursts(family, watchedNs, syncs > 0 && !inRounds && !timer),
        writeBackBytes,
        inRounds
            ? Math.clamp(
                wholeMs((double) watchedNs / Math.max(1, shape.syncGroups())),
                MIN_SYNC_PERIOD_NS,
                MAX_PERIOD_NS)
            : 0,
        syncs > 0 ? WatchSummary.rounded(family.syncs().latency().maxNs()) : null);
  }

  /** Of too many classes the smallest are merged, because the large ones make the tail. */
  private static SizeMix sizes(List<Shape.SizeClass> classes) {
    int merged = Math.max(1, classes.size() - SizeMix.MAX_SIZES + 1);
    Map<Long, Double> weights = new HashMap<>();
    for (int i = 0; i < classes.size(); i++) {
      long bytes =
          Math.min(classes.get(Math.max(i, merged - 1)).meanBytes(), WatchedFiles.MAX_BYTES);
      weights.merge(bytes, (double) classes.get(i).syncs(), Double::sum);
    }
    return weights.isEmpty() ? null : SizeMix.of(weights);
  }

  /** Repeats the largest burst, as often as keeps the syncs, or else the bytes, of all bursts. */
  private static Bursts bursts(FileFamily family, long watchedNs, boolean ofSyncs) {
    ToLongFunction<Shape.Burst> amount = ofSyncs ? Shape.Burst::syncs : Shape.Burst::writtenBytes;
    List<Shape.Burst> all = // one large commit is a size, not a burst
        family.shape().bursts().stream()
            .filter(burst -> !ofSyncs || burst.syncs() >= MIN_SYNCS_IN_BURST)
            .toList();
    double sum = all.stream().mapToLong(amount).sum();
    if (sum == 0) {
      return null;
    }
    Shape.Burst largest = Collections.max(all, Comparator.comparingLong(amount));
    double share = Math.min(1, sum / (ofSyncs ? family.syncs().count() : family.writtenBytes()));
    long periodNs = Math.min(wholeMs(watchedNs / sum * amount.applyAsLong(largest)), MAX_PERIOD_NS);
    long withinNs = Math.max(MS, wholeMs((double) largest.lengthNs()));
    if (share < MIN_BURST_SHARE
        || periodNs < 10 * MS
        || share * periodNs < MIN_PEAK_FACTOR * withinNs) {
      return null;
    }
    // Commits must go on after a burst, to meet its last sync.
    long atNs =
        Math.min(
            wholeMs((double) largest.startNs()) % periodNs, wholeMs(0.75 * (periodNs - withinNs)));
    return new Bursts(periodNs, withinNs, atNs, Math.rint(1000 * share) / 10);
  }

  private static long wholeMs(double ns) {
    return Math.round(ns / MS) * MS;
  }
}

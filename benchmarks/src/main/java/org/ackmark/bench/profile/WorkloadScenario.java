package org.ackmark.bench.profile;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.scenario.Bursts;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.judge.watch.FileFamily;

/**
 * Turns the sizes and bursts of a workload file into those of a load on Ackmark's log. Immutable.
 */
public record WorkloadScenario(WatchedWorkload workload) {
  /** A load has seconds, so it gets at most this much of a burst and its pause. */
  private static final long MAX_PERIOD_NS = 10_000_000_000L;

  private static final long MAX_RECORD_BYTES = 16 << 20;
  private static final long MS = 1_000_000;

  /** Returns the sizes of the log's commits; empty unless each sync is one, and they differ. */
  public Optional<SizeMix> sizes() {
    WatchedFiles log = workload.log();
    return log.sizes(1, MAX_RECORD_BYTES)
        .filter(mix -> log.syncsEachCommit() && mix.sizes().size() > 1);
  }

  /** Returns the bursts of the log's commits, with shorter pauses. */
  public Optional<Bursts> bursts() {
    return Optional.ofNullable(workload.log().shape().bursts()).map(WorkloadScenario::shortened);
  }

  /** Returns the mean rate at which {@link #bursts} are as intense as those of the file. */
  public double perSecondWithBursts() {
    Bursts watched = workload.log().shape().bursts();
    return workload.log().commitsPerSecond()
        * (watched == null ? 1 : watched.rateFactor(shortened(watched)));
  }

  private static Bursts shortened(Bursts bursts) {
    return bursts.shortenedTo(periodNs(bursts.withinNs()));
  }

  private static long periodNs(long withinNs) {
    return Math.clamp(2 * withinNs, BackgroundIo.USUAL_PERIOD_NS, MAX_PERIOD_NS);
  }

  /**
   * Returns the entries beside the log that come in bursts or are synced in rounds, the largest
   * first.
   */
  public List<WatchedFiles> neighbours() {
    return workload.files().stream()
        .skip(1)
        .filter(files -> burstBytes(files) >= BackgroundIo.MIN_BYTES)
        .sorted(Comparator.comparingDouble(WorkloadScenario::burstBytes).reversed())
        .toList();
  }

  private static double burstBytes(WatchedFiles files) {
    Bursts bursts = files.shape().bursts();
    return files.bytesPerSecond()
        / 1e9
        * (bursts == null ? files.shape().syncPeriodNs() : bursts.peakFactor() * bursts.withinNs());
  }

  /**
   * Returns the first of the {@link #neighbours}, with a shorter pause. Of a long burst it has only
   * a part, unless its writes stay in the page cache until its sync.
   */
  public Optional<BackgroundIo> background() {
    return neighbours().stream().findFirst().map(WorkloadScenario::background);
  }

  private static BackgroundIo background(WatchedFiles files) {
    FileShape shape = files.shape();
    long watchedWithinNs =
        shape.bursts() == null ? shape.syncPeriodNs() : shape.bursts().withinNs();
    long watchedPeriodNs =
        shape.bursts() == null ? shape.syncPeriodNs() : shape.bursts().periodNs();
    long periodNs =
        Math.max(BackgroundIo.MIN_PERIOD_NS, Math.min(watchedPeriodNs, periodNs(watchedWithinNs)));
    long withinNs = Math.min(watchedWithinNs, periodNs * 3 / 4 / MS * MS);
    boolean atOnce = !files.syncsOften() && shape.bytesPerWriteBack() == 0 && !files.direct();
    double bytes = burstBytes(files) * (atOnce ? 1 : (double) withinNs / watchedWithinNs);
    long writeBytes =
        Math.clamp(
            files.bytesPerWrite(), BackgroundIo.MIN_WRITE_BYTES, BackgroundIo.MAX_WRITE_BYTES);
    long syncBytes =
        files.syncsOften() ? Math.round(files.bytesPerSecond() / files.syncsPerSecond()) : 0;
    return new BackgroundIo(
        Math.clamp(
            Math.round(bytes / BackgroundIo.MIN_BYTES) * BackgroundIo.MIN_BYTES,
            BackgroundIo.MIN_BYTES,
            BackgroundIo.MAX_BYTES),
        periodNs,
        withinNs,
        writeBytes,
        syncBytes == 0
            ? 0
            : Math.clamp(syncBytes, BackgroundIo.MIN_SYNC_BYTES, BackgroundIo.MAX_BYTES),
        files.direct()
            ? Math.max(writeBytes, BackgroundIo.MIN_SYNC_BYTES)
            : shape.bytesPerWriteBack(),
        files.blocks() != FileFamily.Blocks.OVERWRITTEN,
        false);
  }
}

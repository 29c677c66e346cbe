package org.ackmark.bench.systems;

import org.ackmark.bench.machine.probe.WriteStream;
import org.ackmark.bench.profile.FileShape;
import org.ackmark.bench.profile.WatchedFiles;
import org.ackmark.bench.scenario.Bursts;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.judge.watch.SyncMethod;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.wal.io.FileMethod;

/**
 * Generates a synthetic stream of writes and syncs that imitates a program's I/O on one group of
 * files, as recorded by {@code ackmark watch}. Immutable.
 */
record Imitation(WatchedFiles files, boolean isLog) {
  /** More writes without a sync are made in batches: a thread can't wake for each. */
  private static final double MAX_WAKES_PER_SECOND = 1_000;

  private static final long MAX_STEP_BYTES = 1L << 30;

  boolean synced() {
    return files.syncsOften();
  }

  boolean rarelySynced() {
    return files.syncsPerSecond() > 0 && !synced();
  }

  WriteStream stream() {
    return synced() ? syncedStream() : unsyncedStream();
  }

  private WriteStream syncedStream() {
    boolean syncsOnWrite = method().syncsOnWrite();
    long least = syncsOnWrite ? 1 : 0; // such a file can't be synced without a write
    long median = Math.max(least, files.bytesPerSync());
    long rest = Math.round(WriteStream.CYCLE * meanBytes()) - (WriteStream.CYCLE - 1) * median;
    return new WriteStream(
        method(),
        files.blocks(),
        true,
        files.syncsPerSecond(),
        median,
        Math.clamp(rest, Math.min(1, median), MAX_STEP_BYTES),
        syncsOnWrite
            ? 1
            : Math.max(1, Math.round(files.writesPerSecond() / files.syncsPerSecond())),
        files.concurrentSyncs(),
        variation(files.sizes(least, MAX_STEP_BYTES).orElse(null)));
  }

  /** Bursts of commits do not move the syncs of a timer, whose sizes show them. */
  private Bursts bursts() {
    return isLog && synced() && !files.syncsEachCommit() ? null : files.shape().bursts();
  }

  private double meanBytes() {
    return files.bytesPerSecond() / files.syncsPerSecond();
  }

  private WriteStream unsyncedStream() {
    long writes =
        Math.min(
            (long) Math.ceil(files.writesPerSecond() / MAX_WAKES_PER_SECOND),
            MAX_STEP_BYTES / files.bytesPerWrite());
    long bytes = writes * files.bytesPerWrite();
    return new WriteStream(
        method(),
        files.blocks(),
        false,
        files.writesPerSecond() / writes,
        bytes,
        bytes,
        writes,
        1,
        variation(null));
  }

  private WriteStream.Variation variation(SizeMix sizes) {
    FileShape shape = files.shape();
    return new WriteStream.Variation(
        sizes, bursts(), shape.bytesPerWriteBack(), shape.syncPeriodNs());
  }

  /** With {@code O_DIRECT}, the probe has only {@code fdatasync} to stand for {@code fsync}. */
  private FileMethod method() {
    if (files.sync() == SyncMethod.DSYNC) {
      return files.direct() ? FileMethod.DIRECT_DSYNC : FileMethod.DSYNC;
    }
    if (files.sync() == SyncMethod.MSYNC) {
      return FileMethod.MAPPED;
    }
    if (files.direct()) {
      return FileMethod.DIRECT;
    }
    return files.sync() == SyncMethod.FSYNC ? FileMethod.FSYNC : FileMethod.FDATASYNC;
  }

  /** Returns a description of what the probe does. */
  String words() {
    FileShape shape = files.shape();
    Bursts bursts = bursts();
    String blocks =
        Phrases.joined(
            ", ",
            ", " + files.blocks().label(),
            shape.bytesPerWriteBack() == 0
                ? null
                : "write-back every " + Quantities.size(shape.bytesPerWriteBack()),
            bursts == null
                ? null
                : "%s in bursts of %s every %s"
                    .formatted(
                        Quantities.percent(bursts.percent()),
                        Quantities.time(bursts.withinNs()),
                        Quantities.time(bursts.periodNs())));
    if (!synced()) {
      return "%s/s%s%s, synced %s"
          .formatted(
              Quantities.size(Math.round(files.bytesPerSecond())),
              files.direct() ? ", O_DIRECT" : "",
              blocks,
              shape.syncPeriodNs() == 0
                  ? "only after each round"
                  : "every " + Quantities.time(shape.syncPeriodNs()));
    }
    String calls =
        switch (method()) {
          case FDATASYNC -> "fdatasync";
          case FSYNC -> "fsync";
          case DSYNC -> "O_DSYNC";
          case DIRECT -> "O_DIRECT + fdatasync";
          case DIRECT_DSYNC -> "O_DIRECT|O_DSYNC";
          case MAPPED -> "msync";
        };
    int threads = files.concurrentSyncs();
    boolean skewed = meanBytes() > 2 * files.bytesPerSync(); // the median alone would mislead
    return "%s per sync%s, %s%s%s"
        .formatted(
            Quantities.size(files.bytesPerSync()),
            skewed ? " (mean " + Quantities.size(Math.round(meanBytes())) + ")" : "",
            calls,
            blocks,
            threads == 1 ? "" : ", " + threads + " threads");
  }
}

package org.ackmark.bench.profile;

import java.util.List;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.model.Quantities;

/**
 * Rejects keys of a workload file that no program could produce together, as after an edit of only
 * one of them. Everything that {@code ackmark watch} can write is accepted.
 */
final class WorkloadContradictions {
  /** Rates are written with two decimals, or as whole numbers from 100/s on. */
  private static final double ROUNDING = 0.005;

  private WorkloadContradictions() {}

  /** Checks a workload, given the keys from which each of its entries was read. */
  static void reject(WatchedWorkload workload, List<Fields> entries) {
    for (int i = 0; i < entries.size(); i++) {
      WatchedFiles files = workload.files().get(i);
      Fields keys = entries.get(i);

      if (files.watchedP50Ns() != null
          && files.watchedP99Ns() != null
          && files.watchedP50Ns() > files.watchedP99Ns()) {
        throw new UsageException(
            keys.placeOf("watchedP50"),
            "'watchedP50' exceeds 'watchedP99'; correct or delete them");
      }
      if (files.shape().sizes() != null && !isMedian(files.bytesPerSync(), files.shape().sizes())) {
        throw new UsageException(
            keys.placeOf("bytesPerSync"),
            "'bytesPerSync' is %s, but the median of 'syncSizes' is %s; change them together, or delete 'syncSizes'"
                .formatted(
                    Quantity.ofBytes(files.bytesPerSync()),
                    Quantities.size(files.shape().sizes().bytesAt(0.5))));
      }
      if (keys.given().contains("bytesPerWrite") && syncsMoreThanIsWritten(files, workload)) {
        throw new UsageException(
            keys.placeOf("bytesPerSync"),
            "'bytesPerSync' is %s, but 'bytesPerWrite', 'writeRate' and 'syncRate' give %s per sync; change them together, or delete 'bytesPerWrite'"
                .formatted(
                    Quantity.ofBytes(files.bytesPerSync()),
                    Quantities.size(Math.round(files.bytesPerSecond() / files.syncsPerSecond()))));
      }
    }
  }

  /** Each size stands for a class that spans a factor of two; the first may stand for all below. */
  private static boolean isMedian(long bytes, SizeMix sizes) {
    boolean merged = sizes.sizes().size() == SizeMix.MAX_SIZES && sizes.indexAt(0.49) == 0;
    return (merged || 2 * bytes >= sizes.bytesAt(0.49)) && bytes <= 2 * sizes.bytesAt(0.51);
  }

  /** A renamed file is synced in one entry, but was written in another, which may be left out. */
  private static boolean syncsMoreThanIsWritten(WatchedFiles files, WatchedWorkload workload) {
    boolean clamped =
        (files.bytesPerWrite() == 1 && files.writesPerSecond() <= WatchedFiles.MIN_PER_SECOND)
            || files.bytesPerWrite() == WatchedFiles.MAX_BYTES;
    double listedShare = (99.0 - workload.leftOutPercent()) / 100; // under 1 % is not stated
    double written =
        workload.files().stream().mapToDouble(WorkloadContradictions::mostWritten).sum();
    return !clamped && leastSynced(files) * listedShare > written;
  }

  private static double mostWritten(WatchedFiles files) {
    return (files.writesPerSecond() * (1 + ROUNDING) + ROUNDING) * (files.bytesPerWrite() + 0.5);
  }

  /**
   * At least half of the syncs are as large as the median. The lowest rate stands for any below.
   */
  private static double leastSynced(WatchedFiles files) {
    return (files.syncsPerSecond() * (1 - ROUNDING) - WatchedFiles.MIN_PER_SECOND)
        * files.bytesPerSync()
        / 2;
  }
}

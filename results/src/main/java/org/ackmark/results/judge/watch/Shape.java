package org.ackmark.results.judge.watch;

import java.util.List;
import org.ackmark.results.model.Checks;

/**
 * How the I/O of a {@link FileFamily} varied in size and over time. Since 1.5. Immutable.
 *
 * @param syncSizes its syncs by the bytes written before them, in classes that each span a factor
 *     of two; ascending
 * @param bursts the periods in which it wrote far faster than otherwise, in order; at most 256
 * @param writeBacks the calls that started write-back, such as {@code sync_file_range}
 * @param syncGroups the number of times that it began to sync after a pause of at least 250 ms
 */
public record Shape(
    List<SizeClass> syncSizes, List<Burst> bursts, long writeBacks, long syncGroups) {
  /** A class of syncs, and the mean of their sizes. */
  public record SizeClass(long meanBytes, long syncs) {}

  /** A burst, with its start in the trace, and the calls that ended during it. */
  public record Burst(long startNs, long lengthNs, long writtenBytes, long syncs) {}

  public Shape {
    syncSizes = List.copyOf(Checks.present("syncSizes", syncSizes));
    bursts = List.copyOf(Checks.present("bursts", bursts));
  }
}

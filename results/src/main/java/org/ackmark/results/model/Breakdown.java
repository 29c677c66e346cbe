package org.ackmark.results.model;

import java.util.List;
import java.util.Optional;

/**
 * The commit times of a measurement by time and by record size. They are response times in an open
 * loop, and service times in a closed loop. Since 1.5. Immutable.
 *
 * @param background absent without background I/O
 * @param timeline absent unless the measurement is part of a comparison with background I/O
 * @param sizes absent unless records had mixed sizes
 */
public record Breakdown(BackgroundUse background, Timeline timeline, List<OfSize> sizes) {
  public static final Breakdown NONE = new Breakdown(null, null, null);

  /** The parameter of a point that lists mixed record sizes; its record size is their mean. */
  public static final String SIZES = "recordSizes";

  /**
   * The longest commit that began in each step of time.
   *
   * @param maxNs 0 for a step in which none began
   */
  public record Timeline(long stepNs, List<Long> maxNs) {
    public Timeline {
      Checks.atLeast(1, "stepNs", stepNs);
      maxNs = List.copyOf(Checks.present("maxNs", maxNs));
    }
  }

  /** The commits of one record size. */
  public record OfSize(long recordBytes, long commits, Latency latency) {
    public OfSize {
      Checks.present("latency", latency);
    }
  }

  public Breakdown {
    sizes = sizes == null ? null : List.copyOf(sizes);
  }

  /** Returns the bottleneck, without blaming other processes for the background I/O. */
  public Limit explained(Limit found) {
    return background == null || found == null || found.cause() != Limit.Cause.OTHER_WRITERS
        ? found
        : new Limit(found.cause(), "The log shares its disk with the background I/O.", null);
  }

  /** Returns why the background I/O was not the load that was asked for; empty if it was. */
  public Optional<String> problem() {
    return Optional.ofNullable(background).map(BackgroundUse::problem);
  }
}

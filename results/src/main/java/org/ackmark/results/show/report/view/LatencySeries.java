package org.ackmark.results.show.report.view;

import java.util.List;
import java.util.Map;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.store.latency.Timing;

/**
 * The throughput and latency time series of one benchmark measurement. Immutable.
 *
 * @param beginSeconds time from the start of the measurement to the start of the first interval
 * @param intervals in order of time; periods in which nothing was recorded are missing
 */
public record LatencySeries(
    Observation observation, Timing timing, double beginSeconds, List<Interval> intervals) {
  /** The minimum number of intervals for a useful time series. */
  public static final int MIN_INTERVALS = 5;

  /** The number of latency classes per factor of ten. */
  public static final int CLASSES_PER_DECADE = 8;

  /**
   * One interval.
   *
   * @param startSeconds time since the start of the first interval
   * @param maxNs the maximum latency; 0 if nothing was recorded
   * @param p99Ns the 99th percentile; null if there are too few samples
   * @param classes the number of samples in each non-empty latency class
   */
  public record Interval(
      double startSeconds,
      double lengthSeconds,
      long count,
      long maxNs,
      Long p99Ns,
      Map<Integer, Long> classes) {
    /** Returns a copy that starts at another time. */
    public Interval from(double seconds) {
      return new Interval(seconds, lengthSeconds, count, maxNs, p99Ns, classes);
    }

    /** Returns the 99th percentile, or the maximum as its upper bound if samples are too few. */
    public double boundNs() {
      return (double) (p99Ns == null ? maxNs : p99Ns);
    }

    public double endSeconds() {
      return startSeconds + lengthSeconds;
    }

    public double middle() {
      return startSeconds + lengthSeconds / 2;
    }

    public double perSecond() {
      return lengthSeconds > 0 ? count / lengthSeconds : 0;
    }
  }

  /** Returns the exclusive lower bound of a latency class. */
  public static double lowerNs(int timeClass) {
    return Math.pow(10, (double) timeClass / CLASSES_PER_DECADE);
  }

  /** Formats seconds to a tenth. */
  public static String seconds(double seconds) {
    return Quantities.plain(Math.round(seconds * 10) / 10.0) + " s";
  }
}

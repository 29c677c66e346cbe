package org.ackmark.bench.systems;

import java.util.List;
import org.ackmark.results.Latency;
import org.ackmark.results.Quantities;

/**
 * The cost and the loss of a variant on this machine. Immutable.
 *
 * @param loads the loads, the smallest first
 * @param lost the loss in crashes, in words; absent if not tested
 */
record MeasuredVariant(String variant, String run, List<Load> loads, String lost) {

  MeasuredVariant {
    loads = List.copyOf(loads);
  }

  /**
   * The performance with a number of concurrent writers.
   *
   * @param latency time from submit to acknowledgement
   */
  record Load(int writers, double commitsPerSecond, Latency latency) {
    String words() {
      Long p99Ns = latency.p99Ns();
      return "%s/s with %s%s"
          .formatted(
              Quantities.rate(commitsPerSecond),
              Quantities.count(writers, "writer"),
              p99Ns == null ? "" : ", p99 " + Quantities.time(p99Ns));
    }
  }
}

package org.ackmark.bench.load;

import java.util.List;
import java.util.Map;
import org.ackmark.bench.measure.WarmUpStats;
import org.ackmark.results.Latency;

/**
 * The result of a load test at one target rate, which the worker JVM returns as JSON.
 *
 * @param failure why there are no metrics; null if there are
 * @param startedAtMs start of the window, in milliseconds since 1970
 * @param offered number of records that were due in the window
 * @param acknowledgedInTime number of records acknowledged before the end of the window
 * @param acknowledged number of all acknowledged records, including later ones
 * @param service times from submit to acknowledgement
 * @param response times from intended start to acknowledgement
 * @param deviceFlushes number of flushes that the kernel counted; null if it counts none
 * @param perSecond acknowledgements per second, one value for each second
 * @param counts metrics of the observation, such as how often the sender waited
 * @param evidence the measurements used to identify the bottleneck; null if there are no metrics
 */
record LoadResult(
    String failure,
    long startedAtMs,
    long windowNs,
    long offered,
    long acknowledgedInTime,
    long acknowledged,
    Latency service,
    Latency response,
    long writes,
    long syncs,
    long writtenBytes,
    Long deviceFlushes,
    List<Double> perSecond,
    Map<String, Long> counts,
    LoadEvidence evidence,
    WarmUpStats warmth) {
  static LoadResult failed(String why) {
    return new LoadResult(
        why,
        0,
        0,
        0,
        0,
        0,
        Latency.none(),
        Latency.none(),
        0,
        0,
        0,
        null,
        List.of(),
        Map.of(),
        null,
        null);
  }

  double achievedPerSecond() {
    return acknowledgedInTime * 1e9 / windowNs;
  }
}

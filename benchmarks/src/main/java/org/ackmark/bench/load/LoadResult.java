package org.ackmark.bench.load;

import java.util.List;
import java.util.Map;
import org.ackmark.bench.measure.WarmUpStats;
import org.ackmark.results.Breakdown;
import org.ackmark.results.HostUse;
import org.ackmark.results.Latency;

/**
 * The result of a load test at one target rate, which the worker JVM returns as JSON.
 *
 * @param failure the reason why the test failed; null if it succeeded
 * @param startedAtMs the start of the measurement window, in milliseconds since 1970
 * @param offered the number of records that were scheduled to be sent during the window
 * @param acknowledgedInTime number of records acknowledged before the end of the window
 * @param acknowledged the total number of acknowledged records, including those acknowledged after
 *     the window
 * @param service the latencies from the actual send time to the acknowledgement
 * @param response the latencies from the scheduled send time to the acknowledgement
 * @param deviceFlushes the number of device cache flushes; null if the kernel does not count them
 * @param perSecond acknowledgements per second, one value for each second
 * @param counts additional counters, such as how often the sending thread had to wait
 * @param evidence the measurements used to identify the bottleneck; null if the test failed
 * @param remark why the counts of writes and syncs are incomplete; null if they are not
 * @param hosts what each host did; empty on one machine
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
    WarmUpStats warmth,
    String remark,
    List<HostUse> hosts,
    Breakdown breakdown) {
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
        null,
        null,
        List.of(),
        Breakdown.NONE);
  }

  LoadResult with(List<HostUse> rows) {
    return new LoadResult(
        failure,
        startedAtMs,
        windowNs,
        offered,
        acknowledgedInTime,
        acknowledged,
        service,
        response,
        writes,
        syncs,
        writtenBytes,
        deviceFlushes,
        perSecond,
        counts,
        evidence,
        warmth,
        remark,
        rows,
        breakdown);
  }

  double achievedPerSecond() {
    return acknowledgedInTime * 1e9 / windowNs;
  }
}

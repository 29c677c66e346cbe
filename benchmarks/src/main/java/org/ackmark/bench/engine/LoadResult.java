package org.ackmark.bench.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.measure.WarmUpStats;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Metric;
import org.ackmark.results.show.table.LoadTable;

/**
 * The result of a load test at one target rate, which the worker JVM returns as JSON.
 *
 * @param trial its commits and its time are those of the window, but its costs per commit include
 *     the records that were acknowledged later
 * @param offered the number of records that were scheduled to be sent during the window
 * @param response the latencies from the scheduled send time to the acknowledgement
 * @param perSecond acknowledgements per second, one value for each second
 * @param counts additional counters, such as how often the sending thread had to wait
 * @param evidence the measurements used to identify the bottleneck; null if the test failed
 */
public record LoadResult(
    TrialResult trial,
    long offered,
    Latency response,
    List<Double> perSecond,
    Map<String, Long> counts,
    LoadEvidence evidence) {
  public static LoadResult failed(String why) {
    return new LoadResult(TrialResult.failed(why), 0, Latency.none(), List.of(), Map.of(), null);
  }

  LoadResult with(TrialResult other) {
    return new LoadResult(other, offered, response, perSecond, counts, evidence);
  }

  /**
   * Returns whether the log had to read its own files again, or stalled while freed memory went
   * back to the hypervisor. Both follow when the page cache is trimmed, as some hosts do
   * periodically.
   */
  public boolean hadMemoryTaken() {
    return counts.getOrDefault(UsualConditions.PAGE_REPORT_STALL, 0L)
            >= UsualConditions.MIN_REPORT_STALL_NS
        || trial.warmth().filter(WarmUpStats::hadColdCache).isPresent();
  }

  /** Returns whether the JIT compilers are known to have used more than so many cores. */
  public boolean compiledAbove(double cores) {
    return trial.warmth().map(WarmUpStats::compilerCores).filter(it -> it > cores).isPresent();
  }

  /** Returns a copy which records that it replaces a window. */
  LoadResult asRepeat() {
    Map<String, Long> all = new HashMap<>(counts);
    all.put(LoadTable.REPEATED, 1L);
    return new LoadResult(trial, offered, response, perSecond, all, evidence);
  }

  public String failure() {
    return trial.failure();
  }

  long acknowledgedInTime() {
    return trial.readings().count(Metric.COMMITS);
  }

  double achievedPerSecond() {
    return trial.readings().perSecond(acknowledgedInTime());
  }
}

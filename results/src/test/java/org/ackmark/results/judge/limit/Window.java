package org.ackmark.results.judge.limit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.tradeoff.StoreRun;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Samples;

/** A measurement of group, 64 in flight, on a 5 ms disk and 8 cores, until a test changes it. */
public final class Window {
  static final double MS = 1e6;
  private static final double DURATION_NS = 2e9;

  public String log = "group";
  public int replicas = 1;
  public int w = 1;
  public int writers = 64;
  public double rate = 12_000;
  public double cores = 8;
  public double usedCpus = 0.05;
  public double busyCores = 0.1;
  public double thread = 0.03;
  public double syncShare = 0.97;
  public double syncNs = 5.2 * MS;
  public double smallSyncNs = 5 * MS;
  public double diskBytesPerSecond = 500e6;
  public double medianOfMean = 1;
  public List<HostUse> hosts = List.of();
  public final Map<String, Object> params = new HashMap<>();
  public final Map<Metric, Double> more = new HashMap<>();

  public ObservationBuilder builder() {
    Point plain = StoreRun.point(log, replicas, w, writers);
    Map<String, Object> all = new HashMap<>(plain.params().values());
    all.putAll(params);
    if (!hosts.isEmpty()) {
      all.put(Replication.PLACEMENT, "hosts");
    }
    ObservationBuilder window =
        Samples.observation(plain.with(Parameters.of(all)), 0)
            .cost(
                new Cost(1_000L, rate, null, null, 1100.0 * replicas, null, null, null, null, null))
            .latency(Samples.latency(Math.round(medianOfMean * 1e9 * writers / rate)))
            .probe(Math.round(smallSyncNs), null)
            .hosts(hosts)
            .metric(Metric.CORES, cores)
            .metric(Metric.SPARE_CORES, cores - usedCpus)
            .metric(Metric.BUSY_CORES, busyCores)
            .metric(Metric.GENERATOR_CPU_NS, thread * DURATION_NS)
            .metric(Metric.PROBED_BYTES_PER_SECOND, diskBytesPerSecond);
    if (syncNs > 0) {
      window.metric(Metric.SYNC_SHARE, syncShare).metric(Metric.MEAN_SYNC_NS, syncNs);
    }
    more.forEach(window::metric);
    return window;
  }

  public Limit limit() {
    return ResourceRule.of(builder().ok());
  }

  /** Returns the observation with its limit, as a run stores it. */
  public Observation stored() {
    return builder().limit(limit()).ok();
  }
}

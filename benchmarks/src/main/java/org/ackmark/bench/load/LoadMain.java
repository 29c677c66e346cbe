package org.ackmark.bench.load;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.limit.MachineWatch;
import org.ackmark.bench.machine.limit.SlowCommits;
import org.ackmark.bench.machine.limit.Span;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.Load;
import org.ackmark.bench.measure.Sample;
import org.ackmark.bench.measure.Trial;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.measure.WorkerLoop;
import org.ackmark.bench.objective.Slo;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.ReusedNodes;
import org.ackmark.bench.subject.Logs;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.results.Latency;
import org.ackmark.results.Metric;
import org.ackmark.results.Readings;
import org.ackmark.results.latency.LatencyHistogram;
import org.ackmark.results.latency.Quantile;
import org.ackmark.results.latency.Timing;
import org.ackmark.wal.Level;
import org.ackmark.wal.io.PosixDisk;

/**
 * Main class of the worker JVM for open-loop load tests. Runs one trial per request from the parent
 * process.
 */
final class LoadMain {
  /**
   * One load to measure.
   *
   * @param likelyBytes bytes of records for which a third-party log should prepare
   */
  record Request(
      Assignment assignment,
      TrialRules rules,
      OpenLoad.Offer offer,
      long windowNs,
      long likelyBytes) {
    /** Returns whether the load goes to a store, and not to the bare log. */
    boolean puts() {
      return assignment.keys() > 0;
    }
  }

  private final Request request;
  private final Ticker ticker = new SystemTicker();
  private WatchedDisk disk; // of the measured log, not of one that only warms up

  private LoadMain(Request request) {
    this.request = request;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    System.setProperty(ReusedNodes.PROPERTY, "true");
    WorkerLoop.serve(Request.class, request -> new LoadMain(request).run());
  }

  private LoadResult run() throws IOException, InterruptedException {
    System.setProperty(Logs.LIKELY_BYTES, Long.toString(request.likelyBytes));
    try (Trial trial =
        Trial.open(
            request.assignment,
            request.rules,
            this::open,
            request.offer.by(ticker, request.puts()))) {
      OpenLoad load = (OpenLoad) trial.load();
      trial.warmUpReplicas(new WatchedLoad(load));
      trial.measure(new WatchedLoad(load), request.rules.warmUp().lastIterationNs(), true);
      load.endWarmUp();
      WatchedLoad watched = new WatchedLoad(load);
      long writeBackNs = trial.target().writeBackNs();
      Sample sample = trial.measure(watched, request.windowNs, false);
      if (request.offer.ratePerSecond() > 0) {
        request.assignment.log().writeHistograms(sample.intervals());
      }
      return watched.result(sample, trial.target().writeBackNs() - writeBackNs);
    }
  }

  /** Other replicas may be elsewhere, so only the leader's disk is timed. */
  private OpenedLog open(MeasuredLog log) throws IOException, InterruptedException {
    Path own = log.ownFolder();
    WatchedDisk watched =
        new WatchedDisk(new PosixDisk(own), ticker, log.spec().level() == Level.SYNCED);
    if (log.equals(request.assignment.log())) {
      disk = watched;
    }
    Disks disks = each -> each.equals(own) ? watched : new PosixDisk(each);
    return OpenedLog.of(log, disks, request.puts());
  }

  /** Runs the load while monitoring the machine, to find the causes of slow commits. */
  private final class WatchedLoad implements Load {
    private final OpenLoad load;
    private final MeasuredDirectory directory =
        MeasuredDirectory.of(Path.of(request.assignment.log().directory()));
    private MachineWatch watch;
    private MachineWatch.Seen seen;
    private WatchedDisk.Calls calls;
    private long startedAtMs;

    WatchedLoad(OpenLoad load) {
      this.load = load;
    }

    @Override
    public void start(long durationNs) {
      watch = MachineWatch.start(directory, ticker::nowNs);
      disk.begin();
      startedAtMs = System.currentTimeMillis();
      load.start(durationNs);
    }

    @Override
    public void drain() throws InterruptedException {
      load.drain();
      seen = watch.stop();
      calls = disk.calls();
    }

    LoadResult result(Sample sample, long writeBackNs) throws IOException {

      InFlight inFlight = load.inFlight();
      LatencyHistogram service = sample.times(Timing.SERVICE);
      LatencyHistogram response = sample.times(Timing.RESPONSE);
      Map<Slo.Statistic, SlowCommits> slow = slow(inFlight.slowest().spans(), response.latency());
      SlowCommits tail = slow.get(Slo.Statistic.P999);
      Map<String, Long> counts = new HashMap<>(tail == null ? Map.of() : tail.metrics());
      load.loop()
          .lateness()
          .quantileNs(Quantile.P99)
          .ifPresent(ns -> counts.put("lateSendP99Ns", ns));
      counts.put("clampedValues", service.clampedCount() + response.clampedCount());
      counts.put("blockedSends", inFlight.blockedSends());
      if (request.assignment.log().spec().syncsOnlyOnRequest()
          || request.assignment.log().spec().defersSyncs()) {
        counts.put(
            LoadMetrics.WRITE_BACK,
            Math.max(disk.syncsNs(), request.rules.paysWriteBack() ? writeBackNs : 0));
      }
      counts.put("blockedNs", inFlight.blockedNs());
      counts.put("recordsGivenUp", inFlight.givenUp());
      Readings readings =
          sample
              .readings()
              .put(Metric.STARTED_AT_MS, startedAtMs)
              .put(Metric.ACTIVE_NS, load.windowNs())
              .put(Metric.COMMITS, inFlight.acknowledgedInTime());
      String remark = request.assignment.remark();
      return new LoadResult(
          new TrialResult(
              null, readings, service.latency(), remark, sample.hosts(), sample.breakdown()),
          load.loop().offered(),
          response.latency(),
          sample.perSecond().stream()
              .limit(TimeUnit.NANOSECONDS.toSeconds(load.windowNs()))
              .toList(),
          counts,
          new LoadEvidence(seen.use(), calls, slow));
    }

    /**
     * Returns what the commits beyond each percentile waited for, where there are enough values.
     */
    private Map<Slo.Statistic, SlowCommits> slow(List<Span> slowest, Latency response) {
      long maxNs = slowest.stream().mapToLong(Span::lengthNs).max().orElse(0);
      Map<Slo.Statistic, SlowCommits> slow = new EnumMap<>(Slo.Statistic.class);
      for (Slo.Statistic metric : Slo.Statistic.values()) {
        Long fromNs = metric.of(response);
        if (fromNs != null) { // a histogram rounds up
          slow.put(
              metric,
              seen.slowCommits(
                  slowest, Math.min(fromNs, maxNs), disk.rolls(), disk.longestCalls()));
        }
      }
      return slow;
    }
  }
}

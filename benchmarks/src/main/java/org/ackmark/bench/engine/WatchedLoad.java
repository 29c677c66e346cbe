package org.ackmark.bench.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.ackmark.bench.machine.FreePageReporting;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.limit.MachineWatch;
import org.ackmark.bench.machine.limit.Span;
import org.ackmark.bench.measure.Load;
import org.ackmark.bench.measure.Sample;
import org.ackmark.bench.measure.ShardBalance;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.measure.open.InFlight;
import org.ackmark.bench.measure.open.OpenLoad;
import org.ackmark.bench.measure.open.ResponseFloor;
import org.ackmark.bench.measure.open.Ticker;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.limit.SlowCommits;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;
import org.ackmark.results.model.Slo;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.Timing;

/**
 * Runs the open loads of all shards while it monitors the machine and their disks, to find the
 * causes of slow commits. Not thread-safe.
 */
final class WatchedLoad implements Load {
  private final LoadMain.Request request;
  private final Ticker ticker;
  private final List<OpenLoad> loads;
  private final List<WatchedDisk> disks;
  private final MeasuredDirectory directory;
  private final FreePageReporting reporting = new FreePageReporting(KernelFiles.live());
  private MachineWatch watch;
  private MachineWatch.Seen seen;
  private WatchedDisk.Calls calls;
  private long startedAtMs;
  private long pageReports; // before the last window, and then during it

  /** Takes a load and a disk for each shard, in the same order. */
  WatchedLoad(
      LoadMain.Request request, Ticker ticker, List<OpenLoad> loads, List<WatchedDisk> disks) {
    this.request = request;
    this.ticker = ticker;
    this.loads = loads;
    this.disks = disks;
    this.directory = MeasuredDirectory.of(Path.of(request.assignment().log().directory()));
  }

  @Override
  public void start(long durationNs) {
    pageReports = reporting.reports();
    watch = MachineWatch.start(directory, ticker::nowNs);
    disks.forEach(WatchedDisk::begin);
    startedAtMs = System.currentTimeMillis();
    // All schedules begin when the last sender is ready.
    AtomicInteger starting = new AtomicInteger(loads.size());
    CompletableFuture<Long> startNs = new CompletableFuture<>();
    LongSupplier together =
        () -> {
          if (starting.decrementAndGet() == 0) {
            startNs.complete(ticker.nowNs());
          }
          return startNs.join();
        };
    loads.forEach(load -> load.start(durationNs, together));
  }

  @Override
  public void drain() throws InterruptedException {
    for (OpenLoad load : loads) {
      load.drain();
    }
    seen = watch.stop();
    calls = WatchedDisk.calls(disks);
    pageReports = reporting.reports() - pageReports;
  }

  /**
   * Returns the result of the last window, in which a shard waited at most so long for its syncs.
   */
  LoadResult result(Sample sample, long writeBackNs) throws IOException, InterruptedException {
    LatencyHistogram service = sample.times(Timing.SERVICE);
    LatencyHistogram response = sample.times(Timing.RESPONSE);
    Map<Slo.Statistic, SlowCommits> slow = slow(response.latency());
    Map<String, Long> counts = counts(slow.get(Slo.Statistic.P999), writeBackNs);
    counts.put("clampedValues", service.clampedCount() + response.clampedCount());
    ResponseFloor.medianNs(ticker, request.offer())
        .ifPresent(ns -> counts.put(Metric.RESPONSE_FLOOR_NS.label(), ns));
    long windowNs = loads.getFirst().windowNs();
    Readings readings =
        sample
            .readings()
            .put(Metric.STARTED_AT_MS, startedAtMs)
            .put(Metric.ACTIVE_NS, windowNs)
            .put(Metric.SLOWEST_SHARD_SHARE, balance().slowestShare())
            .put(Metric.COMMITS, sum(InFlight::acknowledgedInTime));
    String remark = request.assignment().remark();
    return new LoadResult(
        new TrialResult(
            null, readings, service.latency(), remark, sample.hosts(), sample.breakdown()),
        loads.stream().mapToLong(it -> it.loop().offered()).sum(),
        response.latency(),
        sample.perSecond().stream().limit(TimeUnit.NANOSECONDS.toSeconds(windowNs)).toList(),
        counts,
        new LoadEvidence(seen.use(), calls, slow));
  }

  private Map<String, Long> counts(SlowCommits tail, long writeBackNs) {
    Map<String, Long> counts = new HashMap<>(tail == null ? Map.of() : tail.metrics());
    LatencyHistogram lateness = new LatencyHistogram();
    loads.forEach(it -> lateness.add(it.loop().lateness()));
    lateness.quantileNs(Slo.Statistic.P99).ifPresent(ns -> counts.put("lateSendP99Ns", ns));
    LogSpec log = request.assignment().log().spec();
    if (log.syncsOnlyOnRequest() || log.defersSyncs()) {
      long paidNs = request.assignment().rules().paysWriteBack() ? writeBackNs : 0;
      counts.put(
          LoadMetrics.WRITE_BACK,
          disks.stream().mapToLong(WatchedDisk::syncsNs).reduce(paidNs, Math::max));
    }
    if (pageReports > 0) {
      counts.put("freePageReports", pageReports);
    }
    if (pageReports > 0 && log.recycles()) { // else the log itself may have freed the memory
      counts.put(UsualConditions.PAGE_REPORT_STALL, calls.maxNs());
    }
    loads.stream()
        .mapToLong(it -> it.inFlight().fastestNs())
        .filter(ns -> ns != Long.MAX_VALUE)
        .min()
        .ifPresent(ns -> counts.put(Metric.FASTEST_RESPONSE_NS.label(), ns));
    counts.put("blockedSends", sum(InFlight::blockedSends));
    counts.put("blockedNs", sum(InFlight::blockedNs));
    counts.put("recordsGivenUp", sum(InFlight::givenUp));
    return counts;
  }

  private long sum(ToLongFunction<InFlight> count) {
    return loads.stream().map(OpenLoad::inFlight).mapToLong(count).sum();
  }

  private ShardBalance balance() {
    ShardBalance balance = new ShardBalance(loads.size());
    for (int i = 0; i < loads.size(); i++) {
      balance.add(i, loads.get(i).inFlight().acknowledgedInTime(), loads.get(i).loop().offered());
    }
    return balance;
  }

  /** Returns what the commits beyond each percentile waited for, where there are enough values. */
  private Map<Slo.Statistic, SlowCommits> slow(Latency response) {
    long maxNs =
        loads.stream()
            .flatMap(it -> it.inFlight().slowest().spans().stream())
            .mapToLong(Span::lengthNs)
            .max()
            .orElse(0);
    Map<Slo.Statistic, SlowCommits> slow = new EnumMap<>(Slo.Statistic.class);
    for (int i = 0; i < loads.size(); i++) {
      List<Span> slowest = loads.get(i).inFlight().slowest().spans();
      WatchedDisk disk = disks.get(i);
      for (Slo.Statistic metric : Slo.Statistic.values()) {
        Long fromNs = metric.of(response);
        if (fromNs != null) { // a histogram rounds up
          slow.merge(
              metric,
              seen.slowCommits(slowest, Math.min(fromNs, maxNs), disk.rolls(), disk.longestCalls()),
              SlowCommits::plus);
        }
      }
    }
    return slow;
  }
}

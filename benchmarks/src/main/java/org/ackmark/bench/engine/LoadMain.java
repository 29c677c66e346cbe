package org.ackmark.bench.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.machine.FreePageReporting;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.PageCache;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.Load;
import org.ackmark.bench.measure.Sample;
import org.ackmark.bench.measure.Target;
import org.ackmark.bench.measure.Trial;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.WarmUpStats;
import org.ackmark.bench.measure.WorkerLoop;
import org.ackmark.bench.measure.open.OpenLoad;
import org.ackmark.bench.measure.open.SystemTicker;
import org.ackmark.bench.measure.open.Ticker;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.ReusedNodes;
import org.ackmark.bench.subject.Logs;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.wal.Level;
import org.ackmark.wal.io.PosixDisk;

/**
 * Main class of the worker JVM for open-loop load tests. Runs one trial per request from the parent
 * process.
 */
public final class LoadMain {
  /** A compiler that holds a CPU for less than 1 % of the time can't reach the p99. */
  private static final double SETTLED_CORES = 0.01;

  static final int MAX_SETTLING_WINDOWS = 4;

  /** Starts the threads of a new log, and lets it prepare its next segment. */
  public static final WarmUp LEAD_IN = WarmUp.fixed(100_000_000);

  /** How often a window is discarded, after only a lead-in, because the compiler worked in it. */
  private static final int MAX_COLD_WINDOWS = 2;

  /**
   * One load to measure.
   *
   * @param puts whether the load goes to a store, and not to the bare log
   * @param likelyBytes bytes of records for which a third-party log should prepare
   * @param newFiles whether files were created or deleted for this load
   * @param mayRepeat whether the window is measured again if the system took memory away in it
   * @param settles whether whole windows extend the warm-up of a fresh JVM while it still compiles
   * @param leadsIn whether a JVM that has run such a load needs only the {@link #LEAD_IN}. A window
   *     in which it compiles nevertheless becomes part of the warm-up
   */
  public record Request(
      Assignment assignment,
      OpenLoad.Offer offer,
      boolean puts,
      long windowNs,
      long likelyBytes,
      boolean newFiles,
      boolean mayRepeat,
      boolean settles,
      boolean leadsIn) {}

  private final Request request;
  private final Load.Kind kind;
  private final boolean ledIn;

  private final Ticker ticker = new SystemTicker();
  private final List<WatchedDisk> watchedDisks =
      new ArrayList<>(); // of the measured logs, not of one that only warms up

  private LoadMain(Request request) {

    this.request = request;
    this.kind = request.offer.by(ticker, request.puts);
    this.ledIn = request.leadsIn && Trial.hasRun(request.assignment, kind);
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    System.setProperty(ReusedNodes.PROPERTY, "true");
    WorkerLoop.serve(Request.class, request -> new LoadMain(request).run());
  }

  private LoadResult run() throws IOException, InterruptedException {
    System.setProperty(Logs.LIKELY_BYTES, Long.toString(request.likelyBytes));
    FreePageReporting reporting = new FreePageReporting(KernelFiles.live());
    FreePageReporting.Mark started = reporting.mark();
    Assignment asked = request.assignment;
    Assignment assignment = ledIn ? asked.withRules(asked.rules().withWarmUp(LEAD_IN)) : asked;
    try (Trial trial = Trial.open(assignment, this::open, kind)) {
      List<OpenLoad> loads = trial.load().each().stream().map(OpenLoad.class::cast).toList();
      WatchedLoad watched = new WatchedLoad(request, ticker, loads, watchedDisks);
      FreePageReporting.Mark opened = reporting.mark();
      trial.warmUpReplicas(watched);
      MeasuredLog log = request.assignment.log();
      if (trial.isCold()
          && log.spec().replicas() > 1
          && log.spec().recycles()
          && reporting.delayNs() > 0) {
        // Their long warm-up leaves gigabytes idle in the cache, to be reclaimed in a later load.
        PageCache.dropClean(log.folder());
        opened = reporting.mark();
      }
      // The capacities of several logs share one wait, which the caller makes.
      boolean waitsLater = request.offer.ratePerSecond() == 0 && request.mayRepeat;
      // A cold JVM has deleted the logs of its warm-up.
      if (!waitsLater && (trial.isCold() || request.newFiles)) {
        reporting.awaitReported(trial.isCold() ? opened : started);
      }
      // More replicas than before, or another setting, reach much code for the first time.
      boolean settles = ledIn ? log.spec().replicas() > 1 : request.settles && trial.isCold();
      int spare = settles ? MAX_SETTLING_WINDOWS : ledIn ? MAX_COLD_WINDOWS : 0;
      double restingCores = ledIn ? WarmUpStats.MAX_COMPILER_CORES : SETTLED_CORES;
      LoadResult result = measure(trial, watched, loads);
      for (; spare > 0 && result.compiledAbove(restingCores); spare--) {
        result = measure(trial, watched, loads);
      }
      if (request.mayRepeat() && result.hadMemoryTaken()) {
        reporting.awaitReported(reporting.mark());
        return measure(trial, watched, loads).asRepeat();
      }
      return result;
    }
  }

  private LoadResult measure(Trial trial, WatchedLoad watched, List<OpenLoad> loads)
      throws IOException, InterruptedException {
    if (!ledIn) { // else the meter's code is warm too
      loads.forEach(OpenLoad::beginWarmUp);
      trial.measure(watched, request.assignment.rules().warmUp().lastIterationNs(), true);
    }
    loads.forEach(OpenLoad::endWarmUp);
    long[] beforeNs = trial.shards().stream().mapToLong(Target::writeBackNs).toArray();
    Sample sample = trial.measure(watched, request.windowNs, false);
    if (request.offer.ratePerSecond() > 0) { // no observation names those of a capacity
      request.assignment.log().writeHistograms(sample.intervals());
    }
    return watched.result(
        sample,
        trial.shards().stream()
            .mapToLong(it -> it.writeBackNs() - beforeNs[it.shard().index()])
            .max()
            .orElseThrow());
  }

  /** Other replicas may be elsewhere, so only the leader's disk is timed. */
  private OpenedLog open(MeasuredLog log) throws IOException, InterruptedException {
    Path own = log.ownFolder();
    WatchedDisk watched =
        new WatchedDisk(new PosixDisk(own), ticker, log.spec().level() == Level.SYNCED);
    if (log.folder().startsWith(request.assignment.log().folder())) {
      watchedDisks.add(watched);
    }
    Disks disks = each -> each.equals(own) ? watched : new PosixDisk(each);
    return OpenedLog.of(log, disks, request.puts());
  }
}

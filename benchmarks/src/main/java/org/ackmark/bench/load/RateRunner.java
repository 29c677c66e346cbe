package org.ackmark.bench.load;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.machine.PageCache;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.WarmWorkers;
import org.ackmark.bench.measure.Watchdog;
import org.ackmark.bench.measure.Worker;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.session.ObservationFactory;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.model.Slo;
import org.ackmark.results.store.json.PlainJson;

/**
 * Runs a load test at a single target rate. It prepares the log's segment files, runs the test in a
 * worker JVM, and then waits for the disk to become idle. The methods block until their work is
 * done. Not thread-safe.
 */
final class RateRunner implements AutoCloseable {

  /** Size of the segments for a log whose rates are not known yet. */
  static final long UNKNOWN_BYTES = 1L << 30;

  /** A third-party log may need as much memory as the bytes that it prepares for. */
  private static final long MAX_PREPARED_BYTES = 1L << 30;

  /** The lower bits of a seed differ by shard and by the round of the warm-up. */
  private static final int REPETITION_SHIFT = 48;

  /** A longer window would meet whatever the system does periodically again. */
  private static final long MAX_REPEATED_NS = 10_000_000_000L;

  private static final WarmUp REPEATED_STEP = WarmUp.fixed(300_000_000);

  private final Recording recording;
  private final WarmWorkers workers;
  private LoadPlan plan;
  private final Map<Path, Integer> used = new HashMap<>(); // the replicas in each directory

  RateRunner(LoadPlan plan, Recording recording) {
    this.plan = plan;
    this.workers = new WarmWorkers(LoadMain.class, plan.heap().oneOf(1));
    this.recording = recording;
  }

  /** Continues with a plan that differs only in its record size. */
  void use(LoadPlan resized) {
    plan = resized;
  }

  /** The result of a load, and the log with the options that took effect. */
  record Ended(LoadResult result, LogSpec log) {}

  /**
   * Runs one load; a rate of 0 stands for as many as the bound allows, and writes no histograms.
   *
   * @param repetition how often the run has measured this log at this rate. Each repetition has
   *     other arrivals, which are the same for all logs
   */
  Ended run(
      LogSpec log,
      Scenario scenario,
      long ratePerSecond,
      long windowNs,
      long repetition,
      String name)
      throws IOException, InterruptedException {

    long expectedBytes =
        ratePerSecond == 0
            ? UNKNOWN_BYTES
            : plan.warmUpBytes(log, ratePerSecond)
                + plan.logBytes(ratePerSecond * (windowNs / 1e9));
    long logBytes = plan.storedBytes(log, expectedBytes);
    LogFiles files = new LogFiles(log);
    Path folder = recording.folder(files.folderName());
    recording.work().requireFree(files.neededBytes(logBytes) - bytesIn(folder));
    LogSpec prepared = files.prepare(folder, logBytes);
    Integer replicasBefore = used.get(folder);
    used.merge(folder, log.replicas(), Math::max);
    boolean newFiles = replicasBefore == null || replicasBefore < log.replicas() || !log.recycles();
    if (newFiles) {
      // Direct writes would free the cache during the load. So may the system, if it reclaims the
      // many spares of replicas.
      if (log.fileMethod().filter(it -> it.direct() || log.replicas() > 1).isPresent()) {
        var _ = PageCache.evict(folder);
      }
      recording.settle(List.of(folder)); // wait for deletions and new segments
    }
    MeasuredLog measured =
        MeasuredLog.of(
            prepared,
            folder,
            plan.recordBytes(),
            plan.session().hosts().orElse(null),
            recording.results().path(),
            name);
    Assignment assignment =
        plan.store()
            ? Assignment.ofPuts(measured, plan.bound())
            : Assignment.ofCommits(measured, plan.bound());
    LoadResult result =
        call(
            log,
            new LoadMain.Request(
                plan.warmUp().automatic()
                    ? assignment.withWarmUpBytes(
                        log.replicas() * plan.warmUpBytes(log, ratePerSecond))
                    : assignment,
                TrialRules.of(
                        isWarm(log, repetition) ? REPEATED_STEP : plan.warmUp(), !plan.grows(log))
                    .withPaysWriteBack(plan.paysWriteBack(log))
                    .with(
                        scenario.onShards(log.shards()),
                        plan.seed(),
                        recording.backgroundFolder(scenario)),
                new OpenLoad.Offer(
                    plan.threads(),
                    plan.bound(),
                    plan.arrival(),
                    ratePerSecond,
                    plan.seed() + (repetition << REPETITION_SHIFT),
                    scenario.bursts()),
                windowNs,
                Math.min(expectedBytes, MAX_PREPARED_BYTES) / log.shards(),
                newFiles,
                mayRepeat(log, scenario, windowNs),
                mayRepeat(log, scenario, windowNs) && settles(log)));
    TrialResult trial =
        ObservationFactory.examined(result.trial(), log, folder, recording.results());
    recording.settle(List.of(folder));
    return new Ended(result.with(trial), prepared);
  }

  /**
   * A log that recycles its files neither frees memory nor reads, so it is not to blame for that.
   * But a limit on the maximum must see every stall.
   */
  private boolean mayRepeat(LogSpec log, Scenario scenario, long windowNs) {
    return log.recycles()
        && scenario.running().isEmpty()
        && windowNs <= MAX_REPEATED_NS
        && plan.slo().filter(it -> it.statistics().contains(Slo.Statistic.MAX)).isEmpty();
  }

  /**
   * Replicas compile for longest. In {@code tune}, which has no blocks, the search settles them.
   */
  private boolean settles(LogSpec log) {
    return log.replicas() > 1 && plan.blocks() > 1 && plan.warmUp().automatic();
  }

  /** Returns whether a running JVM has already compiled all that this step of a curve needs. */
  private boolean isWarm(LogSpec log, long repetition) throws IOException {
    return plan.drawsCurve()
        && plan.blocks() > 1 // tune has no blocks
        && plan.warmUp().automatic()
        && repetition > 0
        && log.recycles()
        && log.replication().isEmpty()
        && workers.of(log).running();
  }

  private LoadResult call(LogSpec log, LoadMain.Request request)
      throws IOException, InterruptedException {
    Worker worker = workers.of(log);
    long windowNs = request.windowNs() + request.offer().drainNs(request.windowNs());
    long loadNs = request.mayRepeat() ? 2 * windowNs : windowNs;
    Worker.Answer answer = worker.call(request, plan.warmUp().maxNs(log, true) + loadNs);
    // A fixed warm-up must be the same for all loads, and nodes can't outlive their directories.
    if (!plan.warmUp().automatic() || (log.replication().isPresent() && !log.recycles())) {
      worker.close();
    }
    return answer.failure() == null
        ? PlainJson.MAPPER.treeToValue(answer.result(), LoadResult.class)
        : LoadResult.failed(Watchdog.verdict(request.assignment().log()).orElse(answer.failure()));
  }

  /** Deletes the logs of all loads so far. Their JVMs must have ended. */
  void renewFiles() throws IOException {
    for (Path folder : used.keySet()) {
      DirectoryTrees.delete(folder.resolve("log"));
    }
    used.clear();
  }

  /** Ends the measuring JVMs. A later load starts a fresh one. */
  @Override
  public void close() throws IOException {
    workers.close();
  }

  private static long bytesIn(Path folder) throws IOException {
    return DirectoryTrees.files(folder).stream().map(Path::toFile).mapToLong(File::length).sum();
  }
}

package org.ackmark.bench.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ackmark.bench.jmh.LogBenchmark;
import org.ackmark.bench.jmh.LoopBenchmark;
import org.ackmark.bench.jmh.MeterProfiler;
import org.ackmark.bench.jmh.RecoveryBenchmark;
import org.ackmark.bench.jmh.ReopenBenchmark;
import org.ackmark.bench.jmh.SnapshotBenchmark;
import org.ackmark.bench.jmh.StoreBenchmark;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.process.JvmAssignment;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.Logs;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.jmh.JmhResults;
import org.ackmark.results.store.latency.HistogramFiles;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.results.store.latency.Timing;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs JMH once, with at most one warm-up iteration and one measured iteration, in either a newly
 * forked JVM or a reused JVM. JMH writes its result to a file, and its progress to another beside
 * it. The caller blocks until JMH has finished.
 *
 * @param likelyBytes the expected total size of the records, so that a third-party log can prepare
 *     enough space
 */
record JmhFork(ArmHost host, Path resultFile, long likelyBytes) {
  /** JMH would interrupt a long warm-up. The watchdog and the worker end a trial that is stuck. */
  private static final String ITERATION_TIMEOUT = "24hr";

  /** The slowest rate at which a log or a store is expected to be filled before it is measured. */
  private static final long FILL_NS_PER_BYTE = 100;

  /**
   * Runs a point.
   *
   * @param measuredNs the measured iteration, which is longer than the window if arms take turns
   * @param arms number of JVMs that warm up, one after another, before this one is measured
   */
  TrialResult run(Point point, Assignment assignment, long measuredNs, int arms)
      throws IOException, InterruptedException {
    WarmUp warmUp = assignment.rules().warmUp();
    List<String> arguments = new ArrayList<>(host.jvmArguments());
    arguments.add(JvmAssignment.argument(assignment));

    arguments.add("-D" + Logs.LIKELY_BYTES + "=" + likelyBytes / point.log().shards());
    long beforeNs =
        likelyBytes * FILL_NS_PER_BYTE + warmUp.maxNs(point.log(), true) + warmUp.lastIterationNs();
    HostMain.Request request =
        new HostMain.Request(words(point, assignment, measuredNs), arguments);
    String failure = host.call(request, assignment.log(), arms * beforeNs + measuredNs).failure();
    return failure == null ? result(assignment) : TrialResult.failed(failure);
  }

  private List<String> words(Point point, Assignment assignment, long measuredNs) {
    List<String> words = new ArrayList<>(benchmarkWords(point));
    // A parameter of its own would change the identity of all other results in JMH's file.
    String shards = point.log().shards() == 1 ? "" : "-shards-" + point.log().shards();
    words.addAll(List.of("-p", "variant=" + assignment.label() + shards));
    words.addAll(List.of("-p", "recordBytes=" + assignment.log().recordBytes()));
    words.addAll(List.of("-f", host.forks() ? "1" : "0", "-foe", "true", "-to", ITERATION_TIMEOUT));
    if (host.forks()) { // the worker only waits for its fork, and needs no such heap
      words.add("-jvmArgsPrepend=" + String.join(" ", host.forkHeap().flags()));
    }
    // Else JMH's clock runs while the log opens, and one that prepares files gets no warm-up.
    // Arms that take turns open alike, and the time slice coordinator has the clock.
    words.addAll(List.of("-si", Boolean.toString(assignment.turns() == null)));
    words.addAll(List.of("-prof", MeterProfiler.class.getName()));
    words.addAll(List.of("-rf", "json", "-rff", resultFile.toString()));
    // Between short windows, formatting the progress would give the compiler work.
    words.addAll(
        assignment.rules().rehearsed()
            ? List.of("-v", "SILENT")
            : List.of("-o", resultFile + ".txt"));
    if (!point.benchmark().needsFiles()) {
      words.addAll(List.of("-wi", assignment.rules().rehearsed() ? "0" : "1"));
      words.addAll(List.of("-w", time(assignment.rules().lastIterationNs())));
      words.addAll(List.of("-i", "1", "-r", time(measuredNs)));
    }
    return words;
  }

  /** Formats a time in microseconds or milliseconds, because JMH reads numbers of 32 bits. */
  private static String time(long ns) {
    long us = Math.max(1, ns / 1_000);
    return us <= Integer.MAX_VALUE ? us + "us" : us / 1_000 + "ms";
  }

  private TrialResult result(Assignment assignment) throws IOException {
    List<ObjectNode> results = JmhResults.read(resultFile);
    if (results.isEmpty()) {
      return TrialResult.failed("JMH gave no result");
    }
    Readings readings = new Readings();
    for (var entry : results.getFirst().path("secondaryMetrics").properties()) {
      JsonNode score = entry.getValue().path("score");
      Metric.labelled(entry.getKey())
          .filter(_ -> score.isNumber())
          .ifPresent(metric -> readings.put(metric, score.doubleValue()));
    }
    readings.put(Metric.SCORE, results.getFirst().at("/primaryMetric/score").asDouble(Double.NaN));
    Assignment.Details details = assignment.takeDetails();
    Latency latency = latency(assignment.log());
    return new TrialResult(
        null, readings, latency, assignment.remark(), details.hosts(), details.breakdown());
  }

  /** JMH carries only some percentiles, so all are read from the histograms, if there are any. */
  private static Latency latency(MeasuredLog log) {
    Path file =
        log.runDirectory() == null
            ? null
            : RunDirectory.histogramLog(Path.of(log.runDirectory()), log.histogram());
    return file != null && Files.exists(file)
        ? LatencyInterval.merged(HistogramFiles.readLog(file), Timing.SERVICE).latency()
        : Latency.none();
  }

  /**
   * Returns the arguments for JMH that select the benchmark, and all parameters of the point: JMH
   * ignores those that the benchmark does not have.
   */
  private static List<String> benchmarkWords(Point point) {
    boolean threads = point.threadKind() == ThreadKind.PLATFORM && !point.benchmark().needsFiles();
    List<String> words = new ArrayList<>();
    words.add("^" + Pattern.quote(benchmarkMethod(point)) + "$");
    words.addAll(List.of("-t", Integer.toString(threads ? point.writers() : 1)));
    words.addAll(List.of("-p", "keys=" + point.value(Parameter.KEYS)));
    words.addAll(List.of("-p", "getPercent=" + point.value(Parameter.GET_PERCENT)));
    words.addAll(List.of("-p", "snapshots=" + point.value(Parameter.SNAPSHOTS)));
    words.addAll(List.of("-p", "logBytes=" + point.value(Parameter.LOG_BYTES)));
    words.addAll(List.of("-p", "work=" + point.benchmark().label()));
    words.addAll(List.of("-p", "threadKind=" + point.threadKind().label()));
    words.addAll(List.of("-p", "writers=" + point.writers()));
    Optional<Replication> replication = point.log().replication();
    replication.ifPresent(on -> words.addAll(List.of("-p", "replication=" + on.label())));
    return words;
  }

  /** Returns the full name of the JMH benchmark that measures a point. */
  private static String benchmarkMethod(Point point) {
    if (point.threadKind() != ThreadKind.PLATFORM && !point.benchmark().needsFiles()) {
      return LoopBenchmark.class.getName() + ".loop"; // its writers are not threads of JMH
    }
    return switch (point.benchmark()) {
      case COMMIT -> LogBenchmark.class.getName() + ".commit";
      case APPEND -> LogBenchmark.class.getName() + ".append";
      case STORE_PUT -> StoreBenchmark.class.getName() + ".put";
      case STORE_GET -> StoreBenchmark.class.getName() + ".get";
      case STORE_SCAN -> StoreBenchmark.class.getName() + ".scan";
      case STORE_MIX -> StoreBenchmark.class.getName() + ".mix";
      case STORE_REOPEN -> ReopenBenchmark.class.getName() + ".open";
      case RECOVERY -> RecoveryBenchmark.class.getName() + ".open";
      case SNAPSHOT -> SnapshotBenchmark.class.getName() + ".snapshot";
    };
  }
}

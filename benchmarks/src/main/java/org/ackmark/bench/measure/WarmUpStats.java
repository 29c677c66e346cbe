package org.ackmark.bench.measure;

import java.util.Optional;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Readings;

/**
 * Statistics that show whether a benchmark was fully warmed up, meaning that its code was
 * JIT-compiled and its files were in the page cache. Immutable.
 *
 * @param compilerCores the average number of CPU cores that the JIT compilers of all JVMs used
 *     during the measurement; null if a replica did not report its compiler activity
 * @param warmUpNs length of the warm-up
 * @param warmUpCommits how many times the JVM had executed the benchmarked operation before the
 *     measurement began
 * @param cutShort whether the warm-up had to pause or end early because it reached its limit on
 *     bytes written
 * @param readBytesPerSecond the rate at which this JVM read from storage devices during the
 *     measurement; null if unknown
 */
public record WarmUpStats(
    Double compilerCores,
    long warmUpNs,
    long warmUpCommits,
    boolean cutShort,
    Double readBytesPerSecond) {
  /**
   * Above this share of a core, the JIT compiler is not at rest. In an open loop, records queue
   * behind each of its bursts.
   */
  public static final double MAX_COMPILER_CORES = 0.05;

  /** Recorded windows with less were as fast as those in which the compiler rested. */
  private static final double HARMLESS_CORES = 0.15;

  /** A log that uses less waits for its device nearly all the time, however slow its code is. */
  private static final double MIN_BUSY_CORES = 0.25;

  /** HotSpot's Tier4CompileThreshold. */
  private static final long MIN_COMMITS = 15_000;

  /** 256 pages a second; loading a class now and then stays below it. */
  private static final double MIN_COLD_BYTES_PER_SECOND = 1 << 20;

  /** Returns the evidence in these readings; empty for a single shot. */
  public static Optional<WarmUpStats> of(Readings readings) {
    if (!readings.has(Metric.WARM_UP_NS)) {
      return Optional.empty();
    }
    return Optional.of(
        new WarmUpStats(
            readings.get(Metric.COMPILER_CORES),
            readings.count(Metric.WARM_UP_NS),
            readings.count(Metric.WARM_UP_COMMITS),
            readings.count(Metric.WARM_UP_CUT_SHORT) == 1,
            readings.get(Metric.READ_BYTES_PER_SECOND)));
  }

  /**
   * Returns whether the compiler rested, and had seen enough commits for a log that used so many
   * cores.
   */
  public boolean warmedUp(double usedCores) {
    return !compilerWorked() && !lacksCommits(usedCores);
  }

  private boolean lacksCommits(double usedCores) {
    return usedCores >= MIN_BUSY_CORES && warmUpCommits < MIN_COMMITS;
  }

  /** Returns the limit for a closed loop, in which each replica adds to the compilers' time. */
  public static double maxCoresInClosedLoop(int replicas) {
    return HARMLESS_CORES + (replicas - 1) * MAX_COMPILER_CORES;
  }

  boolean compilerWorked() {
    return compilerCores != null && compilerCores > MAX_COMPILER_CORES;
  }

  /** Returns why a window with this cost did not measure compiled code; empty if it did. */
  public Optional<String> doubt(Cost cost, double maxCores) {
    if (compilerCores == null) {
      return Optional.of("a replica did not report whether its JIT compiler was active");
    }
    if (compilerCores > maxCores) {
      return Optional.of(
          "the JIT compiler used %s of a core during the measurement"
              .formatted(Quantities.percent(100 * compilerCores)));
    }
    double usedCores =
        cost.cpuNsPerCommit() == null ? 0 : cost.cpuNsPerCommit() * cost.commitsPerSecond() / 1e9;
    return lacksCommits(usedCores)
        ? Optional.of(
            "the warm-up had only %s, too few for the JIT compiler"
                .formatted(Quantities.count(warmUpCommits, "commit")))
        : Optional.empty();
  }

  /** Returns whether the process had to read from a device during the measurement. */
  public boolean hadColdCache() {
    return readBytesPerSecond != null && readBytesPerSecond >= MIN_COLD_BYTES_PER_SECOND;
  }

  /**
   * Adds to a bottleneck description that the log's files were not cached, if the window showed
   * that.
   */
  public Limit withColdCache(Limit limit) {
    return !hadColdCache()
        ? limit
        : limit.withMoreEvidence(
            "The process also read %s/s from a device: its files were not in the page cache."
                .formatted(Quantities.size(readBytesPerSecond)));
  }

  /** Returns the compiler as the bottleneck, if there is a {@link #doubt} that points to it. */
  public Optional<Limit> limit(Cost cost, double maxCores) {
    String advice =
        cutShort
            ? "The warm-up reached its byte limit; raise observation.warmUpBytes, or set --warm-up"
                + " for ackmark load."
            : "Set a longer observation.warmUp, or --warm-up for ackmark load.";
    return doubt(cost, maxCores)
        .filter(_ -> compilerCores != null)
        .map(why ->
            new Limit(Limit.Cause.COMPILER, "The warm-up was incomplete: " + why + ".", advice));
  }
}

package org.ackmark.bench.floor;

import java.util.List;
import java.util.function.ToDoubleFunction;
import org.ackmark.results.model.Quartiles;

/**
 * The result of comparing a log's commit throughput with a baseline of raw writes and syncs (the
 * floor). The log and the baseline are measured alternately, for short periods called slices.
 *
 * @param pairs the measurement of each time slice of the log, paired with the adjacent baseline
 *     measurement
 * @param parts the commit latency for each pair, split into network, sync and queueing time; empty
 *     if the latency cannot be split
 */
record Pairing(List<Pair> pairs, List<CommitParts> parts) {
  Pairing {
    pairs = List.copyOf(pairs);
    parts = List.copyOf(parts);
    if (pairs.isEmpty()) {
      throw new IllegalArgumentException("pairs=0");
    }
    if (!parts.isEmpty() && parts.size() != pairs.size()) {
      throw new IllegalArgumentException("pairs=" + pairs.size() + " parts=" + parts.size());
    }
  }

  /**
   * One slice of the log, between two slices of the floor.
   *
   * @param floorNs mean time of one write and sync, in the slices before and after it
   * @param efficiency commits/s × floor ÷ writers
   * @param compilerCores cores that the JIT compilers used during the slice of the log
   */
  record Pair(
      double commitsPerSecond,
      double floorNs,
      double syncsPerCommit,
      double efficiency,
      double compilerCores) {

    static Pair of(
        long commits,
        long elapsedNs,
        long syncs,
        double floorNs,
        int writers,
        double compilerCores) {
      double rate = commits * 1e9 / elapsedNs;
      return new Pair(
          rate, floorNs, (double) syncs / commits, rate * floorNs / 1e9 / writers, compilerCores);
    }
  }

  Quartiles part(ToDoubleFunction<CommitParts> metric) {
    return Quartiles.of(parts.stream().mapToDouble(metric).toArray());
  }

  /**
   * Returns the quartiles over the pairs. Efficiency is taken from each pair, because a drift of
   * the device would distort the ratio of the medians.
   */
  Quartiles quartiles(ToDoubleFunction<Pair> metric) {
    return Quartiles.of(pairs.stream().mapToDouble(metric).toArray());
  }

  /**
   * A replicated log's commit latency, broken down into network, sync and queueing time. All values
   * are medians of the time from submit to acknowledgement, from neighbouring slices. The three
   * parts add up to the time with all writers. A negative part is smaller than the difference
   * between slices.
   *
   * @param manyNs time with all writers
   * @param aloneNs time with one commit in flight
   * @param unsyncedNs time with one commit in flight on the same replicas, if W replicas write it
   *     but none syncs
   * @param unsyncedSyncsPerCommit syncs of all replicas per commit in that slice
   */
  record CommitParts(
      double manyNs, double aloneNs, double unsyncedNs, double unsyncedSyncsPerCommit) {

    /** Returns the time for messages, threads and write calls of a single commit. */
    double networkNs() {
      return unsyncedNs;
    }

    /** Returns how much longer a single commit takes if W replicas sync it. */
    double syncNs() {
      return aloneNs - unsyncedNs;
    }

    /** Returns how much longer a commit takes with all writers in flight. */
    double queueNs() {
      return manyNs - aloneNs;
    }
  }
}

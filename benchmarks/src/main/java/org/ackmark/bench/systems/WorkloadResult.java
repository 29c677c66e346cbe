package org.ackmark.bench.systems;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.ackmark.results.judge.answer.BackgroundComparison;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;

/**
 * The result of {@code ackmark check --workload}, which tests whether a disk can sustain a
 * program's recorded workload. Immutable.
 *
 * @param directory a description of the block devices that hold the tested directory
 * @param reason why the outcome is inconclusive, which bound is missed, or which layer drops syncs;
 *     absent otherwise
 * @param tried the evidence for a workload that is sustained; absent otherwise
 * @param headroom the disk's capacity as a multiple of the workload; absent if the workload cannot
 *     run on this disk
 * @param bounds the user's limits on the response time of a write and its sync, which apply to the
 *     workload's first group of files; absent if there are none
 * @param files the results for each group of files at its recorded rate; empty if the workload
 *     cannot run on this disk
 * @param grouped the result with fewer, larger syncs; present only if the disk may be too slow for
 *     the unchanged workload
 * @param leftOut descriptions of the program's I/O that the workload omits
 * @param leftOutPercent the percentage of the program's disk load that the workload omits
 * @param unseen descriptions of I/O that the trace missed; if there are any, the check cannot pass
 * @param syncs the findings of {@code ackmark doctor} about this disk's syncs
 * @param imitation how far the imitation can be trusted; absent for a workload without bursts and
 *     sizes
 * @param background the log's latency alone and beside background I/O; absent if none was asked for
 */
@RecordBuilder
record WorkloadResult(
    String program,
    String directory,
    Outcome outcome,
    String reason,
    String tried,
    Headroom headroom,
    String bounds,
    List<Entry> files,
    Grouped grouped,
    List<String> leftOut,
    int leftOutPercent,
    List<String> unseen,
    List<Finding> syncs,
    String imitation,
    BackgroundComparison background) {

  /**
   * One entry of the workload. All but its first two values and its peak are absent if it was not
   * synced at a rate, except that rare syncs have {@code writeAndSync}. Immutable.
   *
   * @param written how the probe wrote it
   * @param syncsPerSecond the rate that was reached
   * @param sync the times of a sync alone
   * @param writeAndSync the times of the last write and its sync
   * @param response those times, counted from when the write was due
   */
  record Entry(
      String name,
      String written,
      Double watchedSyncsPerSecond,
      Double watchedPeakSyncsPerSecond,
      Long watchedP50Ns,
      Long watchedP99Ns,
      Double syncsPerSecond,
      Latency sync,
      Latency writeAndSync,
      Long watchedMaxNs,
      Latency response) {}

  /**
   * The workload with the same bytes in fewer syncs of the first entry. Immutable.
   *
   * @param factor how many of its syncs became one
   * @param headroom the disk's capacity as a multiple of this workload, in one round
   */
  record Grouped(int factor, long bytesPerSync, double headroom, Latency writeAndSync) {}

  WorkloadResult {
    files = List.copyOf(files);
    leftOut = List.copyOf(leftOut);
    unseen = List.copyOf(unseen);
    syncs = List.copyOf(syncs);
  }
}

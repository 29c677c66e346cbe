package org.ackmark.bench.systems;

import java.util.List;
import org.ackmark.results.Finding;
import org.ackmark.results.Latency;
import org.ackmark.results.Objective.Outcome;

/**
 * The result of {@code ackmark check --workload}, which tests whether a disk can sustain a
 * program's recorded workload. Immutable.
 *
 * @param directory description of the devices below the directory
 * @param reason why the outcome is inconclusive, or which bound is missed; absent otherwise
 * @param headroom absent if the workload can't be written here
 * @param bounds the user's bounds for a write and its sync in the first entry; absent if none
 * @param files the entries at their own rates; none if the workload can't be written here
 * @param grouped the workload with larger syncs; only if the disk may be too slow without them
 * @param leftOut what the program does that the workload lacks
 * @param leftOutPercent the share of the program's load on the disk that the workload lacks
 * @param unseen what the watch missed, so that the outcome can't be a yes
 * @param syncs the doctor's findings about syncs
 */
record WorkloadResult(
    String program,
    String directory,
    Outcome outcome,
    String reason,
    Headroom headroom,
    String bounds,
    List<Entry> files,
    Grouped grouped,
    List<String> leftOut,
    int leftOutPercent,
    List<String> unseen,
    List<Finding> syncs) {

  /**
   * One entry of the workload. All but its first two values and its peak are absent if it was not
   * synced at a rate. Immutable.
   *
   * @param written how the probe wrote it
   * @param syncsPerSecond the rate that was reached
   * @param sync the times of a sync alone
   * @param writeAndSync the times of the last write and its sync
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
      Latency writeAndSync) {}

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

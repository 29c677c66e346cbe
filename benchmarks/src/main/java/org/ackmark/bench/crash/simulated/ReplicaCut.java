package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import org.ackmark.wal.sim.SimDisk;

/**
 * The disks that an outage has left. Single use.
 *
 * @param acknowledged the writes that were acknowledged before
 * @param disks by replica, in the order in which the replicas are asked to start the next leader
 */
record ReplicaCut(Outage outage, BitSet acknowledged, Map<Integer, SimDisk> disks) {
  /**
   * What a cut did.
   *
   * @param violation how the subject broke its guarantee; null if it did not
   */
  record Outcome(Outage outage, int lostWrites, String violation) {}

  /** Restarts the subject that the load wrote to, and checks what it holds. Blocks meanwhile. */
  Outcome judge(TestedReplicas tested, ReplicaLoad load) {
    disks.values().forEach(disk -> disk.syncDelay(Duration.ZERO));
    BitSet lost = acknowledged.get(0, acknowledged.length());
    try (var replicas = new SimulatedReplicas(tested)) {
      lost.andNot(tested.subject().held(replicas, disks, acknowledged.length()));
    } catch (IOException e) {
      return new Outcome(outage, 0, "it did not reopen: " + e.getMessage());
    }
    return new Outcome(
        outage, lost.cardinality(), lost.isEmpty() ? null : violation(tested, load, lost));
  }

  private String violation(TestedReplicas tested, ReplicaLoad load, BitSet lost) {
    if (outage.promised()) {
      return "it lost acknowledged writes";
    }
    int newestKept = acknowledged.stream().filter(write -> !lost.get(write)).max().orElse(0);
    if (lost.stream().anyMatch(write -> load.precedes(write, newestKept))) {
      return "it lost a write, but kept a later one";
    }
    if (!tested.bounds(outage)) {
      return null;
    }
    if (lost.stream().map(tested.subject()::sizeBytes).sum() > tested.options().lagBytes()) {
      return "it lost more than its limit in bytes";
    }
    return load.spanNs(lost) > tested.options().lagNs()
        ? "it lost more than its limit in time"
        : null;
  }
}

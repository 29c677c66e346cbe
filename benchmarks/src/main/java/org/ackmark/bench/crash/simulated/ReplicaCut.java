package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.crash.lab.BareRecovery;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.quorum.Quorum;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * The disks of a replicated log at the moment of a simulated power loss. Each replica's disk is
 * stored twice, with and without the effects of the power loss. By choosing one of the two images
 * for each replica, a test can evaluate any combination of failed replicas. Not thread-safe.
 */
final class ReplicaCut {
  private final Quorum quorum;
  private final WalOptions options;
  private final RecordScript script;
  private final BitSet acknowledged;
  private final List<SimDisk> synced;
  private final List<SimDisk> whole;
  private final Map<SimDisk, Long> kept = new HashMap<>();

  /**
   * Creates the state.
   *
   * @param acknowledged the numbers of the records that were acknowledged before the cut
   * @param synced what each replica holds if it loses power
   * @param whole what each replica holds if it does not: all that it had received
   */
  ReplicaCut(
      Quorum quorum,
      WalOptions options,
      RecordScript script,
      BitSet acknowledged,
      List<SimDisk> synced,
      List<SimDisk> whole) {
    this.quorum = quorum;
    this.options = TestedLog.of(options).recoveredAs(Variant.GROUP).options();
    this.script = script;
    this.acknowledged = acknowledged;
    this.synced = synced;
    this.whole = whole;
  }

  /**
   * Starts a leader after the failure, and returns how many acknowledged records it lacks. If too
   * few replicas are left for that, returns how many none of them has.
   */
  long lostRecords(ReplicaFailure failure) throws IOException {
    Map<Integer, SimDisk> disks = new HashMap<>();
    for (int number : failure.available()) {
      disks.put(number, (failure.hits(number) ? synced : whole).get(number));
    }
    long mostKept = 0;
    for (SimDisk disk : disks.values()) {
      mostKept = Math.max(mostKept, keptOn(disk));
    }
    if (!failure.leaderStarts()) {
      return acknowledged.cardinality() - mostKept;
    }
    List<Integer> worstFirst = new ArrayList<>(failure.available());
    worstFirst.sort(
        Comparator.comparing((Integer number) -> !failure.stillLeads(number))
            .thenComparing(number -> !failure.hits(number))
            .thenComparing(number -> kept.get(disks.get(number))));
    try (SimulatedReplicas replicas =
        new SimulatedReplicas(quorum, options, /* snapshots= */ false)) {
      for (int number : worstFirst.subList(0, failure.neededForStart())) {
        replicas.open(number, copy(disks.get(number)));
      }
      return acknowledged.cardinality() - keptIn(replicas.lead(worstFirst.getFirst()));
    }
  }

  private long keptOn(SimDisk disk) throws IOException {
    if (!kept.containsKey(disk)) {
      try (Wal log = Wal.open(copy(disk), options)) {
        kept.put(disk, keptIn(log));
      }
    }
    return kept.get(disk);
  }

  /** Returns how many acknowledged records the log holds with the right content. */
  private long keptIn(Wal log) throws IOException {
    RecoveryFinding found = BareRecovery.held(log, script);
    return acknowledged.stream().filter(found::holds).count();
  }

  private static SimDisk copy(SimDisk disk) {
    SimDisk copy = disk.crash(CrashClass.PROCESS, 0);
    copy.syncDelay(Duration.ZERO);
    return copy;
  }
}

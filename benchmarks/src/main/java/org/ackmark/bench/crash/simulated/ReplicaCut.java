package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.crash.lab.BareRecovery;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.LogOpener;

/**
 * The disks of a replicated log at the moment of a simulated power loss. Each replica's disk is
 * stored twice, with and without the effects of the power loss. By choosing one of the two images
 * for each replica, a test can evaluate any combination of failed replicas. Not thread-safe.
 */
final class ReplicaCut {
  private final WalOptions options;
  private final RecordScript script;
  private final BitSet acknowledged;
  private final List<SimDisk> synced;
  private final List<SimDisk> whole;
  private final Map<SimDisk, Integer> kept = new HashMap<>();

  /**
   * Creates the state.
   *
   * @param acknowledged the numbers of the records that were acknowledged before the cut
   * @param synced what each replica holds if it loses power
   * @param whole what each replica holds if it does not: all that it had received
   */
  ReplicaCut(
      WalOptions options,
      RecordScript script,
      BitSet acknowledged,
      List<SimDisk> synced,
      List<SimDisk> whole) {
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
      SimDisk disk = (failure.hits(number) ? synced : whole).get(number);
      disks.put(number, disk);
      if (!kept.containsKey(disk)) {
        kept.put(disk, keptIn(copy(disk), LogOpener.of(options)).cardinality());
      }
    }
    Map<Integer, SimDisk> worstFirst = new LinkedHashMap<>();
    failure.available().stream()
        .sorted(
            Comparator.comparing((Integer number) -> !failure.stillLeads(number))
                .thenComparing(number -> !failure.hits(number))
                .thenComparing(number -> kept.get(disks.get(number))))
        .forEach(number -> worstFirst.put(number, copy(disks.get(number))));
    try (var replicas = new SimulatedReplicas(failure.quorum(), options, /* snapshots= */ false)) {
      long found = replicas.restart(worstFirst, this::keptIn).cardinality();
      return acknowledged.cardinality() - found;
    }
  }

  /** Returns the acknowledged records that the log holds with the right content. */
  private BitSet keptIn(SimDisk disk, LogOpener opener) throws IOException {
    try (Wal log = opener.open(disk, 0)) {
      RecoveryFinding found = BareRecovery.held(log, script);
      return acknowledged.stream()
          .filter(found::holds)
          .collect(BitSet::new, BitSet::set, BitSet::or);
    }
  }

  private static SimDisk copy(SimDisk disk) {
    SimDisk copy = disk.crash(CrashClass.PROCESS, 0);
    copy.syncDelay(Duration.ZERO);
    return copy;
  }
}

package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.ackmark.results.crash.ReplicaLoss.Fate;
import org.ackmark.results.crash.StoreLoss.Failure;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/**
 * The disks that a failure has left of a store. Single use.
 *
 * @param acknowledged the puts that were acknowledged before
 * @param disks by replica, in the order in which the replicas are asked to start the next leader
 */
record StoreCrash(Failure failure, BitSet acknowledged, Map<Integer, SimDisk> disks) {
  static final int VALUE_BYTES = 256;
  private static final int LARGE_BYTES = 1 << 10;
  private static final int LARGE_IN = 16;

  static int valueBytes(int put) {
    return put % LARGE_IN == 1 ? LARGE_BYTES : VALUE_BYTES;
  }

  static Bytes key(int put) {
    return Bytes.utf8("key-" + put);
  }

  static Bytes value(int put) {
    byte[] value = new byte[valueBytes(put)];
    new SplittableRandom(put).nextBytes(value);
    return Bytes.of(value);
  }

  /**
   * Reopens the store on as few replicas as it needs, and returns the acknowledged puts that it
   * lacks. If too few replicas are left for that, returns those that none of them has.
   */
  BitSet lost(TestedStore tested, WalOptions options) throws IOException {
    disks.values().forEach(disk -> disk.syncDelay(Duration.ZERO));
    BitSet lost = new BitSet();
    lost.or(acknowledged);
    int needed = new ReplicaFailure(tested.quorum(), Set.of(0), Fate.BACK).neededForStart();
    if (tested.alone() || disks.size() < needed) {
      for (SimDisk disk : disks.values()) {
        clearKept(lost, disk, LogOpener.of(options));
      }
      return lost;
    }
    List<Integer> starting = disks.keySet().stream().limit(needed).toList();
    try (SimulatedReplicas replicas = new SimulatedReplicas(tested.quorum(), options, true)) {
      for (int number : starting) {
        replicas.open(number, disks.get(number));
      }
      int leader = starting.getFirst();
      clearKept(lost, disks.get(leader), (_, _) -> replicas.lead(leader));
    }
    return lost;
  }

  private void clearKept(BitSet lost, SimDisk disk, LogOpener log) throws IOException {
    try (LogStore store = LogStore.open(disk, log, StoreOptions.MANUAL)) {
      for (int put = 0; put < acknowledged.length(); put++) {
        if (store.get(key(put)).equals(Optional.of(value(put)))) {
          lost.clear(put);
        }
      }
    }
  }
}

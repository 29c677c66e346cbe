package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ackmark.results.judge.crash.StoreLoss.Failure;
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
    BitSet lost = acknowledged.get(0, acknowledged.length());
    try (var replicas = new SimulatedReplicas(tested.quorum(), options, /* snapshots= */ true)) {
      lost.andNot(
          tested.alone()
              ? keptIn(disks.get(0), LogOpener.of(options))
              : replicas.restart(disks, this::keptIn));
    }
    return lost;
  }

  private BitSet keptIn(SimDisk disk, LogOpener log) throws IOException {
    BitSet kept = new BitSet();
    try (LogStore store = LogStore.open(disk, log, StoreOptions.MANUAL)) {
      for (int put = 0; put < acknowledged.length(); put++) {
        kept.set(put, store.get(key(put)).equals(Optional.of(value(put))));
      }
    }
    return kept;
  }
}

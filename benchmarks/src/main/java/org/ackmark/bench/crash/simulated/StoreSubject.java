package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/** The key-value store, in which each write puts a key of its own. */
record StoreSubject() implements Subject {
  static final int VALUE_BYTES = 256;
  private static final int LARGE_BYTES = 1 << 10;
  private static final int LARGE_IN = 16;

  @Override
  public boolean snapshots() {
    return true;
  }

  @Override
  public int sizeBytes(int write) {
    return write % LARGE_IN == 1 ? LARGE_BYTES : VALUE_BYTES;
  }

  /** The store has no threads, so only its log needs to be closed. */
  @Override
  public Client start(SimulatedReplicas replicas, Supplier<Duration> delays) throws IOException {
    LogOpener log = replicas.startLog(delays);
    LogStore store = LogStore.open(replicas.disks().getFirst(), log, StoreOptions.MANUAL);
    return new Client() {
      @Override
      public Task blockingWrite(int number) {
        Bytes value = value(number);
        return () -> store.put(key(number), value);
      }

      @Override
      public CompletionStage<?> write(int number) {
        return store.putAsync(key(number), value(number));
      }

      @Override
      public void snapshot() throws IOException, InterruptedException {
        store.snapshot();
      }
    };
  }

  @Override
  public BitSet held(SimulatedReplicas replicas, Map<Integer, SimDisk> disks, int writes)
      throws IOException {
    return replicas.restartLog(
        disks,
        (disk, log) -> {
          BitSet held = new BitSet();
          try (LogStore store = LogStore.open(disk, log, StoreOptions.MANUAL)) {
            for (int put = 0; put < writes; put++) {
              held.set(put, store.get(key(put)).equals(Optional.of(value(put))));
            }
          }
          return held;
        });
  }

  private static Bytes key(int put) {
    return Bytes.utf8("key-" + put);
  }

  private Bytes value(int put) {
    byte[] value = new byte[sizeBytes(put)];
    new SplittableRandom(put).nextBytes(value);
    return Bytes.of(value);
  }
}

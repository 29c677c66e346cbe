package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.ackmark.bench.crash.lab.BareRecovery;
import org.ackmark.bench.crash.lab.NumberedRecord;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.wal.Wal;
import org.ackmark.wal.sim.SimDisk;

/** A bare log, in which each write is a record. */
record LogSubject() implements Subject {
  /** Counts its records from 1. */
  private static final RecordScript SCRIPT =
      RecordScript.ofNumbered(1, NumberedRecord.MIN_BYTES, 1 << 10);

  @Override
  public boolean snapshots() {
    return false;
  }

  @Override
  public int sizeBytes(int write) {
    return SCRIPT.recordBytes(write + 1L);
  }

  @Override
  public Client start(SimulatedReplicas replicas, Supplier<Duration> delays) throws IOException {
    Wal log = replicas.startLog(delays).open(replicas.disks().getFirst(), 0);
    return new Client() {
      private final BitSet appended = new BitSet(); // guarded by this

      @Override
      public Task blockingWrite(int number) {
        return () -> log.commit(append(number));
      }

      // Holds no lock while it calls the log, so that appends overlap.
      private long append(int number) throws IOException {
        long lsn = log.append(SCRIPT.record(number + 1L, appendedWithoutGap()));
        synchronized (this) {
          appended.set(number);
        }
        return lsn;
      }

      private synchronized int appendedWithoutGap() {
        return appended.nextClearBit(0);
      }

      @Override
      public CompletionStage<?> write(int number) throws IOException {
        CompletableFuture<Void> acknowledged = new CompletableFuture<>();
        log.commit(
            append(number),
            (_, failure) -> {
              if (failure == null) {
                acknowledged.complete(null);
              } else {
                acknowledged.completeExceptionally(failure);
              }
            });
        return acknowledged;
      }
    };
  }

  @Override
  public BitSet held(SimulatedReplicas replicas, Map<Integer, SimDisk> disks, int writes)
      throws IOException {
    return replicas.restartLog(
        disks,
        (disk, opener) -> {
          BitSet held = new BitSet();
          try (Wal log = opener.open(disk, 0)) {
            RecoveryFinding found = BareRecovery.held(log, SCRIPT);
            for (int write = 0; write < writes; write++) {
              held.set(write, found.holds(write + 1L));
            }
          }
          return held;
        });
  }
}

package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.wal.sim.SimDisk;

/**
 * What runs on simulated replicas, such as a log or a store. {@link ReplicaLab} knows its writes
 * only by their numbers, which count from 0. Immutable.
 */
interface Subject {
  /** Writes to a running subject. One thread calls it, with ascending numbers. */
  interface Client {
    /** Returns a call that writes, and blocks until that is acknowledged. Calls may overlap. */
    Task blockingWrite(int number);

    /** Returns a stage that completes when the write is acknowledged. */
    CompletionStage<?> write(int number) throws IOException;

    /** Blocks until a snapshot is durable, if the subject takes any. */
    default void snapshot() throws IOException, InterruptedException {}
  }

  /** Returns whether its replicas keep snapshots. */
  boolean snapshots();

  int sizeBytes(int write);

  /**
   * Starts on empty disks, and blocks until it serves. It is closed with the replicas.
   *
   * @param delays returns the delay of one more link
   */
  Client start(SimulatedReplicas replicas, Supplier<Duration> delays) throws IOException;

  /**
   * Restarts after an outage, and returns which of the first writes it holds with the right
   * content. Blocks meanwhile.
   *
   * @param disks by replica, in the order in which the replicas are asked
   */
  BitSet held(SimulatedReplicas replicas, Map<Integer, SimDisk> disks, int writes)
      throws IOException;
}

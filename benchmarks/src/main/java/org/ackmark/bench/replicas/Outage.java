package org.ackmark.bench.replicas;

import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.results.model.FaultPhase;

/**
 * Injects a fault during a measurement by slowing down or killing the highest-numbered replica.
 * Depending on the type of fault, the replica is restored later in the measurement. The same thread
 * must call {@link #begin} and {@link #end}. A background thread injects the fault.
 */
public final class Outage {
  /** A slow disk, about like a rotating one under load. */
  private static final long SLOW_SYNC_NS = 20_000_000;

  private static final long POLL_INTERVAL_NS = 10_000_000;

  private final RemoteNodes nodes;
  private final NodeId victim;
  private final Fault fault;
  private final long durationNs;
  private final FutureTask<Void> acting = Tasks.future(this::act);
  private final Thread thread;
  private Listener listener; // set before the thread starts
  private volatile boolean ending;
  private volatile long startNs;
  private volatile OptionalLong faultAtNs = OptionalLong.empty();
  private volatile OptionalLong backAtNs = OptionalLong.empty();

  /** Learns of the phases, between which the fault is being injected or ended. */
  public interface Listener {
    void began(FaultPhase phase);

    void ended();
  }

  /** Creates a fault that has not begun, for a measurement of this length. */
  Outage(RemoteNodes nodes, Fault fault, long durationNs) {
    this.nodes = nodes;
    this.victim = nodes.all().getLast();
    this.fault = fault;
    this.durationNs = durationNs;
    this.thread = Thread.ofPlatform().daemon().name("ackmark-outage").unstarted(acting);
  }

  public void begin(Listener phases) {
    listener = phases;
    startNs = System.nanoTime();
    thread.start();
  }

  private void act() throws IOException, InterruptedException {
    if (!sleptUntil(durationNs / 3)) {
      return;
    }
    listener.ended();
    setFault(true);
    faultAtNs = OptionalLong.of(System.nanoTime() - startNs);
    listener.began(FaultPhase.DURING);
    if (fault != Fault.DOWN && sleptUntil(faultAtNs.getAsLong() + durationNs / 3)) {
      listener.ended();
      setFault(false);
      backAtNs = OptionalLong.of(System.nanoTime() - startNs);
      listener.began(FaultPhase.AFTER);
    }
  }

  /** Sleeps until a time since the start. Returns false if the measurement ended before. */
  private boolean sleptUntil(long sinceStartNs) {
    long leftNs = sinceStartNs;
    while (leftNs > 0 && !ending) {
      LockSupport.parkNanos(Math.min(leftNs, POLL_INTERVAL_NS));
      leftNs = sinceStartNs - (System.nanoTime() - startNs);
    }
    return !ending;
  }

  private void setFault(boolean present) throws IOException, InterruptedException {
    if (fault == Fault.SLOW) {
      nodes.slow(victim, present ? SLOW_SYNC_NS : 0);
    } else if (present) {
      nodes.own.kill(victim);
    } else {
      nodes.own.start(victim);
    }
  }

  /** Returns when the fault began, in nanoseconds since the start. */
  public OptionalLong faultAtNs() {
    return faultAtNs;
  }

  /** Returns when the replica was restored; for a killed process, when it listened again. */
  public OptionalLong backAtNs() {
    return backAtNs;
  }

  /**
   * Ends the measurement, and restores the replica if it still has the fault. Throws if the fault
   * or the restoration has failed.
   */
  public void end() throws IOException, InterruptedException {
    ending = true;
    LockSupport.unpark(thread);
    thread.join();
    if (acting.isDone()) { // else it has never begun
      Tasks.result(acting, "replica " + victim);
    }
    if (faultAtNs.isPresent() && backAtNs.isEmpty()) {
      setFault(false);
    }
  }
}

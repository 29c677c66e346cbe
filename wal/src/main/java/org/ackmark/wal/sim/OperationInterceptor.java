package org.ackmark.wal.sim;

import java.io.IOException;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * Intercepts every simulated disk operation to number and count it, call the {@link OperationHook},
 * and trigger a scheduled crash.
 */
final class OperationInterceptor {
  private static final long NEVER = Long.MAX_VALUE;

  final Faults faults;
  final OperationCounts counts = new OperationCounts();
  private volatile OperationHook hook = operation -> {};
  private volatile Duration syncDelay;
  private long operations; // guarded by this, as is all below
  private long crashAt = NEVER;
  private RandomGenerator tear;
  private boolean dead;

  OperationInterceptor(Faults faults, Duration syncDelay) {
    this.faults = faults;
    this.syncDelay = syncDelay;
  }

  Duration syncDelay() {
    return syncDelay;
  }

  void syncDelay(Duration delay) {
    syncDelay = delay;
  }

  void hook(OperationHook newHook) {
    hook = newHook;
  }

  synchronized long operations() {
    return operations;
  }

  synchronized void crashAt(long operation, long seed) {
    if (operation <= operations) {
      throw new IllegalArgumentException(
          "operation="
              + operation
              + ": a crash can be scheduled only for a future disk operation; the latest operation"
              + " has number "
              + operations);
    }
    crashAt = operation;
    tear = new SplittableRandom(seed);
  }

  synchronized void kill() {
    dead = true;
  }

  synchronized void checkAlive() throws CrashedException {
    if (dead) {
      throw new CrashedException("the simulated disk has crashed");
    }
  }

  Operation enter(Operation.Kind kind, String name, FileMethod method, long offset, long length)
      throws IOException {
    Operation operation = new Operation(nextNumber(kind), kind, name, method, offset, length);
    hook.before(operation);
    return operation;
  }

  private synchronized long nextNumber(Operation.Kind kind) throws CrashedException {
    checkAlive();
    return kind.changes() ? ++operations : operations;
  }

  /** Decides whether a started operation succeeds, and counts it. */
  synchronized Verdict verdict(Operation operation) throws CrashedException {
    checkAlive();
    counts.add(operation);
    if (operation.kind().changes() && operation.number() == crashAt) {
      dead = true;
      return new Verdict(Verdict.Outcome.DIES, torn());
    }
    OptionalDouble share = faults.failingShare(operation);
    return share.isPresent()
        ? new Verdict(Verdict.Outcome.FAILS, share.getAsDouble())
        : Verdict.PASSES;
  }

  /** Nothing, everything or a part takes place, each with a chance of one third. */
  private double torn() {
    return switch (tear.nextInt(3)) {
      case 0 -> 0;
      case 1 -> 1;
      default -> tear.nextDouble();
    };
  }

  /** Sleeps as long as the device would take to sync; an interrupt does not shorten this. */
  void delaySync() {
    long end = System.nanoTime() + syncDelay.toNanos();
    Uninterrupted.run(() -> Thread.sleep(Duration.ofNanos(end - System.nanoTime())));
  }

  /**
   * The decision whether an operation succeeds, fails or ends in a crash.
   *
   * @param share the fraction of the operation that takes place, from 0 to 1
   */
  record Verdict(Outcome outcome, double share) {
    static final Verdict PASSES = new Verdict(Outcome.PASSES, 1);

    enum Outcome {
      PASSES,
      FAILS,
      DIES
    }

    boolean passes() {
      return outcome == Outcome.PASSES;
    }

    boolean dies() {
      return outcome == Outcome.DIES;
    }

    boolean happens() {
      return share == 1;
    }

    int bytesOf(int length) {
      return (int) Math.round(share * length);
    }

    /** Throws the exception that the caller must get; returns when the operation succeeds. */
    void conclude(Operation operation) throws IOException {
      String what = operation.kind() + " " + operation.name();
      switch (outcome) {
        case PASSES -> {}
        case FAILS -> throw new IOException(what + ": Input/output error (planned)");
        case DIES ->
            throw new CrashedException(what + ": crashed at operation=" + operation.number());
      }
    }
  }
}

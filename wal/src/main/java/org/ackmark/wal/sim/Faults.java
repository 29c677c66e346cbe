package org.ackmark.wal.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/**
 * Fault injection for a {@link SimDisk}. A failure can be scheduled for the n-th operation, counted
 * from the moment of scheduling. A crash cancels all scheduled failures. Device properties
 * (capacity, ignored flushes, unreadable bytes) persist across crashes. Thread-safe.
 */
public final class Faults {
  static final long UNLIMITED = Long.MAX_VALUE;

  private static final int AS_USUAL = -1;

  private record BadByte(String name, long offset) {}

  private static final class Plan {
    final Operation.Kind kind;
    final boolean forEver;
    final long reachedBytes;
    long remaining;

    Plan(Operation.Kind kind, long nth, boolean forEver, long reachedBytes) {
      if (nth < 1) {
        throw new IllegalArgumentException("nth=" + nth + ", must be at least 1");
      }
      this.kind = kind;
      this.remaining = nth;
      this.forEver = forEver;
      this.reachedBytes = reachedBytes;
    }
  }

  private final List<Plan> plans = new ArrayList<>(); // guarded by this, as is all below
  private final List<BadByte> badBytes = new ArrayList<>();
  private long capacityBytes = UNLIMITED;
  private boolean syncsLie;

  Faults() {}

  /**
   * Makes the {@code nth} operation of a kind from now fail once with an {@link
   * java.io.IOException}.
   *
   * <p>A failed write leaves nothing in the file. If the write also syncs, all its bytes are in the
   * page cache and none on the device. After a failed sync, readers still see the changed pages,
   * but the kernel considers them clean and the next crash of the kernel or the power loses them: a
   * second sync succeeds and proves nothing. Other operations that fail do nothing.
   *
   * @throws IllegalArgumentException when {@code nth} is less than 1
   */
  public synchronized Faults fail(Operation.Kind kind, long nth) {
    plans.add(new Plan(kind, nth, false, AS_USUAL));
    return this;
  }

  /** Makes the {@code nth} operation of a kind from now and all later ones fail. */
  public synchronized Faults failFrom(Operation.Kind kind, long nth) {
    plans.add(new Plan(kind, nth, true, AS_USUAL));
    return this;
  }

  /**
   * Makes the {@code nth} write from now fail once, after {@code reachedBytes} of it were written.
   */
  public synchronized Faults shortWrite(long nth, long reachedBytes) {
    if (reachedBytes < 0) {
      throw new IllegalArgumentException("reachedBytes=" + reachedBytes + ", must be at least 0");
    }
    plans.add(new Plan(Operation.Kind.WRITE, nth, false, reachedBytes));
    return this;
  }

  /** Sets the device's size in bytes: writes to new blocks beyond it fail for lack of space. */
  public synchronized Faults capacity(long bytes) {
    capacityBytes = bytes;
    return this;
  }

  /**
   * Sets whether syncs, and writes that sync, report success when the bytes are only in the
   * device's cache.
   */
  public synchronized Faults syncsLie(boolean lie) {
    syncsLie = lie;
    return this;
  }

  /** Fails every read that includes the byte at {@code offset} of the named file. */
  public synchronized Faults failReads(String name, long offset) {
    badBytes.add(new BadByte(name, offset));
    return this;
  }

  /** Removes all planned failures and unreadable bytes. */
  public synchronized void clear() {
    plans.clear();
    badBytes.clear();
  }

  /** Returns the device's size in bytes, or {@link Long#MAX_VALUE} if none was set. */
  public synchronized long capacityBytes() {
    return capacityBytes;
  }

  synchronized boolean syncsLie() {
    return syncsLie;
  }

  /** Returns the properties that the device keeps after a crash. */
  synchronized Faults traits() {
    Faults traits = new Faults().capacity(capacityBytes).syncsLie(syncsLie);
    traits.badBytes.addAll(badBytes);
    return traits;
  }

  /** How much of the operation takes place before it fails; empty when it does not fail. */
  synchronized OptionalDouble failingShare(Operation operation) {
    OptionalDouble share = OptionalDouble.empty();
    for (Plan plan : List.copyOf(plans)) {
      if (plan.kind == operation.kind() && --plan.remaining <= 0) {
        share = OptionalDouble.of(share(plan, operation));
        if (!plan.forEver) {
          plans.remove(plan);
        }
      }
    }
    return share.isEmpty() && hitsBadByte(operation) ? OptionalDouble.of(0) : share;
  }

  private static double share(Plan plan, Operation operation) {
    if (operation.kind() != Operation.Kind.WRITE) {
      return 0;
    }
    if (plan.reachedBytes == AS_USUAL) {
      return operation.method().syncsOnWrite() ? 1 : 0;
    }
    return Math.min(1, (double) plan.reachedBytes / operation.lengthBytes());
  }

  private boolean hitsBadByte(Operation operation) {
    return operation.kind() == Operation.Kind.READ
        && badBytes.stream()
            .anyMatch(b ->
                b.name.equals(operation.name())
                    && b.offset >= operation.offset()
                    && b.offset - operation.offset() < operation.lengthBytes());
  }
}

package org.ackmark.bench.crash.simulated;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;

/**
 * Injects an I/O error at each call site where a log or its key-value store modifies the disk.
 * Other threads keep writing while the error is injected. Thread-safe.
 *
 * <p>Call sites ({@code Place}) are discovered at run time. Each is identified by the disk
 * operation and the top stack frames, because different callers may handle the same failed sync
 * differently.
 *
 * <p>Errors are injected in rounds, with one error per call site in each round. The first round
 * covers only the call sites that sync. Later rounds cover all call sites.
 */
final class FailureSites {
  private static final StackWalker STACK = StackWalker.getInstance();
  private static final int CALLERS = 5; // enough to distinguish a mark's sync from a group's
  private static final int UNUSED =
      8; // planned failures that found no place, until a new round begins
  private static final int ALONE =
      6; // logs without a concurrent writer, until a place fails anyway
  private static final int MAX_HANGING_MS = 50;
  private static final String LOG = "org.ackmark.wal.";
  private static final String DISK = LOG + "sim.";

  private record Place(Operation.Kind kind, List<String> callers) {
    static Place of(Operation operation) {
      return new Place(
          operation.kind(),
          STACK.walk(frames ->
              frames
                  .filter(f -> f.getClassName().startsWith(LOG))
                  .filter(f -> !f.getClassName().startsWith(DISK))
                  .limit(CALLERS)
                  .map(f -> f.getClassName() + "." + f.getMethodName())
                  .toList()));
    }
  }

  private static final class Visits {
    private int max; // largest number while a log was open
    private int alone; // number of logs without another writer at that time
    private int failures;
  }

  private final Map<Place, Visits> places = new HashMap<>(); // guarded by this, as is all below
  private int round;
  private int unused;
  private final Predicate<Place> aim; // null if all places fail in turn

  FailureSites() {
    this(null);
  }

  private FailureSites(Predicate<Place> aim) {
    this.aim = aim;
  }

  /**
   * Lets only one kind of operation fail, without waiting for its round.
   *
   * @param caller the end of the full name of a method that is among its nearest callers
   */
  static FailureSites only(Operation.Kind kind, String caller) {
    return new FailureSites(
        place -> place.kind == kind && place.callers.stream().anyMatch(c -> c.endsWith(caller)));
  }

  /**
   * Plans a failure while a log is open.
   *
   * @param depth from 0 for the first visit to a place, to 1 for one of the last visits
   */
  synchronized Failure next(double depth) {
    if (++unused > UNUSED) {
      round++;
      unused = 1;
    }
    return new Failure(depth);
  }

  private synchronized boolean isDue(Place place, int times, double depth) {
    Visits visits = places.computeIfAbsent(place, _ -> new Visits());
    visits.max = Math.max(visits.max, times);
    int first = place.kind == Operation.Kind.SYNC ? 0 : 1;
    boolean isChosen = aim == null ? first + visits.failures <= round : aim.test(place);
    return isChosen && times >= (int) Math.pow(visits.max, depth);
  }

  /**
   * Returns whether the place fails now, and counts that.
   *
   * @param together whether another thread writes
   */
  private synchronized boolean fails(Place place, boolean together) {
    Visits visits = places.get(place);
    unused = 0;
    if (aim == null && !together && ++visits.alone % ALONE != 0) {
      return false;
    }
    visits.failures++;
    return true;
  }

  private synchronized boolean isLasting(Place place) {
    return places.get(place).failures % 2 == 0;
  }

  /** One failure while a log is open. Thread-safe. */
  final class Failure {
    private final double depth;
    private final Map<Place, Integer> visits = new HashMap<>(); // guarded by this, as is the next
    private boolean begun;

    private Failure(double depth) {
      this.depth = depth;
    }

    /** Returns whether the failure begins with this operation of the current thread. */
    boolean beginsWith(Operation operation, SimDisk disk) {
      Place place = Place.of(operation);
      synchronized (this) {
        if (begun || !isDue(place, visits.merge(place, 1, Integer::sum), depth)) {
          return false;
        }
        begun = true;
      }
      boolean fails = fails(place, hang(operation, disk));
      synchronized (this) {
        begun = fails;
        visits.put(place, Integer.MIN_VALUE); // not again while this log is open
      }
      return fails;
    }

    /**
     * Blocks the failing operation until another thread has written, as a real device hangs before
     * it fails. A sync that fails then also loses records that wait for the next sync. Returns
     * whether there was such a thread.
     */
    private static boolean hang(Operation failing, SimDisk disk) {
      for (int ms = 0; ms < MAX_HANGING_MS && disk.operations() == failing.number(); ms++) {
        LockSupport.parkNanos(1_000_000);
      }
      LockSupport.parkNanos(1_000_000); // until that write has ended
      return disk.operations() > failing.number();
    }

    /**
     * Lets the current operation fail. In one round only this operation fails, because a log might
     * trust a successful retry; in the next, all later ones of its kind fail too.
     */
    void begin(Operation operation, SimDisk disk) {
      if (isLasting(Place.of(operation))) {
        disk.faults().failFrom(operation.kind(), 1);
      } else {
        disk.faults().fail(operation.kind(), 1);
      }
    }
  }
}

package org.ackmark.wal.errors;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.ackmark.wal.Seeds;

/** Decides which allocation in the classes of a {@link FailingAllocations} fails. Thread-safe. */
public final class Heap {
  private static final Map<String, Integer> VISITS = new TreeMap<>(); // guarded by the class
  private static String failingPlace;
  private static int failingVisit;
  private static int failuresLeft;
  private static boolean full;

  private Heap() {}

  /** Called before each allocation. */
  public static synchronized void allocate(String place) {
    int visit = VISITS.merge(place, 1, Integer::sum);
    full |= place.equals(failingPlace) && visit == failingVisit;
    if (full && failuresLeft > 0) {
      failuresLeft--;
      throw new OutOfMemoryError("planned, at " + place);
    }
  }

  /** No allocation fails from now on. */
  public static synchronized void recover() {
    failuresLeft = 0;
  }

  private static synchronized Map<String, Integer> plan(String place, int visit, int failures) {
    Map<String, Integer> before = new TreeMap<>(VISITS);
    VISITS.clear();
    failingPlace = place;
    failingVisit = visit;
    failuresLeft = failures;
    full = false;
    return before;
  }

  private static synchronized boolean wasFull() {
    return full;
  }

  /**
   * Runs a lifecycle once for each place where it allocates. That allocation fails at one of its
   * visits, and up to {@code maxFailures} - 1 that follow it.
   *
   * @param lifecycle of a {@link FailingAllocations}; throws when a promise was broken
   * @return the number of runs in which an allocation has failed
   */
  public static int failEachAllocation(Callable<?> lifecycle, int maxFailures) throws Exception {
    plan(null, 0, 0);
    lifecycle.call(); // classes are initialized
    plan(null, 0, 0);
    lifecycle.call();
    SplittableRandom random = new SplittableRandom(Seeds.of(Heap.class));
    int failed = 0;
    for (Map.Entry<String, Integer> place : plan(null, 0, 0).entrySet()) {
      int visit = 1 + random.nextInt(place.getValue());
      int failures = random.nextBoolean() ? 1 : 1 + random.nextInt(maxFailures);
      plan(place.getKey(), visit, failures);
      try {
        lifecycle.call();
      } catch (Exception | AssertionError e) {
        throw new AssertionError(
            "place=%s visit=%s failures=%s".formatted(place.getKey(), visit, failures), e);
      }
      failed += wasFull() ? 1 : 0;
    }
    return failed;
  }
}

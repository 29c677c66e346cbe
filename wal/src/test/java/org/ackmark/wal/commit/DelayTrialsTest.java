package org.ackmark.wal.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

/** Runs the trials against a model of a machine under an open load. */
class DelayTrialsTest {
  private static final long SYNC_NS = 200_000;
  private static final long STALL_NS = 15_000_000;
  private static final long QUOTA_PERIOD_NS = 100_000_000;

  private final DelayTrials trials = new DelayTrials();
  private long nowNs = 1;
  private long lastBeginNs = 1;

  /** Returns how long each delay was used. Those that stall do so once in each period. */
  private TreeMap<Long, Long> run(int seconds, LongPredicate stalls) {
    TreeMap<Long, Long> usedNs = new TreeMap<>();
    for (long endNs = nowNs + seconds * 1_000_000_000L; nowNs < endNs; ) {
      long delayNs = trials.delayNs();
      long beginNs = Math.max(nowNs, lastBeginNs + delayNs);
      boolean stalled =
          stalls.test(delayNs) && beginNs / QUOTA_PERIOD_NS > lastBeginNs / QUOTA_PERIOD_NS;
      nowNs = beginNs + SYNC_NS + (stalled ? STALL_NS : 0);
      trials.synced(lastBeginNs, beginNs, nowNs);
      usedNs.merge(delayNs, beginNs - lastBeginNs, Long::sum);
      lastBeginNs = beginNs;
    }
    return usedNs;
  }

  @Test
  void shouldNotStallInItsFirstSeconds() {
    TreeMap<Long, Long> usedNs = run(3, delayNs -> delayNs < 700_000);
    assertEquals(Set.of(0L, 4 * SYNC_NS), usedNs.keySet());
    assertTrue(usedNs.get(0L) < QUOTA_PERIOD_NS, usedNs::toString);
  }

  @Test
  void shouldSoonStopDelayingOnAMachineWithoutStalls() {
    run(4, _ -> false);
    assertEquals(Set.of(0L), run(20, _ -> false).keySet());
  }

  @Test
  void shouldKeepTheShortestDelayThatEndsTheStallsAndRetryOthersSeldom() {
    run(3, delayNs -> delayNs < 700_000);
    TreeMap<Long, Long> usedNs = run(60, delayNs -> delayNs < 700_000);
    assertTrue(usedNs.get(800_000L) > 58.5e9, usedNs::toString);
  }

  @Test
  void shouldGiveUpItsDelayOnceTheStallsHaveEnded() {
    run(3, delayNs -> delayNs < 1_500_000);
    assertTrue(trials.delayNs() > 1_000_000);
    run(30, _ -> false);
    assertEquals(Set.of(0L), run(5, _ -> false).keySet());
  }

  @Test
  void shouldNotStayAtALongDelayForStallsThatNoDelayEnds() {
    run(30, _ -> true);
    TreeMap<Long, Long> usedNs = run(60, _ -> true);
    assertTrue(usedNs.lastKey() <= 16.5 * SYNC_NS, usedNs::toString);
    assertTrue(usedNs.get(0L) > 50e9, usedNs::toString);
  }
}

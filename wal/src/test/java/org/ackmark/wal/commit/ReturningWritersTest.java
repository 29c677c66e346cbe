package org.ackmark.wal.commit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded loads on a simulated clock, beside a textbook group commit, which never waits. */
class ReturningWritersTest {
  private static final long SYNC_NS = 5_000_000;
  private static final int SYNCS = 3000;

  private enum Waits {
    NEVER,
    IF_WRITERS_RETURN,
    ALWAYS
  }

  private record Commit(long atNs, boolean returns) {}

  /** A log on a disk whose syncs all take the same time. */
  private static final class Simulation {
    private final SplittableRandom random;
    private final Waits waits;
    private final ReturningWriters writers = new ReturningWriters();
    private final PriorityQueue<Commit> coming =
        new PriorityQueue<>((one, other) -> Long.compare(one.atNs, other.atNs));
    private final List<Commit> waiting = new ArrayList<>();
    private final List<Long> responseNs = new ArrayList<>();
    private long meanThinkNs = SYNC_NS / 100;
    private long nowNs;
    private long arrived;
    private long longestWaitNs;

    Simulation(long seed, Waits waits) {
      this.random = new SplittableRandom(seed);
      this.waits = waits;
    }

    Simulation open(double perSync, boolean even) {
      LongSupplier gapNs = () -> (long) ((even ? 1 : random.nextExponential()) * SYNC_NS / perSync);
      for (long atNs = nowNs; atNs < nowNs + SYNCS * SYNC_NS; atNs += gapNs.getAsLong()) {
        coming.add(new Commit(atNs, false));
      }
      return this;
    }

    Simulation closed(int count) {
      for (int i = 0; i < count; i++) {
        comeBack();
      }
      return this;
    }

    private void comeBack() {
      long thinkNs = (long) (random.nextExponential() * (double) meanThinkNs);
      coming.add(new Commit(nowNs + thinkNs, true));
    }

    /** Runs for the time of {@link #SYNCS} syncs; the writers of a closed loop leave then. */
    Simulation run() {
      responseNs.clear();
      for (long endNs = nowNs + SYNCS * SYNC_NS; !coming.isEmpty() || !waiting.isEmpty(); ) {
        passUntil(waiting.isEmpty() ? coming.element().atNs : nowNs, Long.MAX_VALUE);
        sync(nowNs < endNs);
      }
      responseNs.sort(null);
      return this;
    }

    private void sync(boolean writersStay) {
      List<Commit> group = List.copyOf(waiting);
      waiting.clear();
      writers.groupBegins(arrived, nowNs);
      passUntil(nowNs + SYNC_NS, Long.MAX_VALUE);
      writers.groupSynced(arrived, group.size(), nowNs);
      group.forEach(commit -> responseNs.add(nowNs - commit.atNs));
      group.stream().filter(commit -> commit.returns && writersStay).forEach(_ -> comeBack());
      if (waits == Waits.ALWAYS) {
        passUntil(nowNs + SYNC_NS, writers.expectedCount());
      } else if (waits == Waits.IF_WRITERS_RETURN && writers.doReturn()) {
        long waitNs = writers.beginWait(SYNC_NS);
        longestWaitNs = Math.max(longestWaitNs, waitNs);
        passUntil(nowNs + waitNs, writers.expectedCount());
      }
    }

    private void passUntil(long endNs, long expectedCount) {
      while (arrived < expectedCount && !coming.isEmpty() && coming.element().atNs <= endNs) {
        waiting.add(coming.remove());
        arrived++;
        nowNs = Math.max(nowNs, waiting.getLast().atNs);
      }
      nowNs = arrived < expectedCount ? endNs : nowNs;
    }

    double percentileNs(int percent) {
      return (double) responseNs.get(responseNs.size() * percent / 100);
    }

    double commitsPerSync() {
      return responseNs.size() / (double) SYNCS;
    }
  }

  private static Simulation openLoop(long seed, Waits waits, double perSync, boolean even) {
    return new Simulation(seed, waits).open(perSync, even).run();
  }

  private static void requireAsFast(Simulation log, Simulation textbook, String what) {
    for (int percent : new int[] {50, 99}) {
      double ratio = log.percentileNs(percent) / textbook.percentileNs(percent);
      assertTrue(ratio <= 1.1, () -> what + " percent=" + percent + " ratio=" + ratio);
    }
    assertTrue(log.longestWaitNs <= SYNC_NS, what);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 0.3, 0.7, 1, 1.5, 2, 3, 5, 20})
  void shouldNotWaitForRequestsThatComeIndependently(double perSync) {
    for (int seed = 0; seed < 12; seed++) {
      boolean even = seed == 0;
      requireAsFast(
          openLoop(seed, Waits.IF_WRITERS_RETURN, perSync, even),
          openLoop(seed, Waits.NEVER, perSync, even),
          "seed=" + seed);
    }
  }

  @Test
  void shouldFindALogThatAlwaysWaitsSlower() {
    double waitingNs = openLoop(3, Waits.ALWAYS, 5, false).percentileNs(99);
    assertTrue(waitingNs > 1.4 * openLoop(3, Waits.NEVER, 5, false).percentileNs(99));
  }

  /** The textbook serves half of the writers with each sync. */
  @ParameterizedTest
  @ValueSource(ints = {2, 4, 16, 64})
  void shouldServeWritersThatReturnWithOneSync(int count) {
    for (int seed = 0; seed < 3; seed++) {
      Simulation log = new Simulation(seed, Waits.IF_WRITERS_RETURN);
      double served = log.closed(count).run().commitsPerSync() / count;
      assertTrue(served > 0.9, "seed=" + seed + " served=" + served);
    }
  }

  @ParameterizedTest
  @CsvSource({"16,0.1,0", "16,0.5,0", "16,2,0", "16,10,0", "16,0.01,0.2", "16,0.01,3", "2,0.01,1"})
  void shouldServeSlowWritersAndMixedLoadsNoWorse(int count, double thinkSyncs, double perSync) {
    double[] commits = new double[2];
    for (Waits waits : List.of(Waits.NEVER, Waits.IF_WRITERS_RETURN)) {
      Simulation log = new Simulation(1, waits);
      log.meanThinkNs = (long) (thinkSyncs * SYNC_NS);
      (perSync > 0 ? log.open(perSync, false) : log).closed(count).run();
      commits[waits == Waits.NEVER ? 0 : 1] = log.commitsPerSync();
    }
    assertTrue(commits[1] > 0.95 * commits[0], () -> commits[1] + " of " + commits[0]);
  }

  /** The first to return syncs alone, and is back before a thread has been woken for the others. */
  @Test
  void shouldTryWaitingThoughEverySecondSyncServesAllWriters() {
    ReturningWriters writers = new ReturningWriters();
    for (long count = 0; count < 20; count += 5) {
      writers.groupBegins(count + 1, 0);
      writers.groupSynced(count + 4, 1, 0);
      writers.groupBegins(count + 5, 0);
      writers.groupSynced(count + 5, 4, 0);
    }
    assertTrue(writers.doReturn());
  }

  @Test
  void shouldFollowALoadThatChanges() {
    Simulation log = new Simulation(1, Waits.IF_WRITERS_RETURN).closed(16).run();
    requireAsFast(log.open(5, false).run(), openLoop(3, Waits.NEVER, 5, false), "after a loop");

    log.closed(16).run();
    assertTrue(log.closed(16).run().commitsPerSync() > 0.9 * 16);
  }

  private static boolean doesLoneWriterReturn(long gapNs, int served) {
    ReturningWriters writers = new ReturningWriters();
    long nowNs = 0;
    for (long count = served; count <= 100L * served; count += served) {
      writers.groupBegins(count, nowNs += gapNs);
      writers.groupSynced(count, served, nowNs += SYNC_NS);
    }
    return writers.doesLoneWriterReturn();
  }

  /** A thread would spin in vain after each sync. */
  @Test
  void shouldExpectNoLoneWriterThatPausesOrHasCompany() {
    assertTrue(doesLoneWriterReturn(ReturningWriters.LONE_RETURN_NS / 2, 1));
    assertFalse(doesLoneWriterReturn(2 * ReturningWriters.LONE_RETURN_NS, 1));
    assertFalse(doesLoneWriterReturn(ReturningWriters.LONE_RETURN_NS / 2, 2));
  }
}

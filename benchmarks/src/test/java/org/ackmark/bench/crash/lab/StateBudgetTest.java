package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StateBudgetTest {
  private static final long TIME_NS = 1_000;
  private static final long STATES = 60;
  private static final int ENOUGH = 30; // the minimum for a conclusive result without a loss

  private static CrashTally tally(int states) {
    CrashTally tally = new CrashTally();
    tally.addRun();
    tally.addRun();
    for (int i = 0; i < states; i++) {
      tally.add(i, new StateVerdict(RecoveryFinding.valid(i, 1), i));
    }
    return tally;
  }

  /** Checks the budget just before its time, at its time, and after twelve times as long. */
  private static List<Boolean> spent(StateBudget budget, int states) {
    return LongStream.of(TIME_NS - 1, TIME_NS, 12 * TIME_NS)
        .mapToObj(tookNs -> budget.spentAfter(tally(states), tookNs))
        .toList();
  }

  @Test
  void shouldExtendTheTimeWhileTheResultIsInconclusive() {
    StateBudget budget = new StateBudget(STATES, TIME_NS);

    assertEquals(List.of(false, false, false), spent(budget, ENOUGH - 1));
    assertEquals(List.of(false, true, true), spent(budget, ENOUGH));
    assertEquals(List.of(true, true, true), spent(budget, (int) STATES));
  }

  @Test
  void shouldGiveUpOnlyIfManyRunsFindTooFewStates() {
    StateBudget budget = new StateBudget(STATES, TIME_NS);
    CrashTally tally = tally(6);
    assertFalse(budget.spentAfter(tally, 1_000 * TIME_NS), "a slow machine");
    for (int run = 0; run < 2 * ENOUGH; run++) {
      tally.addUncountedRun();
    }
    assertFalse(budget.spentAfter(tally, 11 * TIME_NS));
    assertTrue(budget.spentAfter(tally, 12 * TIME_NS));
  }

  @Test
  void shouldTakeNoLongerThanAsked() {
    assertEquals(List.of(false, true, true), spent(StateBudget.ofTime(TIME_NS), 0));
  }
}

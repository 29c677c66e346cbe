package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StateBudgetTest {
  private static final long TIME_NS = 1_000;
  private static final long STATES = 60;
  private static final int ENOUGH = 30; // for a log without a loss to say something

  private static CrashTally tally(int states) {
    CrashTally tally = new CrashTally();
    tally.addRun();
    tally.addRun();
    for (int i = 0; i < states; i++) {
      tally.add(i, i, RecoveryFinding.sound(i, 1), Loss.NONE);
    }
    return tally;
  }

  /** Just before the time is up, when it is, and after four times as long. */
  private static List<Boolean> spent(StateBudget effort, int states) {
    return LongStream.of(TIME_NS - 1, TIME_NS, 4 * TIME_NS)
        .mapToObj(tookNs -> effort.spentAfter(tally(states), tookNs))
        .toList();
  }

  @Test
  void shouldGoOnLongerWhileThereAreTooFewStatesToSayAnything() {
    StateBudget effort = new StateBudget(STATES, TIME_NS);

    assertEquals(List.of(false, false, true), spent(effort, ENOUGH - 1));
    assertEquals(List.of(false, true, true), spent(effort, ENOUGH));
    assertEquals(List.of(true, true, true), spent(effort, (int) STATES));
  }

  @Test
  void shouldTakeNoLongerThanAsked() {
    assertEquals(List.of(false, true, true), spent(StateBudget.ofTime(TIME_NS), 0));
  }
}

package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import org.ackmark.bench.crash.lab.StateVerdict.LostRecords;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashVerdict;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.model.Guarantee;
import org.junit.jupiter.api.Test;

class DelaysTest {
  private static final long MS = 1_000_000;
  private static final long CRASH_NS = 2000 * MS;
  private static final CrashedLog LOG =
      new CrashedLog("timer", Guarantee.PROCESS_CRASH, null, "1", 500 * MS, null, null);

  private final CrashTally tally = new CrashTally();
  private final DelayedRuns runs = new DelayedRuns();
  private long hash;

  private static Delays.Interval delay(long fromMs, long toMs) {
    return new Delays.Interval(fromMs * MS, toMs * MS);
  }

  /** Loses the last milliseconds before the crash. One more acknowledgement is read after it. */
  private static StateVerdict lost(long ms, Delays.Interval... delays) {
    StateVerdict measured =
        new StateVerdict(RecoveryFinding.valid(1, 1), 1, new LostRecords(ms, ms, ms * MS, ms * MS));
    return new Delays(List.of(delays), 0)
        .qualify(measured, List.of(new Acknowledgement("next", CRASH_NS + MS)), CRASH_NS);
  }

  private static boolean undecided(StateVerdict verdict) {
    return verdict.isUndecided(LOG, CrashClass.POWER);
  }

  /** Returns whether the run must be repeated. */
  private boolean run(StateVerdict... states) {
    tally.addRun();
    for (StateVerdict state : states) {
      tally.add(hash++, state);
      runs.add(state, LOG, CrashClass.POWER);
    }
    return runs.endRun(tally);
  }

  private CrashRow row() {
    return runs.qualify(CrashRow.of(LOG, CrashClass.POWER, "ext4", tally.outcome(true)));
  }

  @Test
  void shouldCountOnlyThePartOfADelayThatOverlapsTheLoss() {
    assertTrue(lost(900, delay(0, 700), delay(2100, 3000)).breaks(LOG, CrashClass.POWER));
    assertTrue(lost(900, delay(0, 1499)).breaks(LOG, CrashClass.POWER));
    assertTrue(undecided(lost(900, delay(0, 1500))));
    assertTrue(undecided(lost(900, delay(1200, 1400), delay(1500, 1700))));
  }

  @Test
  void shouldFindALongLossAmongManyShortDelays() {
    Delays.Interval[] busy =
        LongStream.range(0, 400)
            .mapToObj(i -> delay(5 * i, (5 * i) + 4))
            .toArray(Delays.Interval[]::new);
    assertTrue(lost(900, busy).breaks(LOG, CrashClass.POWER));
    assertFalse(undecided(lost(400, busy)));
  }

  @Test
  void shouldNotPassALossThatAPauseMayHaveShortenedOrHidden() {
    assertTrue(undecided(lost(200, delay(1100, 1799))));
    assertTrue(undecided(lost(0, delay(1100, 1999))));
    assertFalse(undecided(lost(200, delay(1700, 1799))), "too short to matter");
    assertFalse(undecided(lost(1, delay(1700, 1998))), "one pause at both ends");
    assertFalse(undecided(lost(200, delay(0, 1500))), "over before the loss began");
  }

  @Test
  void shouldNeverExcuseALossWhereNoneIsAllowed() {
    assertTrue(lost(5, delay(0, 2000)).breaks(LOG, CrashClass.KILL));
    assertFalse(lost(0, delay(0, 2000)).isUndecided(LOG, CrashClass.KILL));
  }

  @Test
  void shouldCountNothingOfAnUndecidedRun() {
    assertFalse(run(lost(100)));
    CrashOutcome before = tally.outcome(true);
    assertTrue(run(lost(0), lost(900, delay(1200, 1900))));
    assertEquals(before, tally.outcome(true));
    assertEquals(CrashVerdict.NOT_JUDGED, row().verdict(), "not repeated yet");
    assertFalse(run(lost(100)));
    assertEquals(CrashVerdict.KEPT, row().verdict());
  }

  @Test
  void shouldGiveNoVerdictAfterTheLastAttempt() {
    for (int attempt = 1; attempt <= DelayedRuns.MAX_ATTEMPTS; attempt++) {
      assertEquals(attempt < DelayedRuns.MAX_ATTEMPTS, run(lost(900, delay(1200, 1900))));
    }
    assertEquals(CrashVerdict.NOT_JUDGED, row().verdict());
    assertEquals(900 * MS, row().outcome().lossWindowNs().max());
  }

  @Test
  void shouldKeepAViolationWithItsMeasuredSize() {
    assertFalse(run(lost(600, delay(1500, 1700)), lost(900, delay(1500, 1700))));
    assertTrue(row().broken());
    assertEquals(900 * MS, row().outcome().lossWindowNs().max());
  }
}

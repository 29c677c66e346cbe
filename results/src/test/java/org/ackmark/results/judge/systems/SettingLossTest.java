package org.ackmark.results.judge.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.crash.WorstLoss.Kind;
import org.junit.jupiter.api.Test;

class SettingLossTest {
  @Test
  void shouldSayNoneExactlyWhereCrashDoes() {
    assertEquals("too few", words(clean(99)));
    assertEquals("too few", words(clean(14), clean(15)));
    assertEquals("none", words(clean(15), clean(15)));
  }

  private static RunLoss clean(int states) {
    return new RunLoss(
        Instant.EPOCH, states, 0, 0, 0L, 0L, 0L, 0, 0, false, CrashOutcome.METHOD_VERSION);
  }

  @Test
  void shouldBeFullOnlyAfterThirtyRuns() {
    assertFalse(SystemsSamples.without("flush = always", 29).isFull());
    assertTrue(SystemsSamples.without("flush = always", 30).isFull());
  }

  @Test
  void shouldNotShowTheLengthOfARunAsItsLoss() {
    assertEquals("all of the run", unlimited(true));
    assertEquals("339 commits", unlimited(false));
    assertEquals("unbounded", unlimited(null));
  }

  @Test
  void shouldShowATimeOfAnOlderMethodAsALowerBound() {
    assertEquals("32.0 ms", timed(3));
    assertEquals(">32.0 ms", timed(null));
  }

  private static String timed(Integer method) {
    DocumentedLoss second = new DocumentedLoss("1 s", null, 1_000_000_000L, false, "manual");
    RunLoss run = new RunLoss(Instant.EPOCH, 3, 2, 0, 0L, 0L, 0L, 339, 32_000_000, false, method);
    return LossLabels.words(SystemsSamples.loss("a = b", second, List.of(run)).worst());
  }

  private static String unlimited(Boolean lostWhole) {
    DocumentedLoss late = new DocumentedLoss("writeback", null, null, false, "manual");
    RunLoss run =
        new RunLoss(
            Instant.EPOCH,
            3,
            2,
            0,
            0L,
            0L,
            0L,
            339,
            32_000_000,
            lostWhole,
            CrashOutcome.METHOD_VERSION);
    return LossLabels.words(SystemsSamples.loss("a = b", late, List.of(run)).worst());
  }

  @Test
  void shouldNotCountRunsWithFewStates() {
    RunLoss small =
        new RunLoss(
            Instant.EPOCH,
            SettingLoss.STATES - 1,
            0,
            0,
            0L,
            0L,
            0L,
            0,
            0,
            false,
            CrashOutcome.METHOD_VERSION);
    SettingLoss loss =
        SystemsSamples.loss("a = b", SystemsSamples.NOTHING, Collections.nCopies(99, small));
    assertFalse(loss.isFull());
  }

  @Test
  void shouldShowTheWorstRun() {
    DocumentedLoss window = new DocumentedLoss("600ms", null, 600_000_000L, false, "manual");
    List<RunLoss> within = List.of(SystemsSamples.run(0, 0), SystemsSamples.run(90, 600));
    assertEquals("600 ms", LossLabels.words(SystemsSamples.loss("a = b", window, within).worst()));
    assertFalse(SystemsSamples.loss("a = b", window, within).isBeyondDocumented());
    List<RunLoss> beyond = List.of(SystemsSamples.run(90, 601), SystemsSamples.run(0, 0));
    assertTrue(SystemsSamples.loss("a = b", window, beyond).isBeyondDocumented());
  }

  @Test
  void shouldAcceptDamageOnlyWhereItIsDocumented() {
    DocumentedLoss warned = new DocumentedLoss("writeback", null, null, true, "manual");
    DocumentedLoss late = new DocumentedLoss("writeback", null, null, false, "manual");
    List<RunLoss> damaged = List.of(SystemsSamples.damaged());
    assertEquals(Kind.DAMAGED, SystemsSamples.loss("a = b", warned, damaged).worst().kind());
    assertFalse(SystemsSamples.loss("a = b", warned, damaged).isBeyondDocumented());
    assertTrue(SystemsSamples.loss("a = b", late, damaged).isBeyondDocumented());
  }

  @Test
  void shouldNotCallARefusedOrSlowStartDamageNorLetItHideALoss() {
    RunLoss late =
        new RunLoss(Instant.EPOCH, 11, 0, 1, 1L, 1L, 0L, 0, 0, false, CrashOutcome.METHOD_VERSION);
    RunLoss refused =
        new RunLoss(Instant.EPOCH, 11, 0, 1, 1L, 0L, 0L, 0, 0, false, CrashOutcome.METHOD_VERSION);
    assertEquals(
        Kind.TOO_SLOW,
        SystemsSamples.loss("a = b", SystemsSamples.NOTHING, List.of(late)).worst().kind());
    SettingLoss loss =
        SystemsSamples.loss(
            "a = b", SystemsSamples.NOTHING, List.of(refused, refused, SystemsSamples.run(1, 0)));
    assertEquals(Kind.NO_START, loss.worst().kind());
    assertEquals(
        "lost data in 1 of 3 runs (at worst 1 commit), and failed to restart in 2 of 3 runs",
        SettingLossText.sentence(loss));
    RunLoss lostAll =
        new RunLoss(Instant.EPOCH, 11, 9, 0, 0L, 0L, 0L, 300, 0, true, CrashOutcome.METHOD_VERSION);
    assertEquals("all of the run", words(refused, lostAll));
  }

  @Test
  void shouldSayTornOnlyIfAllThatWasAcknowledgedIsRight() {
    RunLoss torn =
        new RunLoss(Instant.EPOCH, 11, 0, 1, 0L, 0L, 1L, 0, 0, false, CrashOutcome.METHOD_VERSION);
    assertEquals("torn", words(torn));
    assertEquals("1 commit", words(torn, SystemsSamples.run(1, 0)));
    assertEquals("damaged", words(torn, SystemsSamples.damaged()));
  }

  private static String words(RunLoss... runs) {
    return LossLabels.words(
        SystemsSamples.loss("a = b", SystemsSamples.NOTHING, List.of(runs)).worst());
  }
}

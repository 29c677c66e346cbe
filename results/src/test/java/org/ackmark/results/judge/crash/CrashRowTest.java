package org.ackmark.results.judge.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrashRowTest {
  private static final CrashedLog SYNC = CrashSamples.log("sync", Guarantee.POWER_LOSS);
  private static final CrashedLog BUFFERED = CrashSamples.log("buffered", Guarantee.PROCESS_CRASH);

  @ParameterizedTest(name = "{0} in {1}")
  @CsvSource({
    "NOTHING, KILL, NO_PROMISE",
    "PROCESS_CRASH, KILL, BROKEN",
    "PROCESS_CRASH, KERNEL, NO_PROMISE",
    "OS_CRASH, KERNEL, BROKEN",
    "OS_CRASH, POWER, NO_PROMISE",
    "OS_CRASH, SIMULATED, NO_PROMISE",
    "POWER_LOSS, POWER, BROKEN",
    "POWER_LOSS, SIMULATED, BROKEN",
  })
  void shouldJudgeALossByWhatTheGuaranteeCovers(
      Guarantee guarantee, CrashClass crash, CrashVerdict verdict) {
    CrashRow row =
        CrashRow.of(CrashSamples.log("x", guarantee), crash, "ext4", CrashSamples.lost(1, 1));
    assertEquals(verdict, row.verdict());
  }

  @Test
  void shouldKeepAPromiseUpToItsBoundAndBreakItBeyond() {
    assertEquals(CrashVerdict.KEPT, async(CrashSamples.lost(900, 20)).verdict());
    CrashRow late = async(CrashSamples.lost(900, 21));
    assertEquals(CrashVerdict.BROKEN, late.verdict());
    assertEquals("lost up to 21.0 ms, but guarantees at most 20.0 ms", late.reason());
    CrashRow large = async(CrashSamples.lost(32_769, 5));
    assertEquals("lost up to 4,194,432 bytes, but guarantees at most 4,194,304", large.reason());
  }

  /** Even a log that may lose everything must not serve what was never written. */
  @Test
  void shouldCallAWrongRecoveryBrokenWhateverWasPromised() {
    CrashOutcome good = CrashSamples.lost(900, 900);
    CrashOutcome phantoms =
        new CrashOutcome(
            good.independentRuns(),
            good.statesTried(),
            good.statesDistinct(),
            good.acknowledgedRecords(),
            good.statesLosing(),
            good.lostRecords(),
            good.lostBytes(),
            good.lossWindowNs(),
            good.lossAgeNs(),
            0,
            1,
            0,
            2,
            0L,
            0L,
            good.recoveryNs(),
            null,
            CrashOutcome.METHOD_VERSION,
            null);
    assertEquals(CrashVerdict.NO_PROMISE, power(BUFFERED, good).verdict());
    assertEquals(
        "a phantom record in 1 state; a failed recovery in 2 states",
        power(BUFFERED, phantoms).reason());
  }

  @Test
  void shouldBoundTheLossProbabilityByRunsAndNotByStates() {
    assertEquals(0.125, power(SYNC, CrashSamples.nothingLost(24)).lossProbabilityBound());
    assertEquals(1.0, power(SYNC, CrashSamples.nothingLost(1)).lossProbabilityBound());
    assertNull(power(SYNC, CrashSamples.lost(1, 1)).lossProbabilityBound());
  }

  @Test
  void shouldNotJudgeRowsWhoseControlFailed() {
    CrashRow ext4 = power(SYNC, CrashSamples.nothingLost(24));
    CrashRow xfs = CrashRow.of(SYNC, CrashClass.POWER, "xfs", CrashSamples.nothingLost(24));
    CrashRow killed = CrashRow.of(SYNC, CrashClass.KILL, "ext4", CrashSamples.nothingLost(24));
    CrashResult result =
        CrashSamples.result(
            Samples.START,
            List.of(ext4, xfs, killed),
            List.of(CrashSamples.lyingFlush("ext4", false)));
    assertEquals(
        List.of(CrashVerdict.NOT_JUDGED, CrashVerdict.NOT_JUDGED, CrashVerdict.KEPT),
        result.rows().stream().map(CrashRow::verdict).toList());
    assertEquals("control \"lying flush\": lost nothing", result.rows().getFirst().reason());
    assertTrue(result.rows().get(1).reason().startsWith("no control test shows"));
  }

  @Test
  void shouldComputeThePercentilesOfASpread() {
    long[] hundred = LongStream.rangeClosed(1, 100).toArray();
    assertEquals(new Spread(50, 99, 100), Spread.of(hundred));
    assertEquals(new Spread(7, 7, 7), Spread.of(new long[] {7}));
    assertEquals(Spread.ZERO, Spread.of(new long[0]));
    assertThrows(IllegalArgumentException.class, () -> new Spread(2, 1, 3));
  }

  private static CrashRow power(CrashedLog log, CrashOutcome outcome) {
    return CrashRow.of(log, CrashClass.POWER, "ext4", outcome);
  }

  private static CrashRow async(CrashOutcome outcome) {
    return power(CrashSamples.async(), outcome);
  }
}

package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumMap;
import java.util.Map;
import org.ackmark.quorum.log.OperatorSchedule.Finding;
import org.ackmark.wal.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Many schedules with an operator, {@code -Dquorum.schedules=} of them, beginning with {@code
 * -Dseed=}: nothing acknowledged is lost, and without each guard something is.
 */
class OperatorScheduleIT {
  private static final int SCHEDULES = Integer.getInteger("quorum.schedules", 100);

  /** More than it takes; a mutant that survives them all is a hole in the checks. */
  private static final int MAX_SCHEDULES = 3_000;

  /** The mutants keep this seed, because another's schedules may all miss the rarest of them. */
  private static final long USUAL_SEED = 20_261_123;

  private static final long SEED = Long.getLong("seed", USUAL_SEED);

  /**
   * The schedules that have caught the mutants. A search begins there and wraps around, so a number
   * that is out of date only costs time.
   */
  private static final Map<GuardMutant, Integer> CAUGHT_BY =
      Map.of(
          GuardMutant.OTHER_LOG, 250,
          GuardMutant.OTHER_NODE, 68,
          GuardMutant.OTHER_QUORUM, 549,
          GuardMutant.OTHER_SNAPSHOT_SETTING, 14,
          GuardMutant.EMPTY_DIRECTORY, 11,
          GuardMutant.OLDER_COPY, 36,
          GuardMutant.OTHER_SESSION, 19,
          GuardMutant.COMMITTED_RECORDS, 34,
          GuardMutant.TERMS_NOT_UNIQUE, 390,
          GuardMutant.READMITS_UNCONFIRMED, 36);

  @Test
  void shouldLoseNothingAndRecoverWhateverTheOperatorDoes() {
    Map<SimOperator.Mistake, Integer> mistakes = new EnumMap<>(SimOperator.Mistake.class);
    long acknowledged = 0;
    int refusals = 0;
    int undetectable = 0;
    for (int i = 0; i < SCHEDULES; i++) {
      OperatorSchedule.Outcome outcome =
          OperatorSchedule.run(Seeds.nth(SEED, i), GuardMutant.CORRECT);
      if (outcome.finding() == Finding.UNDETECTABLE_LOSS) {
        undetectable++;
      } else {
        assertEquals(Finding.NONE, outcome.finding(), "schedule=" + i + " " + outcome);
      }
      mistakes.merge(outcome.mistake(), 1, Integer::sum);
      acknowledged += outcome.acknowledged();
      refusals += outcome.refusals();
    }
    System.out.printf(
        "schedules=%d seed=%d acknowledged=%d refusals=%d, lost to a recent copy=%d, mistakes=%s%n",
        SCHEDULES, SEED, acknowledged, refusals, undetectable, mistakes);
    assertTrue(acknowledged > 30L * SCHEDULES, "vacuous: acknowledged=" + acknowledged);
    assertTrue(refusals > SCHEDULES / 2, "vacuous: refusals=" + refusals);
    assertEquals(SimOperator.Mistake.values().length, mistakes.size(), mistakes::toString);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CORRECT")
  void shouldLoseRecordsWithoutAGuard(GuardMutant mutant) {
    for (int tried = 0; tried < MAX_SCHEDULES; tried++) {
      int i = (CAUGHT_BY.get(mutant) + tried) % MAX_SCHEDULES;
      OperatorSchedule.Outcome outcome = OperatorSchedule.run(Seeds.nth(USUAL_SEED, i), mutant);
      if (outcome.finding() == Finding.LOSS) {
        System.out.println(mutant + ": schedule=" + i + " " + outcome.how());
        return;
      }
    }
    throw new AssertionError(mutant + " survives schedules=" + MAX_SCHEDULES);
  }

  @Test
  void shouldGiveTheSameRunForTheSameSeed() {
    for (int i = 0; i < 5; i++) {
      assertEquals(
          OperatorSchedule.run(Seeds.nth(SEED, i), GuardMutant.CORRECT),
          OperatorSchedule.run(Seeds.nth(SEED, i), GuardMutant.CORRECT));
    }
  }
}

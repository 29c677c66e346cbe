package org.ackmark.results.judge.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.load.RateFate;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.judge.tradeoff.LoadRanking.Row;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadAnswerTest {

  private static LoadAnswer missed(List<Long> givenRates, Limit.Cause cause) {
    return LoadRun.missedOnOneMachine(givenRates, cause).answer();
  }

  @Test
  void shouldNotBlameALogForARateThatItsReplicasMissedOnOneDisk() {
    LoadAnswer answer = missed(List.of(5_000L), Limit.Cause.SHARED_DISK);
    assertFalse(answer.missedGivenRate());
    assertEquals(answer.sharedMiss(), Optional.of(answer.sentences().getFirst()));
  }

  @Test
  void shouldNotExcuseAMissThatSeparateMachinesWouldHaveToo() {
    LoadAnswer answer = missed(List.of(5_000L), Limit.Cause.LINK_BANDWIDTH);
    assertTrue(answer.missedGivenRate());
    assertEquals(List.of(), answer.verdicts());
  }

  @ParameterizedTest
  @CsvSource({"SHARED_DISK, SHARED_MISS, INCONCLUSIVE", "LINK_BANDWIDTH, MISSED, NOT_MET"})
  void shouldNotJudgeARowOtherwiseThanItsTrial(Limit.Cause cause, RateFate fate, Outcome outcome) {
    LoadAnswer answer = missed(List.of(5_000L), cause);
    assertEquals(fate, Row.of(answer.trials()).getFirst().fate(Slo.NONE));
    assertEquals(outcome, RateTrial.of(answer.trials().getFirst()).outcome(Slo.NONE));
    assertEquals(fate == RateFate.SHARED_MISS, answer.outcome(List.of()) == Outcome.INCONCLUSIVE);
  }

  @Test
  void shouldNotExcuseARowWithOneMissThatSharingCannotExplain() {
    LoadRun run = LoadRun.missedOnOneMachine(List.of(5_000L), Limit.Cause.SHARED_DISK);
    run.observations.addAll(missed(List.of(5_000L), Limit.Cause.LINK_BANDWIDTH).observations());
    assertTrue(run.answer().missedGivenRate());
    assertEquals(Optional.empty(), run.answer().sharedMiss());
  }

  @Test
  void shouldNotJudgeTheMissThatEndsEveryCurve() {
    for (Limit.Cause cause : List.of(Limit.Cause.SHARED_DISK, Limit.Cause.LINK_BANDWIDTH)) {
      LoadAnswer answer = missed(List.of(), cause);
      assertFalse(answer.missedGivenRate());
      assertEquals(List.of(), answer.verdicts());
    }
  }
}

package org.ackmark.results.judge.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.model.Limit;
import org.junit.jupiter.api.Test;

class LoadAnswerTest {
  /** Returns a load whose three replicas on one machine have missed 5,000/s for this reason. */
  private static LoadAnswer missed(List<Long> givenRates, Limit.Cause cause) {
    LoadRun run = new LoadRun(1, givenRates);
    run.params =
        Map.of(
            "protocol",
            "log",
            "replicas",
            3,
            "readQuorum",
            2,
            "writeQuorum",
            2,
            "level",
            "synced",
            "placement",
            "processes");
    run.observations.add(
        run.block("group", 5_000, 500).limit(new Limit(cause, "It waits.", null)).missed("slow"));
    return run.answer();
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

  @Test
  void shouldNotJudgeTheMissThatEndsEveryCurve() {
    for (Limit.Cause cause : List.of(Limit.Cause.SHARED_DISK, Limit.Cause.LINK_BANDWIDTH)) {
      LoadAnswer answer = missed(List.of(), cause);
      assertFalse(answer.missedGivenRate());
      assertEquals(List.of(), answer.verdicts());
    }
  }
}

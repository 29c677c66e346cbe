package org.ackmark.results.judge.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.ackmark.results.store.json.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class VerdictTest {
  enum Needed implements Evidence {
    CONTROL,
    STATES
  }

  enum Nothing implements Evidence {}

  @Test
  void shouldSayWhatWasTriedWhenAllEvidenceIsPresent() {
    Verdict verdict = Verdict.passIf(Needed.class, _ -> Optional.empty(), "tried 30 states");

    assertTrue(verdict.passed());
    assertEquals("tried 30 states", verdict.sentence());
  }

  @ParameterizedTest
  @EnumSource
  void shouldNotPassWhenAnyEvidenceIsMissing(Needed missing) {
    Verdict verdict =
        Verdict.passIf(
            Needed.class, each -> Gap.unless(each != missing, "no " + each, "get it"), "tried");

    assertEquals(new Verdict.NotJudged(new Gap("no " + missing, "get it")), verdict);
  }

  @Test
  void shouldRefuseAPassThatNeedsNoEvidence() {
    assertThrows(
        IllegalArgumentException.class,
        () -> Verdict.passIf(Nothing.class, _ -> Optional.empty(), "tried"));
  }

  private enum One implements Evidence {
    PIECE
  }

  @Test
  void shouldWriteEachKindAsJsonAndKeepTheReleasedFields() {
    String passed = JsonText.pretty(Verdict.passIf(One.class, _ -> Optional.empty(), "tried"));
    assertTrue(passed.contains("PASSED") && passed.contains("tried"), passed);
    assertTrue(JsonText.pretty(new Verdict.Failed("lost")).contains("\"sentence\""));
    assertTrue(
        JsonText.pretty(new Verdict.NotJudged(new Gap("unseen", "look"))).contains("\"remedy\""));
  }
}

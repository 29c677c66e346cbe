package org.ackmark.results.judge.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.Kernel;
import org.ackmark.results.store.StoredRun;
import org.junit.jupiter.api.Test;

class RunSamplesTest {
  private static final Margins TEN = Margins.all(new Margin(10, "test"));
  private static final List<StoredRun> FOUR_DAYS =
      List.of(
          run("a", 0, 100_000), run("b", 24, 102_000), run("c", 48, 99_000), run("d", 72, 101_000));

  @Test
  void shouldFindALargeFallAgainstSeveralDays() {
    Comparison comparison = compared(FOUR_DAYS, List.of(run("e", 96, 60_000)));
    assertEquals(ChangeKind.REGRESSED, comparison.verdict(), comparison::toString);
    assertEquals(Design.SESSIONS, comparison.design());
  }

  @Test
  void shouldSayTheSameWhereSessionsAgree() {
    assertEquals(ChangeKind.SAME, compared(FOUR_DAYS, List.of(run("e", 96, 100_500))).verdict());
  }

  @Test
  void shouldCountOneOddSessionAsNoiseOfTheBase() {
    List<StoredRun> wild =
        List.of(run("a", 0, 100_000), run("b", 24, 60_000), run("c", 48, 140_000));
    assertEquals(ChangeKind.INCONCLUSIVE, compared(wild, List.of(run("e", 96, 75_000))).verdict());
  }

  @Test
  void shouldShowTwoRunsWithoutAVerdict() {
    Comparison comparison = compared(List.of(run("a", 0, 100_000)), List.of(run("b", 24, 50_000)));
    assertNull(comparison.verdict());
    assertTrue(comparison.noVerdict().contains("3 runs on 2 days"), comparison::noVerdict);
    assertEquals(-50, comparison.judged().getFirst().effectPercent(), 0.5);
  }

  /** The exact distribution of the rank sum ends at 10,000 pairs. */
  @Test
  void shouldShowRunsOfManyBlocks() {
    StoredRun before = Runs.single("a", Samples.START, 240, 1e5);
    StoredRun after = Runs.single("b", Samples.START.plus(Duration.ofDays(1)), 240, 0.8e5);
    Effect effect = compared(List.of(before), List.of(after)).judged().getFirst();
    assertEquals(240, effect.samples());
    assertEquals(-20, effect.effectPercent(), 0.5);
    assertEquals(effect.effectPercent(), effect.lowPercent(), 0.5);
  }

  @Test
  void shouldNotTrustThreeRunsOfOneDay() {
    List<StoredRun> day = List.of(run("a", 0, 1e5), run("b", 1, 1e5), run("c", 2, 1e5));
    assertNull(compared(day, List.of(run("e", 96, 1e5))).verdict());
  }

  @Test
  void shouldRejectAnotherMethodVersionOrProfile() {
    StoredRun other = run("e", 96, 1e5);
    Run now = other.run().withMethodVersion(2);
    StoredRun changed =
        new StoredRun(other.path(), now, other.environment(), other.observations(), false);
    Comparison comparison = compared(FOUR_DAYS, List.of(changed));
    assertNull(comparison.verdict());
    assertTrue(comparison.noVerdict().contains("method version"), comparison::noVerdict);
    assertFalse(comparison.effects().isEmpty(), "the table is still shown");
  }

  @Test
  void shouldSayThatNothingIsInCommon() {
    StoredRun other =
        Runs.stored(
            "e",
            Samples.START.plus(Duration.ofDays(4)),
            List.of(Runs.ok(Runs.SYNC, null, 0, 5000)),
            List.of());
    Comparison comparison = compared(FOUR_DAYS, List.of(other));
    assertNull(comparison.verdict());
    assertTrue(comparison.noVerdict().contains("no benchmark in common"), comparison::noVerdict);
    assertEquals(2, comparison.notes().size(), comparison.notes()::toString);
  }

  @Test
  void shouldNeverCallAnotherEnvironmentARegression() {
    StoredRun slow = run("e", 96, 10_000);
    Environment updated =
        slow.environment().withKernel(new Kernel("Linux", "6.19.1", "kvm", "tsc", 86_400.5, 0.2));
    StoredRun elsewhere =
        new StoredRun(slow.path(), slow.run(), updated, slow.observations(), false);
    Comparison comparison = UnpairedComparison.across(FOUR_DAYS, List.of(elsewhere), TEN);
    assertNull(comparison.verdict());
    assertEquals(Design.ENVIRONMENTS, comparison.design());
    assertEquals(-90, comparison.judged().getFirst().effectPercent(), 1);
    assertEquals(1, comparison.environment().size());
  }

  private static Comparison compared(List<StoredRun> base, List<StoredRun> candidate) {
    return UnpairedComparison.of(base, candidate, TEN);
  }

  private static StoredRun run(String id, int hours, double rate) {
    Instant at = Samples.START.plus(Duration.ofHours(hours));
    return Runs.single(id, at, 12, rate);
  }
}

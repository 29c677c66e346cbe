package org.ackmark.results.judge.compare;

import static org.ackmark.results.judge.compare.Runs.BASE;
import static org.ackmark.results.judge.compare.Runs.CANDIDATE;
import static org.ackmark.results.judge.compare.Runs.CONTROL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.results.judge.compare.Runs.Change;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.StoredRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PairedComparisonTest {
  private static final Margins FIVE = Margins.all(new Margin(5, "test"));

  @Test
  void shouldDetectATwentyPercentDropDespiteDrift() {
    StoredRun run = Runs.paired(1, 12, 0.05, base(), candidate(0.8));
    Comparison comparison = compared(run);
    Effect effect = comparison.judged().getFirst();
    assertEquals(ChangeKind.REGRESSED, comparison.verdict(), effect::toString);
    assertTrue(effect.lowPercent() < -20 && -20 < effect.highPercent(), effect::toString);
    assertTrue(effect.worse());
    assertEquals("commitsPerSecond", effect.metric());
  }

  @Test
  void shouldSayThatNothingChanged() {
    Comparison comparison = compared(Runs.paired(2, 12, 0.02, base(), candidate(1)));
    assertEquals(ChangeKind.SAME, comparison.verdict());
  }

  @Test
  void shouldSayHowManyBlocksAreMissingIfInconclusive() {
    Comparison comparison = compared(Runs.paired(3, 12, 0.15, base(), candidate(0.93)));
    Effect effect = comparison.judged().getFirst();
    assertEquals(ChangeKind.INCONCLUSIVE, comparison.verdict(), effect::toString);
    assertTrue(effect.moreSamples() > 0, effect::toString);
    assertTrue(effect.detectablePercent() > effect.marginPercent());
  }

  @Test
  void shouldCallAFasterCandidateImproved() {
    Comparison comparison = compared(Runs.paired(4, 12, 0.03, base(), candidate(1.3)));
    assertEquals(ChangeKind.IMPROVED, comparison.verdict());
  }

  @Test
  @Tag("deep")
  void shouldSeldomRaiseAFalseAlarm() {
    long seed = 20_260_131;
    long alarms =
        IntStream.range(0, 2000)
            .mapToObj(i -> compared(Runs.paired(seed + i, 12, 0.08, base(), candidate(1))))
            .filter(c -> c.verdict() == ChangeKind.REGRESSED || c.verdict() == ChangeKind.IMPROVED)
            .count();
    assertTrue(alarms <= 20, "alarms=" + alarms + " of 2000, seed=" + seed);
  }

  @Test
  void shouldGiveNoVerdictForAFamilyThatCanNeverBeSignificant() {
    List<Point> points =
        IntStream.rangeClosed(1, 8)
            .mapToObj(i -> Samples.point("group", Guarantee.POWER_LOSS, i))
            .toList();
    Comparison comparison = compared(Runs.paired(points, 5, 6, 0.01, base(), candidate(0.5)));
    assertNull(comparison.verdict());
    assertTrue(
        comparison.noVerdict().contains("at least 9 blocks are needed"), comparison::noVerdict);
    assertTrue(comparison.judged().stream().allMatch(e -> e.verdict() == null));
    Comparison enough = compared(Runs.paired(points, 5, 9, 0.01, base(), candidate(0.5)));
    assertEquals(ChangeKind.REGRESSED, enough.verdict());
  }

  @Test
  void shouldLeaveADisturbedBlockOutForAllArms() {
    StoredRun run = Runs.paired(6, 12, 0.02, base(), candidate(1));
    List<Observation> some = new ArrayList<>(run.observations());
    Observation first = some.getFirst();
    some.set(
        0,
        Samples.observation(first.point(), first.block())
            .arm(first.arm())
            .cost(first.cost())
            .disturbed("the device became 90 % slower"));
    Comparison comparison = compared(with(run, some));
    assertEquals(11, comparison.blocks());
    assertEquals(11, comparison.judged().getFirst().samples());
    assertEquals(List.of(0), comparison.dropped().stream().map(DroppedBlock::block).toList());
  }

  @Test
  void shouldUseAFewColdObservationsButNotPassOnMany() {
    assertEquals(12, coldIn(6).judged().getFirst().samples());
    assertEquals(ChangeKind.SAME, coldIn(6).verdict());
    assertEquals(ChangeKind.INCONCLUSIVE, coldIn(7).verdict());
  }

  private static Comparison coldIn(int blocks) {
    StoredRun run = Runs.paired(6, 12, 0.005, base(), candidate(1));

    return compared(
        with(
            run,
            run.observations().stream()
                .map(o ->
                    o.block() < blocks
                        ? Observation.of(o.point(), o.block(), o.position())
                            .arm(o.arm())
                            .time(o.startedAt(), o.durationNs())
                            .cost(o.cost())
                            .cold("in any words")
                        : o)
                .toList()));
  }

  @Test
  void shouldNeverBeGreenWhereTheCandidateFailed() {
    StoredRun run = Runs.paired(7, 12, 0.02, base(), candidate(1));
    List<Observation> some =
        run.observations().stream().map(o -> o.arm().equals("candidate") ? failed(o) : o).toList();
    Comparison comparison = compared(with(run, some));
    Effect effect = comparison.judged().getFirst();
    assertEquals(ChangeKind.INCONCLUSIVE, comparison.verdict());
    assertNull(effect.effectPercent());
    assertTrue(effect.note().contains("no space left"), effect::note);
  }

  @Test
  void shouldNotConfirmAChangeThatTheControlShowsToo() {
    StoredRun run = Runs.paired(8, 12, 0.02, base(), candidate(0.7), new Change(CONTROL, 0.7));
    Comparison comparison = compared(run);
    assertEquals(ChangeKind.REGRESSED, comparison.judged().getFirst().verdict());
    assertEquals(ChangeKind.INCONCLUSIVE, comparison.verdict());
    assertTrue(comparison.notes().getFirst().contains("control"), comparison.notes()::toString);
  }

  @Test
  void shouldGiveNoVerdictWithoutABlock() {
    StoredRun run = Runs.paired(9, 1, 0.02, base(), candidate(1));
    List<Observation> none =
        run.observations().stream()
            .map(o -> Samples.observation(o.point(), 0).arm(o.arm()).cost(o.cost()).disturbed("x"))
            .toList();
    assertNull(compared(with(run, none)).verdict());
  }

  /** The exact distributions end there. */
  @Test
  void shouldCompareMoreThanAThousandBlocks() {
    Comparison comparison = compared(Runs.paired(13, 1_100, 0.3, base(), candidate(0.8)));
    Effect effect = comparison.judged().getFirst();
    assertEquals(ChangeKind.REGRESSED, comparison.verdict(), effect::toString);
    assertEquals(-20, effect.effectPercent(), 3);
    assertTrue(effect.highPercent() - effect.lowPercent() < 7, effect::toString);
  }

  @Test
  void shouldExplainAnInconclusiveVerdict() {
    Effect wide = compared(Runs.paired(3, 12, 0.15, base(), candidate(0.93))).judged().getFirst();
    assertTrue(wide.note().contains("a margin of 40 % would pass"), wide::note);
    StoredRun run = Runs.paired(3, 12, 0.15, base(), candidate(0.93));
    assertEquals(
        ChangeKind.SAME,
        Runs.compared(run, Runs.CANDIDATE, Margins.all(new Margin(40, "test"))).verdict());
  }

  /** The whole interval is worse by more than the margin, yet one of four metrics may well be. */
  @Test
  void shouldSayThatChanceIsNotRuledOutAndHowManyBlocksWouldDecide() {
    List<Point> points =
        IntStream.rangeClosed(1, 4)
            .mapToObj(i -> Samples.point("group", Guarantee.POWER_LOSS, i))
            .toList();
    StoredRun run = Runs.paired(points, 5, 8, 0, base(), candidate(1));
    Comparison comparison =
        compared(
            with(
                run,
                run.observations().stream()
                    .map(o ->
                        o.point().equals(points.getFirst()) && o.arm().equals("candidate")
                            ? Runs.ok(
                                o.point(),
                                o.arm(),
                                o.block(),
                                o.cost().commitsPerSecond() * (o.block() == 0 ? 1.01 : 0.7))
                            : o)
                    .toList()));
    Effect slower = comparison.judged().getFirst();
    assertEquals(ChangeKind.INCONCLUSIVE, comparison.verdict());
    assertTrue(slower.highPercent() < -10, slower::toString);
    assertTrue(
        slower
            .note()
            .contains("p is 0.063 after the correction for 4 metrics, and must not be above 0.05"),
        slower::note);
    assertTrue(slower.moreSamples() > 0, slower::toString);
  }

  @Test
  void shouldCallEqualValuesTheSame() {
    StoredRun run = Runs.paired(10, 12, 0, base(), candidate(1));
    Effect effect = compared(run).judged().getFirst();
    assertEquals(0, effect.effectPercent(), 1e-9);
    assertEquals(ChangeKind.SAME, effect.verdict());
  }

  @Test
  void shouldGiveVerdictsToDeclaredMetricsOnly() {
    Comparison comparison = compared(Runs.paired(11, 12, 0.02, base(), candidate(0.5)));
    List<Effect> others = comparison.effects().stream().filter(e -> !e.primary()).toList();
    assertFalse(others.isEmpty());
    assertTrue(others.stream().allMatch(e -> e.verdict() == null));
  }

  /** The gate takes the worst of all candidates: each is one more chance of a false alarm. */
  @Test
  void shouldCorrectOverAllCandidatesThatOneVerdictRestsOn() {
    Arm other = new Arm("other", Arm.Role.CANDIDATE, "cccc", null);
    StoredRun run = Runs.paired(13, 12, 0.05, base(), candidate(0.8), new Change(other, 1));
    Effect alone = compared(run).judged().getFirst();
    assertEquals(alone.p(), alone.pAdjusted());
    List<Comparison> both = PairedComparison.of(run, List.of(CANDIDATE, other), FIVE);
    Effect together = both.getFirst().judged().getFirst();
    assertEquals(2 * alone.p(), together.pAdjusted(), 1e-12);
    assertEquals("other", both.getLast().candidate().name());
  }

  @Test
  void shouldNameAnArmThatIsNotThere() {
    StoredRun run = Runs.paired(12, 12, 0.02, base(), candidate(1));
    IllegalArgumentException e =
        assertThrows(IllegalArgumentException.class, () -> Runs.compared(run, CONTROL, FIVE));
    assertTrue(e.getMessage().contains("base-again"), e::getMessage);
  }

  private static Observation failed(Observation o) {
    assertEquals(Status.OK, o.status());
    return Samples.observation(o.point(), o.block()).arm(o.arm()).failed("no space left");
  }

  private static StoredRun with(StoredRun run, List<Observation> observations) {
    return new StoredRun(run.path(), run.run(), run.environment(), observations, false);
  }

  private static Change base() {
    return new Change(BASE, 1);
  }

  private static Change candidate(double factor) {
    return new Change(CANDIDATE, factor);
  }

  private static Comparison compared(StoredRun run) {
    return Runs.compared(run, CANDIDATE, FIVE);
  }
}

package org.ackmark.results.judge.compare;

import static org.ackmark.results.judge.compare.Runs.BASE;
import static org.ackmark.results.judge.compare.Runs.CANDIDATE;
import static org.ackmark.results.judge.compare.Runs.CONTROL;
import static org.ackmark.results.judge.compare.Runs.GROUP;
import static org.ackmark.results.judge.compare.Runs.SYNC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.ackmark.results.judge.compare.Runs.Change;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.store.StoredRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A benchmark that one side lacks is named, and the comparison never passes. */
class MissingBenchmarkTest {
  private static final Margins TEN = Margins.all(new Margin(10, "test"));
  private static final int BLOCKS = 12;
  private static final String HOLES =
      """
      failed, 12, failed in 12 of 12 blocks (why)
      failed, 1, failed in 1 of 12 blocks (why)
      missed, 12, missed its rate in 12 of 12 blocks (why)
      missed, 2, missed its rate in 2 of 12 blocks (why)
      skipped, 12, skipped in 12 of 12 blocks (why)
      skipped, 3, skipped in 3 of 12 blocks (why)
      absent, 12, never ran this benchmark
      absent, 1, did not run in 1 of 12 blocks
      """;

  @ParameterizedTest
  @CsvSource(textBlock = HOLES)
  void shouldNotPassAStoredBaselineWith(String how, int blocks, String said) {
    Comparison comparison = sessions(candidate(how, blocks));
    assertNamed(comparison, Outcome.FAILED, "the candidate " + said);
  }

  @ParameterizedTest
  @CsvSource(textBlock = HOLES)
  void shouldNotPassSideBySideWith(String how, int blocks, String said) {
    assertNamed(paired(how, blocks, CANDIDATE), Outcome.FAILED, "candidate " + said);
  }

  /** The candidate is not at fault, but its base is incomplete. */
  @ParameterizedTest
  @CsvSource(textBlock = HOLES)
  void shouldConcludeNothingWhereTheBaseLacksIt(String how, int blocks, String said) {
    assertNamed(paired(how, blocks, BASE), Outcome.INCONCLUSIVE, "base " + said);
  }

  @Test
  void shouldConcludeNothingWhereMostOfItWasDisturbed() {
    assertNamed(
        sessions(candidate("disturbed", 7)),
        Outcome.INCONCLUSIVE,
        "the candidate was disturbed in 7 of 12 blocks (why)");
    assertEquals(Outcome.SAME, sessions(candidate("disturbed", 6)).outcome());
    Comparison all = sessions(candidate("disturbed", 12));
    assertEquals(Outcome.INCONCLUSIVE, all.outcome());
    assertTrue(sync(all).note().contains("disturbed in 12 of 12 blocks"), sync(all)::note);
  }

  /** The negative control: the same runs without gaps pass. */
  @Test
  void shouldPassWhereNothingIsMissing() {
    assertEquals(Outcome.SAME, sessions(candidate("absent", 0)).outcome());
    assertEquals(Outcome.SAME, paired("absent", 0, CANDIDATE).outcome());
  }

  @Test
  void shouldPassWhereTheMachineCanRunItForNeitherSide() {
    StoredRun run = changed(both(), o -> is(o, SYNC) ? with("skipped", o) : o);
    Comparison comparison = compared(run);
    assertEquals(Outcome.SAME, comparison.outcome());
    assertTrue(comparison.notes().toString().contains("sync"), comparison.notes()::toString);
    List<StoredRun> base =
        baseline().stream()
            .map(r -> changed(r, o -> is(o, SYNC) ? with("skipped", o) : o))
            .toList();
    assertEquals(
        Outcome.SAME,
        UnpairedComparison.of(base, List.of(candidate("skipped", 12)), TEN).outcome());
  }

  @Test
  void shouldNotHideARegressionBehindAFailure() {
    StoredRun run =
        changed(
            candidate("failed", 12),
            o -> is(o, GROUP) ? Runs.ok(GROUP, null, o.block(), 50_000) : o);
    Comparison comparison = sessions(run);
    assertEquals(Outcome.FAILED, comparison.outcome());
    assertEquals(ChangeKind.REGRESSED, comparison.verdict());
  }

  @Test
  void shouldNotPassARunThatFailedAsAWholeOrWasCutShort() {
    StoredRun run = both();
    assertEquals(Outcome.FAILED, compared(ended(run, RunStatus.FAILED)).outcome());
    assertEquals(Outcome.INCONCLUSIVE, compared(ended(run, RunStatus.INTERRUPTED)).outcome());
    StoredRun session = candidate("absent", 0);
    assertEquals(Outcome.FAILED, sessions(ended(session, RunStatus.FAILED)).outcome());
    assertEquals(Outcome.INCONCLUSIVE, sessions(ended(session, RunStatus.INTERRUPTED)).outcome());
  }

  /** Its last block ends wherever the interruption came: that is no failure of a benchmark. */
  @Test
  void shouldNotBlameTheCandidateForTheBlockInWhichARunWasInterrupted() {
    StoredRun cut =
        changed(
            both(),
            o -> o.block() == BLOCKS - 1 && is(o, SYNC) && "candidate".equals(o.arm()) ? null : o);
    assertEquals(Outcome.INCONCLUSIVE, compared(ended(cut, RunStatus.INTERRUPTED)).outcome());
    assertEquals(Outcome.FAILED, compared(cut).outcome());
  }

  @Test
  void shouldConfirmNothingWithoutItsControl() {
    StoredRun run = Runs.paired(3, BLOCKS, 0.01, same(BASE), same(CANDIDATE), same(CONTROL));
    assertEquals(Outcome.SAME, compared(run).outcome());
    StoredRun holed = changed(run, o -> "base-again".equals(o.arm()) ? with("failed", o) : o);
    assertEquals(Outcome.INCONCLUSIVE, compared(holed).outcome());
  }

  @Test
  void shouldNameACandidateArmThatNeverRan() {
    StoredRun run = changed(both(), o -> "candidate".equals(o.arm()) ? null : o);
    assertNamed(compared(run), Outcome.FAILED, "candidate never ran this benchmark");
  }

  /** Each point must not look through all observations: at ten times the points it took minutes. */
  @Test
  @Tag("deep")
  void shouldCompareThousandsOfPoints() {
    List<Observation> observations =
        IntStream.rangeClosed(1, 3_000)
            .mapToObj(i -> Samples.point("group", Guarantee.POWER_LOSS, i))
            .map(point -> Runs.ok(point, null, 0, 1e5))
            .toList();
    List<StoredRun> runs =
        IntStream.range(0, 4)
            .mapToObj(i ->
                Runs.stored(
                    "r" + i, Samples.START.plus(Duration.ofDays(i)), observations, List.of()))
            .toList();
    long before = allocatedBytes();
    Comparison comparison = UnpairedComparison.of(runs.subList(0, 3), runs.subList(3, 4), TEN);
    long perPoint = (allocatedBytes() - before) / 3_000;
    assertTrue(perPoint < 100_000, "bytes=" + perPoint); // a list of all would be 400,000 or more
    assertEquals(3_000, comparison.judged().size());
    assertEquals(Outcome.SAME, comparison.outcome());
  }

  private static long allocatedBytes() {
    return ((com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean())
        .getCurrentThreadAllocatedBytes();
  }

  private static void assertNamed(Comparison comparison, Outcome outcome, String said) {
    assertEquals(outcome, comparison.outcome(), comparison::toString);
    assertNotEquals(ChangeKind.SAME, comparison.verdict());
    Effect sync = sync(comparison);
    assertTrue(sync.note().contains(said), sync::note);
    assertEquals(outcome == Outcome.FAILED, sync.failure() != null);
    assertTrue(
        comparison.judged().stream()
            .filter(effect -> effect.point().equals(GROUP))
            .allMatch(effect -> effect.failure() == null || effect.note().contains("never ran")));
  }

  private static Effect sync(Comparison comparison) {
    return comparison.judged().stream()
        .filter(effect -> effect.point().equals(SYNC))
        .findFirst()
        .orElseThrow();
  }

  private static Comparison sessions(StoredRun candidate) {
    return UnpairedComparison.of(baseline(), List.of(candidate), TEN);
  }

  private static Comparison paired(String how, int blocks, Arm arm) {
    return compared(
        changed(
            both(),
            o ->
                is(o, SYNC) && arm.name().equals(o.arm()) && o.block() < blocks
                    ? with(how, o)
                    : o));
  }

  private static Comparison compared(StoredRun run) {
    return Runs.compared(run, CANDIDATE, TEN);
  }

  private static List<StoredRun> baseline() {
    return IntStream.range(0, 4).mapToObj(day -> session("base-" + day, day)).toList();
  }

  private static StoredRun candidate(String how, int blocks) {
    return changed(
        session("candidate", 5), o -> is(o, SYNC) && o.block() < blocks ? with(how, o) : o);
  }

  private static StoredRun session(String id, int day) {
    List<Observation> observations = new ArrayList<>();
    for (int block = 0; block < BLOCKS; block++) {
      observations.add(Runs.ok(GROUP, null, block, 100_000 + 100 * day));
      observations.add(Runs.ok(SYNC, null, block, 5_000 + 5 * day));
    }
    return Runs.stored(id, Samples.START.plus(Duration.ofDays(day)), observations, List.of());
  }

  private static StoredRun both() {
    return Runs.paired(List.of(GROUP, SYNC), 2, BLOCKS, 0.01, same(BASE), same(CANDIDATE));
  }

  private static Change same(Arm arm) {
    return new Change(arm, 1);
  }

  private static boolean is(Observation o, Point point) {
    return o.point().equals(point);
  }

  private static Observation with(String how, Observation o) {
    ObservationBuilder builder = Samples.observation(o.point(), o.block()).arm(o.arm());
    return switch (how) {
      case "failed" -> builder.failed("why");
      case "skipped" -> builder.skipped("why");
      case "missed" -> builder.cost(o.cost()).missed("why");
      case "disturbed" -> builder.cost(o.cost()).disturbed("why");
      default -> null;
    };
  }

  private static StoredRun changed(StoredRun run, UnaryOperator<Observation> change) {
    List<Observation> observations =
        run.observations().stream().map(change).filter(o -> o != null).toList();
    return new StoredRun(run.path(), run.run(), run.environment(), observations, false);
  }

  private static StoredRun ended(StoredRun run, RunStatus status) {
    return new StoredRun(
        run.path(),
        run.run().ended(status, "no space left", run.run().startedAt()),
        run.environment(),
        run.observations(),
        false);
  }
}

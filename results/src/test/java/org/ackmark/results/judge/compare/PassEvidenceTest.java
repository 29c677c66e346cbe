package org.ackmark.results.judge.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.Runs.Change;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.store.StoredRun;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Checks comparisons whose figures are the same, but say nothing about the candidate. */
class PassEvidenceTest {
  private static final Margins MARGINS = Margins.all(Margin.DEFAULT);
  private final StoredRun a = onDay(0);
  private final StoredRun b = onDay(1);
  private final StoredRun c = onDay(2);
  private final StoredRun d = onDay(3);

  private static StoredRun onDay(int day) {
    return Runs.single("day" + day, Samples.START.plus(Duration.ofDays(day)), 12, 1e5 + day);
  }

  private static StoredRun paired(double control) {
    return Runs.paired(
        1,
        12,
        0.01,
        new Change(Runs.BASE, 1),
        new Change(Runs.CANDIDATE, 1),
        new Change(Runs.CONTROL, control));
  }

  private static Outcome of(StoredRun run, Arm arm) {
    return Runs.compared(run, arm, MARGINS).outcome();
  }

  private static Outcome of(List<StoredRun> base, StoredRun... candidate) {
    return UnpairedComparison.of(base, List.of(candidate), MARGINS).outcome();
  }

  @Test
  void shouldPassWithAllEvidence() {
    assertEquals(Outcome.SAME, of(paired(1), Runs.CANDIDATE));
    assertEquals(Outcome.SAME, of(List.of(a, b, c), d));
    assertEquals(Outcome.SAME, of(List.of(a, b, c, d), d));
  }

  @Test
  void shouldNotCountTheSameMeasurementsTwice() {
    assertEquals(Outcome.INCONCLUSIVE, of(paired(1), Runs.BASE));
    assertEquals(Outcome.INCONCLUSIVE, of(List.of(a, b, c), a, b, c));
    assertEquals(Outcome.INCONCLUSIVE, of(List.of(a, b, c), c));
    assertEquals(Outcome.INCONCLUSIVE, of(List.of(a, b, b), d));
  }

  @Test
  void shouldNotPassIfTheCopiesOfTheBaseDiffer() {
    assertEquals(Outcome.INCONCLUSIVE, of(paired(1.4), Runs.CANDIDATE));
  }

  @Test
  void shouldNotPassAProfileThatClaimsNoFigures() {
    StoredRun run = paired(1);
    assertEquals(
        Outcome.INCONCLUSIVE,
        of(
            with(
                run,
                JsonNodeFactory.instance.objectNode().put("figures", "none"),
                run.observations()),
            Runs.CANDIDATE));
  }

  @Test
  void shouldNotPassByTheFewBlocksThatHaveAPercentile() {
    ObjectNode profile = JsonNodeFactory.instance.objectNode();
    profile.putArray("variants").addObject().put("label", "group").put("primaryMetric", "p99Ns");
    List<StoredRun> base =
        Stream.of(a, b, c).map(run -> with(run, profile, run.observations())).toList();
    Latency slow = new Latency(9_000_000L, null, null, 9_000_000L, "too few");
    List<Observation> stalled =
        d.observations().stream()
            .map(o ->
                o.block() < 3
                    ? o
                    : Samples.observation(o.point(), o.block()).cost(o.cost()).latency(slow).ok())
            .toList();
    assertEquals(Outcome.SAME, of(base, with(d, profile, d.observations())));
    assertEquals(Outcome.INCONCLUSIVE, of(base, with(d, profile, stalled)));
  }

  private static StoredRun with(StoredRun stored, ObjectNode profile, List<Observation> all) {
    Run was = stored.run();
    Run run =
        Run.started(was.id(), 1, "0.1.0", "own", profile, 42, List.of("run"), null, was.startedAt())
            .withArms(Objects.requireNonNullElse(was.arms(), List.of()))
            .ended(RunStatus.COMPLETE, null, was.endedAt());
    return new StoredRun(stored.path(), run, stored.environment(), all, false);
  }

  @Test
  void shouldNotPassACandidateByTheFiguresOfItsBaseBuild() {
    StoredRun halved =
        Runs.stored(
            "halved",
            Samples.START,
            List.of(Runs.ok(Runs.GROUP, "base", 0, 1e5), Runs.ok(Runs.GROUP, "candidate", 0, 5e4)),
            List.of(Runs.BASE, Runs.CANDIDATE));
    assertEquals(Outcome.INCONCLUSIVE, of(List.of(a, b, c), halved));
  }
}

package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.measure.SampleCosts;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.results.judge.answer.Finalists;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Status;
import org.junit.jupiter.api.Test;

class RemainingBlocksTest {
  private static final Profile PROFILE =
      ProfileReader.read("gate", List.of("blocks=4", "variants=sync,group"));
  private static final List<PlannedObservation> PLANNED = Schedule.of(PROFILE, 1).observations();

  @Test
  void shouldDoAllOfARunThatNeverBegan() {
    assertEquals(List.of(0, 1, 2, 3), numbers(rest(List.of(), Set.of())));
  }

  @Test
  void shouldDoTheBlockAgainInWhichItWasStopped() {
    RemainingBlocks rest = rest(observed(PLANNED.subList(0, 3)), Set.of(0, 1));
    assertEquals(List.of(2, 3, 4), numbers(rest));
    assertEquals(
        PLANNED.subList(2, 4).stream().map(PlannedObservation::point).toList(),
        rest.blocks().getLast().stream().map(PlannedObservation::point).toList());
    assertEquals(
        List.of(Status.OK, Status.OK, Status.DISTURBED),
        rest.past().stream().map(Observation::status).toList());
    assertEquals(Observation.DisturbedBy.STOP, rest.past().getLast().disturbedBy());
  }

  @Test
  void shouldNotTrustABlockWhoseEndWasNotProbed() {
    RemainingBlocks rest = rest(observed(PLANNED.subList(0, 4)), Set.of(0, 1));
    assertEquals(List.of(2, 3, 4), numbers(rest));
    assertEquals(List.of(2, 3), numbers(rest(observed(PLANNED.subList(0, 4)), Set.of(0, 1, 2))));
  }

  @Test
  void shouldNotForgetAStoppedBlockIfTheResumedRunIsStoppedToo() {
    RemainingBlocks first = rest(observed(PLANNED.subList(0, 4)), Set.of(0, 1));
    assertEquals(List.of(2, 3, 4), numbers(rest(first.past(), Set.of(0, 1, 2))));
  }

  @Test
  void shouldNotRepeatABlockTwice() {
    List<Observation> observed = new ArrayList<>(observed(PLANNED.subList(0, 7)));
    RemainingBlocks first = rest(observed, Set.of(0, 1, 2, 3));
    assertEquals(List.of(4), numbers(first));
    observed.addAll(observed(first.blocks().getFirst()));
    assertEquals(List.of(), numbers(rest(observed, Set.of(0, 1, 2, 3, 4, 5))));
  }

  @Test
  void shouldRepeatARepetitionThatWasStopped() {
    List<Observation> observed = new ArrayList<>(observed(PLANNED.subList(0, 7)));
    RemainingBlocks first = rest(observed, Set.of(0, 1, 2, 3));
    observed.addAll(observed(first.blocks().getFirst().subList(0, 1)));
    assertEquals(List.of(5), numbers(rest(observed, Set.of(0, 1, 2, 3, 4))));
  }

  private static List<Integer> numbers(RemainingBlocks agenda) {
    return agenda.blocks().stream().map(block -> block.getFirst().block()).toList();
  }

  private static List<Observation> observed(List<PlannedObservation> subjects) {
    return subjects.stream()
        .map(s ->
            s.observation(s.log()).time(Instant.EPOCH, 1).cost(SampleCosts.of(1, 1, 1, 1, 1)).ok())
        .toList();
  }

  private static RemainingBlocks rest(List<Observation> observed, Set<Integer> probed) {
    return RemainingBlocks.rest(PLANNED, observed, probed, new Finalists(0, Set.of()), false);
  }
}

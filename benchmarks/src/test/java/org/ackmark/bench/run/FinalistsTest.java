package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.measure.SampleCosts;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.results.judge.answer.Finalists;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Observation;
import org.junit.jupiter.api.Test;

/** Three variants stand for foreign logs here, and {@code group} for Ackmark's own. */
class FinalistsTest {
  private static final Finalists ONE = new Finalists(1, Set.of("sync", "dsync", "direct"));
  private static final List<PlannedObservation> PLANNED =
      Schedule.of(
              ProfileReader.read(
                  "standard",
                  List.of(
                      "blocks=3",
                      "variants=group,sync,dsync,direct",
                      "workloads.threadKind=virtual",
                      "workloads.recordBytes=1KiB",
                      "workloads.writers=1,64")),
              1)
          .observations();
  private static final Map<String, Integer> RATES =
      Map.of(
          "group 1",
          1,
          "sync 1",
          30,
          "dsync 1",
          20,
          "direct 1",
          10,
          "group 64",
          999,
          "sync 64",
          10,
          "dsync 64",
          20,
          "direct 64",
          30);

  private static String name(PlannedObservation subject) {
    return subject.point().log().name() + " " + subject.point().writers();
  }

  private static List<PlannedObservation> block(int number) {
    return PLANNED.stream().filter(subject -> subject.block() == number).toList();
  }

  private static Observation measured(PlannedObservation subject) {
    Cost cost = SampleCosts.of(RATES.get(name(subject)), 1_000_000_000, 1, 1, 1);
    return subject.observation(subject.log()).time(Instant.EPOCH, 1).cost(cost).ok();
  }

  private static List<Observation> measured(List<PlannedObservation> subjects) {
    return new ArrayList<>(subjects.stream().map(FinalistsTest::measured).toList());
  }

  private static Set<String> names(List<PlannedObservation> subjects) {
    return subjects.stream().map(FinalistsTest::name).collect(Collectors.toSet());
  }

  @Test
  void shouldKeepTheFastestOtherLogOfEachLoadAndEveryOwnOne() {
    assertEquals(block(0), ONE.of(block(0), PlannedObservation::resultPoint, List.of()));
    assertEquals(
        Set.of("group 1", "sync 1", "group 64", "direct 64"),
        names(ONE.of(block(1), PlannedObservation::resultPoint, measured(block(0)))));
    assertEquals(4, ONE.expected(block(1), PlannedObservation::resultPoint).size());
  }

  @Test
  void shouldDropNoLogUnlessAsked() {
    assertEquals(
        block(1),
        new Finalists(0, ONE.foreign())
            .of(block(1), PlannedObservation::resultPoint, measured(block(0))));
  }

  @Test
  void shouldNotDropALogForOneDisturbedBlock() {
    List<Observation> observed = measured(block(0));
    observed.replaceAll(o -> o.point().variant().equals("dsync") ? o.disturbed("busy") : o);

    List<PlannedObservation> second = ONE.of(block(1), PlannedObservation::resultPoint, observed);
    observed.addAll(measured(second).stream().map(o -> o.disturbed("busy")).toList());

    assertEquals(6, second.size());
    assertEquals(4, ONE.of(block(2), PlannedObservation::resultPoint, observed).size());
  }

  @Test
  void shouldNotTakeABlockOfFinalistsForAStoppedOne() {
    List<Observation> observed = measured(block(0));
    observed.addAll(measured(ONE.of(block(1), PlannedObservation::resultPoint, observed)));

    assertEquals(
        List.of(block(2)),
        RemainingBlocks.rest(PLANNED, observed, Set.of(0, 1, 2), ONE, false).blocks());
    observed.removeLast();
    assertEquals(
        2, RemainingBlocks.rest(PLANNED, observed, Set.of(0, 1, 2), ONE, false).blocks().size());
  }
}

package org.ackmark.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ThreadKind;
import org.junit.jupiter.api.Test;

class PastTrialsTest {
  private static final long RATE = 500;
  private static final long CAPACITY = 9000;

  private final LoadPlan plan = plan("workloads.quorum=3/2/2,3/1/3");
  private final LogSpec majority = plan.subjects().getFirst();
  private final LogSpec all = plan.subjects().getLast();

  @Test
  void shouldNotTakeTheCapacityOfAnotherQuorum() {
    assertFalse(past(majority).firstOf(all).isPresent());
    assertTrue(past(majority).firstOf(majority).isPresent());
  }

  @Test
  void shouldNotTakeTheTrialOfAnotherQuorumOrRate() {
    assertFalse(past(majority).continueWith(all, RATE, BackgroundPlace.ALONE));
    assertFalse(past(majority).continueWith(majority, RATE + 1, BackgroundPlace.ALONE));
    assertTrue(past(majority).continueWith(majority, RATE, BackgroundPlace.ALONE));
  }

  @Test
  void shouldNotTakeTheTrialOfReplicasForThatOfASingleLog() {
    LogSpec single = majority.on(Optional.empty());
    assertFalse(past(majority).continueWith(single, RATE, BackgroundPlace.ALONE));
  }

  @Test
  void shouldDropWhatFollowsATrialThatDoesNotFit() {
    PastTrials past = past(majority);
    past.continueWith(all, RATE, BackgroundPlace.ALONE);
    assertFalse(past.continueWith(majority, RATE, BackgroundPlace.ALONE));
  }

  @Test
  void shouldKnowTheCapacityOfALogWhoseLoadFailed() {
    assertEquals(
        CAPACITY,
        past(majority).firstOf(majority).orElseThrow().metrics().get(LoadMetrics.CAPACITY));
  }

  private PastTrials past(LogSpec subject) {
    LoadMetrics metrics =
        new LoadMetrics(
            plan, subject, RATE, CAPACITY, 0, Instant.EPOCH, LoadResult.failed("stopped"));
    Observation observation = metrics.observation(new Floors(List.of()), null);
    return new PastTrials(plan, List.of(observation));
  }

  private static LoadPlan plan(String replication) {
    return new LoadPlan(
        SessionOptions.in(Path.of("data")).withAllowBusy(true).withCommand(List.of("load")),
        LoadSubjects.named(
            List.of("group"),
            List.of(),
            Change.parse(List.of(replication)),
            List.of(),
            Optional.empty()),
        List.of(),
        Arrival.POISSON,
        List.of(),
        Optional.empty(),
        1_000_000,
        /* lengthens= */ false,
        WarmUp.fixed(0),
        1000,
        ThreadKind.CALLBACKS,
        64,
        1,
        /* cleansAll= */ true,
        Scenario.PLAIN,
        /* store= */ false,
        /* blocks= */ 1,
        List.of());
  }
}

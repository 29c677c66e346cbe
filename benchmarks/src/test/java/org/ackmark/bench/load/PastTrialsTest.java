package org.ackmark.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.engine.LoadMetrics;
import org.ackmark.bench.engine.LoadResult;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.open.Arrival;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.LoadSubjects;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.SessionOptions;
import org.junit.jupiter.api.Test;

class PastTrialsTest {
  private static final long RATE = 500;
  private static final long CAPACITY = 9000;

  private final LoadPlan plan = plan("workloads.quorum=3/2/2,3/1/3");
  private final Point majority = plan.rows().getFirst();
  private final Point all = plan.rows().getLast();

  @Test
  void shouldNotTakeTheCapacityOfAnotherQuorum() {
    assertFalse(past(majority).firstOf(all).isPresent());
    assertTrue(past(majority).firstOf(majority).isPresent());
  }

  @Test
  void shouldNotTakeTheTrialOfAnotherQuorumOrRate() {
    assertFalse(past(majority).continueWith(all.at(RATE)));
    assertFalse(past(majority).continueWith(majority.at(RATE + 1)));
    assertTrue(past(majority).continueWith(majority.at(RATE)));
  }

  @Test
  void shouldNotTakeTheTrialOfReplicasForThatOfASingleLog() {
    Point single = majority.on(majority.log().on(Optional.empty()));
    assertFalse(past(majority).continueWith(single.at(RATE)));
  }

  @Test
  void shouldDropWhatFollowsATrialThatDoesNotFit() {
    PastTrials past = past(majority);
    past.continueWith(all.at(RATE));
    assertFalse(past.continueWith(majority.at(RATE)));
  }

  @Test
  void shouldKnowTheCapacityOfALogWhoseLoadFailed() {
    assertEquals(
        CAPACITY,
        past(majority).firstOf(majority).orElseThrow().metrics().get(LoadMetrics.CAPACITY));
  }

  private PastTrials past(Point row) {
    return new PastTrials(
        List.of(OpenLoops.observed(plan, row.at(RATE), CAPACITY, LoadResult.failed("stopped"))));
  }

  private static LoadPlan plan(String replication) {
    return new LoadPlan(
        SessionOptions.in(Path.of("data")).withAllowBusy(true).withCommand(List.of("load")),
        OpenLoops.rows(
            LoadSubjects.named(
                List.of("group"),
                List.of(),
                Change.parse(List.of(replication)),
                List.of(),
                Optional.empty()),
            Arrival.POISSON,
            64,
            1000),
        List.of(),
        List.of(),
        Optional.empty(),
        1_000_000,
        /* lengthens= */ false,
        WarmUp.fixed(0),
        1,
        /* cleansAll= */ true,
        /* blocks= */ 1);
  }
}

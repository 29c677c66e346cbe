package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ThreadKind;
import org.junit.jupiter.api.Test;

class BottleneckNotesTest {
  private static final Point POINT =
      new Point(
          "load", "group", Guarantee.POWER_LOSS, 8, ThreadKind.CALLBACKS, 1024, Parameters.none());

  /** Returns the notes of a run whose first load is the only block of the best setting. */
  private static List<String> notes(Cause... causes) {
    List<Observation> all =
        Arrays.stream(causes)
            .map(cause ->
                Observation.of(POINT, 0, 0)
                    .time(Instant.EPOCH, 1)
                    .metric("responseP99Ns", 1)
                    .limit(new Limit(cause, "Evidence.", null))
                    .ok())
            .toList();
    return BottleneckNotes.of(
        List.of(new LoadTestResult(0, 1000, Latency.none(), null, false)), all);
  }

  @Test
  void shouldNameTheLimitOfTheBestSettingOnly() {
    assertEquals(
        List.of("Bottleneck: the log's queue. Evidence."),
        notes(Cause.QUEUE, Cause.SYNC_TIME, Cause.SYNC_TIME, Cause.PAUSED_MACHINE));
  }

  @Test
  void shouldReferToLoadForALongerWarmUp() {
    assertEquals(
        List.of(
            "Bottleneck: the JIT compiler. Evidence. To measure again, run ackmark load with"
                + " --tuned and a longer --warm-up."),
        notes(Cause.COMPILER));
  }

  @Test
  void shouldSayThatTheMachineStallsAlthoughTheBestSettingAvoidsIt() {
    assertEquals(
        List.of(
            "This machine stalls under load: pauses dominated the p99 latency in 2 of 3 load"
                + " tests."),
        notes(Cause.NONE, Cause.PAUSED_MACHINE, Cause.CPU_QUOTA));
  }
}

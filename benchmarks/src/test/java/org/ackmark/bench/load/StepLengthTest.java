package org.ackmark.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.open.Arrival;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.LoadSubjects;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.LogSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepLengthTest {
  private static final long MS = 1_000_000;
  private static final long FAST_SYNC_NS = 130_000;

  /** Returns a curve of records of 1 KiB, in segments of 16 MiB. */
  private static LoadPlan curve(String variant, String setting, String... replication) {
    List<LogSpec> logs =
        LoadSubjects.named(
            List.of(variant),
            Change.parse(List.of(setting)),
            Change.parse(List.of(replication)),
            List.of(),
            Optional.empty());
    Point row = OpenLoops.rows(logs, Arrival.POISSON, 4096, 1024).getFirst();
    return LoadPlan.on(SessionOptions.in(Path.of("data")), row, logs)
        .ratesPerSecond(List.of())
        .slo(Optional.empty())
        .lengthens(true)
        .warmUp(WarmUp.AUTO)
        .build()
        .interleaved(false);
  }

  private static LoadPlan curve(String variant) {
    return curve(variant, "log.segmentBytes=16MiB");
  }

  private static long stepMs(LoadPlan plan, long rate, long capacity, long syncNs) {
    return new StepLength(plan, plan.rows().getFirst(), capacity, syncNs).ns(rate) / MS;
  }

  private static boolean leadsIn(LoadPlan plan, long windowMs) {
    return plan.leadsIn(plan.rows().getFirst(), windowMs * MS);
  }

  @ParameterizedTest
  @CsvSource({
    "50, 22000", // 1,000 records
    "10000, 500", // a second would not fill a segment either
    "20000, 1000",
    "100000, 655", // four segments
    "400000, 500",
  })
  void shouldNotShortenAStepBelowItsP99OrItsSegments(long rate, long ms) {
    assertEquals(ms, stepMs(curve("group"), rate, 700_000, FAST_SYNC_NS));
  }

  @Test
  void shouldGiveABusyQueueMoreRecords() {
    assertEquals(2_200, stepMs(curve("sync"), 500, 100_000, FAST_SYNC_NS));
    assertEquals(4_400, stepMs(curve("sync"), 500, 1_000, FAST_SYNC_NS));
    assertEquals(30_000, stepMs(curve("sync"), 150, 200, 5 * MS));
  }

  @ParameterizedTest
  @CsvSource({"5, 500", "8, 800", "20, 1000"})
  void shouldNotJudgeASlowDiskByAFewSyncs(long syncMs, long ms) {
    assertEquals(ms, stepMs(curve("group"), 200_000, 700_000, syncMs * MS));
  }

  @Test
  void shouldNotShortenTheStepsOfALogWithOtherPeriodicWork() {
    assertEquals(1_000, stepMs(curve("group", "log.preallocation=append"), 400_000, 700_000, 0));
  }

  @Test
  void shouldKeepTheTimeThatTheUserGave() {
    LoadPlan given = curve("sync").withLengthens(false).withWindowNs(200 * MS);
    assertEquals(200, stepMs(given, 20_000, 21_000, 20 * MS));
  }

  @Test
  void shouldNotSkipAWarmUpWhereAColdWindowCanNotBeRepeated() {
    LoadPlan plan = curve("group");
    String segments = "log.segmentBytes=16MiB";
    assertTrue(leadsIn(plan, 500));
    assertTrue(leadsIn(curve("group", segments, "workloads.quorum=3/2/2"), 500));
    assertFalse(leadsIn(plan, 5_000), "a repetition would cost more");
    assertFalse(leadsIn(plan.withSlo(Optional.of(SloParser.parse("max<1s"))), 500));
    assertFalse(leadsIn(plan.withWarmUp(WarmUp.fixed(2_000 * MS)), 500));
    assertFalse(
        leadsIn(
            curve("group", segments, "workloads.quorum=3/2/2", "workloads.placement=processes"),
            500));
  }
}

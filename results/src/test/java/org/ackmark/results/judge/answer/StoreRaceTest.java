package org.ackmark.results.judge.answer;

import static org.ackmark.results.judge.tradeoff.StoreRun.tables;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.ThreadKind;
import org.junit.jupiter.api.Test;

class StoreRaceTest {
  private static ObservationBuilder of(
      String benchmark, String store, Guarantee guarantee, int block) {
    Parameters params =
        benchmark.equals("commit") ? Parameters.none() : Parameters.of(Map.of("keys", 1000L));
    Point point = new Point(benchmark, store, guarantee, 64, ThreadKind.VIRTUAL, 100, params);
    boolean own = store.equals("group") || store.equals("async");
    return Samples.observation(point, block)
        .knobs(
            own ? Parameters.none() : Parameters.of(Map.of(StoreRace.DIFFERENCES, "Has no log.")));
  }

  private static List<Observation> rates(String benchmark, String store, long... rates) {
    Guarantee guarantee = store.equals("async") ? Guarantee.PROCESS_CRASH : Guarantee.POWER_LOSS;
    return IntStream.range(0, rates.length)
        .mapToObj(block ->
            of(benchmark, store, guarantee, block)
                .cost(Cost.counted(rates[block], (double) rates[block], 0.1))
                .ok())
        .toList();
  }

  private static StoreRace race(List<List<Observation>> points) {
    return StoreRace.of(tables(points.stream().flatMap(List::stream).toList()));
  }

  @Test
  void shouldCompareWithTheFastestOtherStoreAndTheBareLogButNotFromAWeakerGuarantee() {
    StoreRace race =
        race(
            List.of(
                rates("store-put", "group", 59_000, 61_000),
                rates("store-put", "async", 900_000, 900_000),
                rates("store-put", "lmdb", 10_000, 10_000),
                rates("store-put", "rocksdb", 20_000, 60_000),
                rates("commit", "group", 100_000, 100_000)));
    assertEquals(
        "With 1,000 keys and 64 writers, the store on group makes 60,000 puts/s: 1.7 times"
            + " (not significant) those of rocksdb, the fastest other store that was measured, and"
            + " 0.60 times the commits of its bare log.",
        race.answer().orElseThrow());
    assertTrue(race.tellsAll());
    assertTrue(String.join(" ", race.differences()).contains("Has no log."));
  }

  @Test
  void shouldCallTheRatioToADisturbedLogInconclusive() {
    Observation disturbed =
        of("commit", "group", Guarantee.POWER_LOSS, 0)
            .cost(Cost.counted(100, 100.0, 0.1))
            .disturbed("the host paused");
    Observation reopened =
        of("store-reopen", "group", Guarantee.POWER_LOSS, 0).metric(StoreRace.REOPEN_NS, 1.0).ok();
    StoreRace race =
        race(List.of(rates("store-put", "group", 50, 50), List.of(disturbed, reopened)));
    assertTrue(race.answer().orElseThrow().contains("0.50 times (not significant) the commits"));
  }

  @Test
  void shouldClaimNothingForAStoreThatPromisesLessThanTheOthers() {
    StoreRace race =
        race(List.of(rates("store-put", "async", 900_000), rates("store-put", "lmdb", 9)));
    assertEquals(Optional.empty(), race.answer());
  }

  @Test
  void shouldNotHideAStoreThatHasFailed() {
    Observation failed =
        of("store-put", "lmdb", Guarantee.POWER_LOSS, 0).failed("the disk is full");
    StoreRace race = race(List.of(rates("store-put", "group", 60_000), List.of(failed)));
    assertFalse(race.tellsAll());
    assertEquals(Optional.empty(), race.answer());
  }

  @Test
  void shouldShowOnlyRunsWithAnotherStoreOrAReopening() {
    assertTrue(race(List.of(rates("store-put", "group", 60_000))).isEmpty());
    Observation reopened =
        of("store-reopen", "group", Guarantee.POWER_LOSS, 0)
            .metric(StoreRace.REOPEN_NS, 2e9)
            .metric(StoreRace.MEMORY_BYTES, (double) (150 << 20))
            .ok();
    assertEquals(
        List.of(List.of("1,000", "group", "n/a", "n/a", "n/a", "n/a", "2.00 s", "150 MiB")),
        StoreRace.of(tables(List.of(reopened))).columns().cells());
  }
}

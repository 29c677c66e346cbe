package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.run.Estimate.CostModel;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.ratis.RatisReads;
import org.ackmark.quorum.ratis.RatisSync;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

class EmbeddedProfileTest {

  static List<String> names() {
    return ProfileReader.embedded();
  }

  @ParameterizedTest
  @MethodSource("names")
  void resolvesToTextsAndNumbersOnly(String name) {
    Profile profile = ProfileReader.read(name);
    assertEquals(name, profile.name());
    assertTrue(!profile.description().isEmpty());
    assertJson(profile.resolvedTree());
  }

  @ParameterizedTest
  @MethodSource("names")
  void namesEachPointOnce(String name) {
    List<Point> points = ProfileReader.read(name).points();
    Map<String, Point> byId =
        points.stream().collect(Collectors.toMap(Point::id, Function.identity()));
    assertEquals(points.size(), byId.size());
    assertTrue(byId.keySet().stream().allMatch(id -> id.matches("[A-Za-z0-9._-]{1,150}")));
  }

  /** The stated time, within a quarter, and the stated bytes, both of one run. */
  @ParameterizedTest
  @CsvSource({
    "smoke, 14, 45, 3",
    "quick, 32, 150, 92",
    "quorum, 72, 255, 210",
    "quorum-peers, 3, 270, 50",
    "quorum-ratis, 16, 2100, 185",
    "quorum-zones, 24, 115, 24",
    "gate, 48, 500, 106",
    "standard, 672, 4500, 1020",
    "full, 1476, 9400, 2150"
  })
  void takesTheTimeAndTheBytesThatItStates(String name, int observations, int seconds, int gb) {
    Estimate estimate = estimate(name);
    assertEquals(observations, estimate.schedule().observations().size());
    assertEquals(seconds, estimate.timeNs() / 1e9, seconds / 4.0, figures(estimate));
    assertTrue(estimate.maxBytes() <= gb * 1e9, figures(estimate));
    assertTrue(estimate.maxBytes() >= gb * 0.5e9, figures(estimate));
  }

  @ParameterizedTest
  @MethodSource("names")
  void onlySmokeShowsNoResults(String name) {
    assertEquals(!name.equals("smoke"), ProfileReader.read(name).showsResults());
  }

  @Test
  void smokeFitsIntoAMinute() {
    assertTrue(estimate("smoke").timeNs() <= 60e9, figures(estimate("smoke")));
  }

  @Test
  void quickLeavesOneOfItsFourMinutesForPowerCuts() {
    assertTrue(estimate("quick").timeNs() <= 180e9, figures(estimate("quick")));
  }

  @Test
  void quorumFitsFiveBlocksIntoFiveMinutes() {
    assertTrue(estimate("quorum").timeNs() <= 300e9, figures(estimate("quorum")));
    assertTrue(ProfileReader.read("quorum").blocks() >= 5);
  }

  @Test
  void quorumFullCoversEveryWriteQuorumAndLevel() {
    List<Quorum> quorums =
        ProfileReader.read("quorum-full").points().stream()
            .map(point -> point.log().replication().orElseThrow().quorum())
            .toList();
    for (int n : List.of(1, 3, 5)) {
      for (int w = 1; w <= n; w++) {
        for (Level level : Level.values()) {
          assertTrue(quorums.contains(new Quorum(n, n - w + 1, w, level)), "n=" + n + " w=" + w);
        }
      }
    }
  }

  @Test
  void quorumOfRatisCoversEverySyncAndClaimsNoVariantForIt() {
    Profile profile = ProfileReader.read("quorum-ratis");
    assertTrue(estimate("quorum-ratis").timeNs() <= 2400e9, figures(estimate("quorum-ratis")));
    List<Point> ratis =
        profile.points().stream().filter(p -> p.log().name().equals(LogSpec.RATIS)).toList();
    assertEquals(3 + 2 * RatisSync.values().length + RatisReads.values().length, ratis.size());
    assertTrue(ratis.stream().allMatch(p -> p.id().matches("ratis_store-(put|get)_virtual-64_.*")));
    assertTrue(ratis.stream().allMatch(p -> p.log().replication().orElseThrow().onEngine()));
    assertEquals(3, profile.onlyVariants(List.of("group")).points().size());
    assertEquals(ratis, profile.onlyVariants(List.of("ratis")).points());
  }

  @Test
  void hedgingIsMeasuredBesideAskingAllWithAndWithoutASlowReplica() {
    List<String> ids =
        ProfileReader.read("quorum-hedging").points().stream().map(Point::id).toList();
    String begin = "group_store-get_virtual-16_1KiB_keys-2000_abd-3-2-2-written";
    for (String hedging : List.of("", "-hedged-2ms", "-hedged-p95")) {
      assertTrue(ids.contains(begin + hedging + "-processes"), ids.toString());
      assertTrue(ids.contains(begin + hedging + "-processes-slow"), ids.toString());
    }
    assertEquals(6, ids.size());
  }

  @Test
  void threeArmsOfTheGateFitIntoHalfAnHour() {
    assertTrue(3 * estimate("gate").timeNs() <= 30 * 60e9, figures(estimate("gate")));
  }

  @Test
  void smokeRunsEachStandardVariantOnceInEveryWayToWait() {
    List<Point> points = ProfileReader.read("smoke").points();
    assertEquals(
        ProfileReader.read("standard").points().stream()
            .map(point -> point.log().options().orElseThrow().variant())
            .distinct()
            .sorted()
            .toList(),
        points.stream()
            .map(point -> point.log().options().orElseThrow().variant())
            .sorted()
            .toList());
    assertEquals(
        List.of(ThreadKind.PLATFORM, ThreadKind.VIRTUAL, ThreadKind.CALLBACKS),
        points.stream().map(Point::threadKind).distinct().sorted().toList());
  }

  @Test
  void quickComparesEightVariantsAtTwoLoads() {
    List<String> ids = ProfileReader.read("quick").points().stream().map(Point::id).toList();
    assertEquals(16, ids.size());
    assertTrue(ids.contains("memory_commit_platform-1_1KiB"), ids.toString());
    assertTrue(ids.contains("mmap-group_commit_callbacks-64_1KiB"), ids.toString());
  }

  @Test
  void fullContainsStandard() {
    List<String> full = ProfileReader.read("full").points().stream().map(Point::id).toList();
    List<String> standard =
        ProfileReader.read("standard").points().stream().map(Point::id).toList();
    assertEquals(56, standard.size());
    assertTrue(full.containsAll(standard));
  }

  @Test
  void fullAndStoresRunEveryBenchmarkThreadKindAndABackgroundWriter() {
    List<Point> points = new ArrayList<>(ProfileReader.read("full").points());
    points.addAll(ProfileReader.read("peers/stores.yaml").points());
    assertEquals(
        List.of(Benchmark.values()),
        points.stream().map(Point::benchmark).distinct().sorted().toList());
    assertEquals(
        List.of(ThreadKind.PLATFORM, ThreadKind.VIRTUAL, ThreadKind.CALLBACKS),
        points.stream().map(Point::threadKind).distinct().sorted().toList());
    assertEquals(
        List.of(0L, 32L << 20),
        points.stream()
            .map(point -> point.value(Parameter.BACKGROUND_WRITER))
            .distinct()
            .sorted()
            .toList());
  }

  @Test
  void gateDeclaresWhatItJudgesEachVariantBy() {
    assertEquals(
        List.of("commitsPerSecond", "commitsPerSecond", "commitsPerSecond", "p50Ns"),
        new JsonMapper()
            .valueToTree(ProfileReader.read("gate").resolvedTree())
            .findValuesAsString("primaryMetric"));
  }

  private static String figures(Estimate estimate) {
    return "timeNs=%s maxBytes=%s".formatted(estimate.timeNs(), estimate.maxBytes());
  }

  static Estimate estimate(String name) {
    Profile profile = ProfileReader.read(name);
    Schedule schedule = Schedule.of(profile, 1);
    return Estimate.of(
        profile, JvmReuse.of(profile, List.of()), schedule, CostModel.TYPICAL, DiskSpeed.TYPICAL);
  }

  private static void assertJson(Object value) {
    switch (value) {
      case Map<?, ?> map -> {
        map.keySet().forEach(key -> assertTrue(key instanceof String, "key " + key));
        map.values().forEach(EmbeddedProfileTest::assertJson);
      }
      case List<?> list -> list.forEach(EmbeddedProfileTest::assertJson);
      case String text -> assertTrue(!text.isEmpty());
      case Number number -> assertTrue(number.longValue() >= 0, "negative " + number);
      default -> throw new AssertionError("not JSON: " + value.getClass());
    }
  }
}

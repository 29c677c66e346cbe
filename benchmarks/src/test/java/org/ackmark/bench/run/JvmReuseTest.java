package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.session.MeasurementMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JvmReuseTest {
  @Test
  void shouldNotKeepNodesThatAFaultKills() {
    String processes = "workloads.placement=processes";
    String three = "workloads.quorum=3/2/2";
    assertTrue(kept(processes, three, "workloads.fault=none,slow"));
    assertFalse(kept(processes, three, "workloads.fault=none,down"));
  }

  @Test
  void shouldNotWarmUpForManyShortBlocksIfAFaultKills() {
    assertEquals("1 of 1000 ms", blocks("back"));
    assertEquals("6 of 600 ms", blocks("slow"));
    assertEquals("3 of 200 ms", blocks("down", "blocks=3", "observation.time=200ms"));
  }

  private static String blocks(String fault, String... given) {
    List<String> overrides = new ArrayList<>(List.of(given));
    overrides.add("workloads.placement=processes");
    overrides.add("workloads.quorum=3/2/2");
    overrides.add("workloads.fault=" + fault);
    Profile profile = ProfileDefaults.read("quorum", Change.parse(overrides), List.of());
    return profile.blocks() + " of " + profile.limits().timeNs() / 1_000_000 + " ms";
  }

  @Test
  void shouldNotKeepNodesWhoseFoldersAreDeleted() {
    assertFalse(kept("log.preallocation=append"));
  }

  @Test
  void shouldWarmUpAgainAfterAFailureHasEndedTheJvm() {
    Profile quorum = ProfileReader.read("quorum");
    JvmReuse reuse = JvmReuse.of(quorum, List.of());
    Point point = quorum.points().getLast();
    assertEquals(quorum.keptWarmUpNs(), reuse.warmUp(point, quorum.limits(), true).ns());
    assertEquals(WarmUp.AUTO, reuse.warmUp(point, quorum.limits(), false));
  }

  @Test
  void shouldNotShareJvmsAmongBlocksThatAnIntervalCountsAsIndependent() {
    assertTrue(JvmReuse.of(ProfileReader.read("quick"), List.of()).acrossBlocks());
    assertFalse(JvmReuse.of(ProfileReader.read("gate"), List.of()).acrossBlocks());
  }

  @Test
  void shouldNotReuseJvmsForComparedBuildsOrAFixedWarmUp() {
    Profile quick = ProfileReader.read("quick");
    Point point = quick.points().getFirst();
    assertTrue(JvmReuse.of(quick, List.of()).includes(point));
    assertFalse(
        JvmReuse.of(quick, new ArmChoice(Optional.empty(), List.of("slow:syncDelay=40us")).arms())
            .includes(point));
    assertFalse(
        JvmReuse.of(ProfileReader.read("quick", List.of("observation.warmUp=3s")), List.of())
            .includes(point));
  }

  private static boolean kept(String... overrides) {
    Profile profile = ProfileReader.read("quorum", List.of(overrides));
    return JvmReuse.of(profile, List.of()).includes(profile.points().getFirst());
  }

  @ParameterizedTest
  @CsvSource({
    "quick, JVM_PER_LOG",
    "gate, JVM_PER_LOG",
    "quorum, KEPT_REPLICAS",
    "tradeoffs, SHARED_JVM"
  })
  void shouldNotShareAMethodVersionWithRunsWhoseHeapCouldGrow(
      String profile, MeasurementMethod method) {
    assertEquals(method, JvmReuse.of(ProfileReader.read(profile), List.of()).method());
    assertTrue(method.version() > 14);
  }

  @ParameterizedTest
  @CsvSource({"0s, 24", "1ms, 32", "auto, 32"})
  void shouldStartABaselineAgainOnlyIfItHasAGroupDelay(String delay, int version) {
    var points = ProfileReader.read("gate", List.of("group.maxDelay=" + delay)).points();
    assertEquals(
        version,
        MeasurementMethod.JVM_PER_LOG.version(points.stream().map(it -> it.log()).toList()));
  }

  @Test
  void shouldNotFillAHugeStoreForEachWindowUnlessTheUserAsksForIt() {
    assertEquals(1000, keys("workloads.recordBytes=64KiB"));
    assertEquals(64, keys("workloads.recordBytes=1MiB"));
    assertEquals(1000, keys("workloads.recordBytes=1MiB", "workloads.keys=1000"));
  }

  private static long keys(String... given) {
    return ProfileDefaults.read("tradeoffs", Change.parse(List.of(given)), List.of())
        .points()
        .getLast()
        .value(Parameter.KEYS);
  }
}

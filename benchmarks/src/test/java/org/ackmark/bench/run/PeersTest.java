package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.command.ThirdPartyLogOptions;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.session.SessionOptions;
import org.junit.jupiter.api.Test;

class PeersTest {
  @Test
  void shouldCompareEachKindOfLogUnderEachLoad() {
    List<String> loads = new ArrayList<>(List.of("platform-64"));
    for (int writers : List.of(1, 8, 64, 256)) {
      loads.addAll(List.of("event-loop-" + writers, "virtual-" + writers));
    }
    Set<String> expected =
        Stream.of("group", "group-prepared", "group-growing")
            .flatMap(log -> loads.stream().map(load -> log + "_commit_" + load + "_1KiB"))
            .collect(Collectors.toSet());
    assertEquals(
        expected,
        ProfileReader.read("peers/peers.yaml").points().stream()
            .map(Point::id)
            .collect(Collectors.toSet()));
  }

  @Test
  void shouldMeasureALoadOnceThatAnOptionGivesToBothWorkloads() {
    List<String> options = List.of("workloads.threadKind=virtual", "workloads.writers=64");

    assertEquals(3, ProfileReader.read("peers/peers.yaml", options).points().size());
  }

  @Test
  void shouldNotRefuseOurOwnVariantsAlone() {
    RunPlan plan =
        RunPlan.of(
            SessionOptions.in(Path.of("data")),
            "peers/peers.yaml",
            List.of("group"),
            List.of(),
            List.of(),
            new ArmChoice(Optional.empty(), List.of()),
            OptionalLong.empty());

    assertEquals(
        List.of(
            "the open-loop test is skipped: its target rate depends on a third-party log's"
                + " throughput, and this run measures no third-party log"),
        new PlanNotes(plan).all());
  }

  @Test
  void shouldNeedThemForNoOtherProfile() {
    for (String profile : new String[] {null, "quick", "./peers.yaml"}) {
      assertEquals(Optional.empty(), new ThirdPartyLogOptions().addPeersIfNamed(profile));
    }
  }
}

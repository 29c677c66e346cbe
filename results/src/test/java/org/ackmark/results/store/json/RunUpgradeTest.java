package org.ackmark.results.store.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.StoredVerdict;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.RunRequest;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.ObjectNode;

class RunUpgradeTest {
  private static final Path RELEASED = Path.of("../benchmarks/src/test/resources/released");

  @TempDir private Path folder;

  static List<Path> runs() throws IOException {
    try (Stream<Path> released = Files.walk(RELEASED);
        Stream<Path> recorded = Files.walk(Path.of("recorded"))) {
      return Stream.concat(released, recorded)
          .filter(it -> it.endsWith("run.json"))
          .map(Path::getParent)
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldNotLoseAStoredNumberNorChangeAnUpgradedFile(Path run) throws IOException {
    for (Path file : RunDirectory.entries(run, it -> RunUpgrade.of(it) != null)) {
      boolean lines = file.toString().endsWith(".jsonl");
      for (String text : lines ? Files.readAllLines(file) : List.of(Files.readString(file))) {
        JsonNode stored = Mapping.JSON.readTree(text);
        JsonNode once = upgraded(file, stored);
        assertEquals(List.of(), lostNumbers(stored, once), file::toString);
        assertEquals(once, upgraded(file, once), file::toString);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldNotLeaveARunInAnOlderForm(Path path) {
    RunDirectory run = RunDirectory.open(path);
    assertEquals(run.run().profileName().equals("smoke"), !run.run().claimsFigures());
    CrashResult.read(run).stream()
        .flatMap(it -> it.rows().stream())
        .forEach(row -> assertEquals(row.hasVerdict(), row.gap() == null));
    if (run.exists(RunDirectory.OBSERVATIONS)) {
      for (Observation each : run.completeObservations()) {
        assertEquals(each.status() == Status.DISTURBED, each.disturbedBy() != null);
        if (each.point().variant().equals("async") && each.status() == Status.OK) {
          assertEquals(Optional.of("INTERVAL"), each.knobs().value("policy"));
        }
      }
    }
    if (run.exists(RunDirectory.DOCTOR)) {
      for (Finding each : run.findings()) {
        assertEquals(
            each.title().endsWith("syncs reach the device"),
            each.fact() == Finding.Fact.SYNCS_REACH_DEVICE);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.1", "1.8"})
  void shouldNotForgetWhatTheUserOfAnOlderRunTyped(String version) throws IOException {
    RunDirectory run =
        edited(
            "run",
            "run.json",
            tree -> {
              ((ObjectNode) tree)
                  .put("schemaVersion", version)
                  .putArray("command")
                  .add("run")
                  .add("--writers=1,8")
                  .add("--variant")
                  .add("group");
            });
    assertEquals(List.of("variants", "workloads.writers"), RunRequest.of(run.run()).keys());
    assertEquals(List.of("workloads.writers"), RunRequest.of(run.run()).listed());
  }

  @Test
  void shouldNotTakeAColdMeasurementForADisturbedMachine() throws IOException {
    edited("run", "run.json", _ -> {});
    String line = Files.readAllLines(RELEASED.resolve("run/observations.jsonl")).getFirst();
    ObjectNode cold = (ObjectNode) Mapping.JSON.readTree(line);
    cold.put("status", "disturbed").put("reason", "the JIT compiler was busy");
    Files.writeString(
        folder.resolve("observations.jsonl"), cold + "\n" + cold.put("reason", "steal") + "\n");
    assertEquals(
        List.of(true, false),
        RunDirectory.open(folder).completeObservations().stream().map(Observation::cold).toList());
  }

  @Test
  void shouldNotLoseTheRemedyAtTheEndOfAReason() throws IOException {
    RunDirectory run =
        edited(
            "losses/logs",
            "crash.json",
            tree -> {
              ObjectNode row = (ObjectNode) tree.at("/0/rows/0");
              row.put("verdict", "NOT_JUDGED").put("reason", "no root; no loop device; use sudo");
            });
    assertEquals(
        new Gap("no root; no loop device", "use sudo"),
        CrashResult.read(run).getFirst().rows().getFirst().gap());
  }

  @Test
  void shouldNotSayPassedForTheCountsOfAReleasedGate() {
    String counts = "the kernel counted enough syncs for the commits of journal";
    ObjectNode comparison = Mapping.JSON.createObjectNode();
    comparison
        .putObject("guarantee")
        .put("verdict", "PASSED")
        .put("sentence", counts + "; no power loss was tested");
    JsonNode verdict = upgraded(Path.of("compare.json"), comparison).path("guarantee");
    StoredVerdict old = Mapping.JSON.treeToValue(verdict, StoredVerdict.class);
    assertTrue(old.partial());
    assertEquals("syncs counted, power loss not tested: " + counts, old.about("guarantee"));
  }

  @Test
  void shouldNotForgetWhichReplicasOfAnOlderStoreFailed() {
    assertEquals(
        List.of("KILLED [0, 1, 2] 12", "BACK [0, 1, 2] 18", "AWAY_OR_BACK [0] 24"),
        ReplicaLosses.read(RunDirectory.open(Path.of("recorded/hosts"))).stores().stream()
            .map(it -> it.fate() + " " + it.failing() + " " + it.cuts())
            .toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldNotHideTheBrokenPromiseOfAnOlderLog(int losing) throws IOException {
    RunDirectory run =
        edited(
            "runs/replicated",
            ReplicaLosses.FILE,
            tree -> ((ObjectNode) tree.at("/rows/0")).put("cutsLosing", losing));
    assertEquals(losing > 0, ReplicaLosses.read(run).anyBroken());
  }

  @Test
  void shouldNotTakeAnOlderProbeForTheLimitOfALink() {
    JsonNode routes =
        upgraded(
            Path.of("routes.json"), Mapping.JSON.readTree("{\"routes\":[{},{\"atLeast\":false}]}"));
    assertTrue(routes.at("/routes/0/atLeast").booleanValue());
    assertFalse(routes.at("/routes/1/atLeast").booleanValue());
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"severty\": \"OK\"", "\"severity\": \"FINE\"", "\"severity\": []"})
  void shouldNotReportADamagedFieldAtItsLineInTheUpgradedFile(String damage) throws IOException {
    edited("run", "run.json", _ -> {});
    Path file =
        Files.writeString(
            folder.resolve("doctor.json"),
            """
            [{"id": "D14", "severity": "OK", "title": "syncs reach the device", "evidence": "all"},
             {"id": "D02",
              %s,
              "title": "a disk", "evidence": "ext4"}]
            """
                .formatted(damage));
    String message =
        assertThrows(ResultsException.class, RunDirectory.open(folder)::findings).getMessage();
    assertTrue(message.startsWith(file + ":3: "), message);
  }

  /** Returns a copy of a released run with only {@code run.json} and one edited file. */
  private RunDirectory edited(String run, String name, Consumer<JsonNode> edit) throws IOException {
    Files.copy(RELEASED.resolve(run).resolve("run.json"), folder.resolve("run.json"));
    JsonNode tree = JsonReader.tree(RELEASED.resolve(run).resolve(name));
    edit.accept(tree);
    Files.writeString(folder.resolve(name), tree.toString());
    return RunDirectory.open(folder);
  }

  private static JsonNode upgraded(Path file, JsonNode stored) {
    JsonNode copy = stored.deepCopy();
    RunUpgrade.of(file).accept(copy);
    return copy;
  }

  /** Finds a stored field where an upgrade has put it. */
  private static JsonNode field(JsonNode upgraded, String name) {
    return switch (upgraded.has(name) ? "" : name) {
      case "crashes" -> upgraded.path("cuts");
      case "crashesLosing" -> upgraded.path("cutsLosing");
      case "machines" -> IntNode.valueOf(upgraded.path("failing").size());
      default -> upgraded.path(name);
    };
  }

  private static List<JsonNode> lostNumbers(JsonNode stored, JsonNode upgraded) {
    List<JsonNode> lost = new ArrayList<>();
    if (stored.isNumber() && !stored.equals(upgraded)) {
      lost.add(stored);
    }
    stored.forEachEntry((name, value) -> lost.addAll(lostNumbers(value, field(upgraded, name))));
    for (int i = 0; stored.isArray() && i < stored.size(); i++) {
      lost.addAll(lostNumbers(stored.get(i), upgraded.path(i)));
    }
    return lost;
  }
}

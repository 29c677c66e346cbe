package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ackmark.bench.cli.ShortRun.Feature;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.bench.run.DiskFolder;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Makes the real runs of {@link ShortRun#allPairs}. {@code -Dpairs.only=load} selects some. */
class FeaturePairsIT {
  private static final long TIMEOUT_MINUTES = 8;

  /** The runs mostly wait, so several share the machine. */
  @AutoClose private final ExecutorService runners = Executors.newFixedThreadPool(3);

  @TestFactory
  List<DynamicTest> shouldMeasureWhatWasAskedForAndPass() {
    return ShortRun.allPairs().stream()
        .filter(run -> run.toString().matches(System.getProperty("pairs.only", "") + ".*"))
        .sorted(Comparator.comparingInt(ShortRun::cost).reversed())
        .map(run -> DynamicTest.dynamicTest(run.toString(), runners.submit(() -> check(run))::get))
        .toList();
  }

  private static Void check(ShortRun run) throws Exception {
    try (DiskFolder folder = new DiskFolder()) {

      Invocation ended = execute(run.prepare(folder), folder.path());

      try {
        // Nothing can crash the user's store, so tune must not recommend it.
        boolean untested = run.command().equals("tune") && hasOwnStore(run);
        assertEquals((untested ? ExitCode.INCONCLUSIVE : ExitCode.OK).code(), ended.code());
        assertFalse(ended.err().contains("Exception") || ended.err().contains("no effect"));
        JsonNode json = new JsonMapper().readTree(ended.out());
        assertEquals("complete", json.path("status").asString());
        RunDirectory stored = RunDirectory.open(folder.path().resolve("out"));
        assertStored(run, stored);
        assertNothingLeft(folder.path().resolve("data"));
        switch (run.command()) {
          case "load" -> assertLoaded(run, json, stored);
          case "tune" -> assertTuned(run, json, stored);
          default -> assertAdvised(run, json);
        }
        return null;
      } catch (AssertionError e) {
        throw new AssertionError(run + ": " + e.getMessage() + "\n" + ended.err() + ended.out(), e);
      }
    }
  }

  /** Without the optimising compiler, a warm-up ends much sooner. */
  private static Invocation execute(List<String> words, Path folder) throws Exception {
    List<String> flags = new ArrayList<>(JavaCommand.inherited());
    flags.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Dackmark.longestDiskWaitMs=100",
            "-Dackmark.longestTuneWindowSeconds=1"));
    Path out = folder.resolve("stdout");
    Path err = folder.resolve("stderr");
    Process program =
        new ProcessBuilder(JavaCommand.of(flags, Ackmark.class.getName(), words))
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    if (!program.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
      program.destroyForcibly();
    }
    return new Invocation(program.waitFor(), Files.readString(out), Files.readString(err));
  }

  private static void assertStored(ShortRun run, RunDirectory stored) throws IOException {
    List<Observation> all = stored.observations().all();
    assertFalse(all.isEmpty() || stored.probe().isEmpty() || stored.findings().isEmpty());
    for (Observation each : all) {
      Point point = each.point();
      assertTrue(point.variant().startsWith(run.variant()), point::toString);
      assertEquals(run.has(Feature.REPLICATED), Replication.of(point).isPresent());
      assertEquals(run.has(Feature.STORE), point.toString().contains("store"), point::toString);
      assertNotEquals(Status.FAILED, each.status());
      assertTrue(each.cost().commits() > 0);
      assertTrue(stored.exists("histograms/" + each.histogram() + ".hlog"));
    }
    assertEquals(
        run.has(Feature.BACKGROUND),
        all.stream()
            .map(each -> each.breakdown().background())
            .anyMatch(io -> io != null && io.writtenBytes() > 0));
    assertFalse(stored.exists("parts"));
    assertTrue(Files.readString(stored.file("report.html")).contains("</html>"));
  }

  private static void assertNothingLeft(Path data) throws IOException {
    try (Stream<Path> files = Files.list(data)) {
      assertTrue(files.allMatch(file -> file.getFileName().toString().startsWith(".")));
    }
  }

  private static void assertLoaded(ShortRun run, JsonNode json, RunDirectory stored)
      throws IOException {
    assertEquals("met", json.at("/variants/0/outcome").asString());
    assertEquals("load", stored.run().profileName());
    assertEquals(30, stored.run().profile().get("disturbedAbovePercent").intValue());
    if (run.has(Feature.BACKGROUND)) {
      assertEquals("one-disk", json.at("/background/0/conclusion").stringValue());
      assertEquals(9, json.get("observations").size());
      JsonNode beside = json.at("/observations/1");
      assertEquals("beside", beside.at("/params/backgroundPlace").stringValue());
      assertEquals(
          beside.at("/background/bursts").size() << 20,
          beside.at("/background/writtenBytes").intValue());
      assertTrue(beside.at("/sizes/0/commits").asInt() > beside.at("/sizes/1/commits").asInt());
      assertTrue(Files.readString(stored.file("report.html")).contains("class=\"burst\""));
    }
  }

  private static boolean hasOwnStore(ShortRun run) {
    return run.has(Feature.OWN_LOG) && run.has(Feature.STORE);
  }

  private static void assertTuned(ShortRun run, JsonNode json, RunDirectory stored)
      throws IOException {
    TuneResult result = TuneResult.read(stored).orElseThrow();
    assertEquals(!hasOwnStore(run), json.has("tunedFile"));
    if (hasOwnStore(run)) {
      assertTrue(result.settle().matches("The load tests passed, but .* too few crash tests.*"));
    } else {
      assertEquals(
          run.has(Feature.STORE), Files.readString(stored.file("tuned.yaml")).contains("store"));
      assertEquals(run.has(Feature.STORE), !ReplicaLosses.read(stored).stores().isEmpty());
      assertEquals(run.has(Feature.STORE), CrashResult.read(stored).isEmpty());
    }
  }

  /** A disturbed run gives no advice, and one beside background I/O compares instead. */
  private static void assertAdvised(ShortRun run, JsonNode json) {
    List<String> checks = json.path("tradeoffs").findValuesAsString("check");
    assertEquals(
        run.has(Feature.OWN_LOG) ? Set.of("confirmed", "untested") : Set.of("confirmed"),
        Set.copyOf(checks));
    assertEquals(run.has(Feature.BACKGROUND), json.has("background"));
    if (!run.has(Feature.BACKGROUND) && json.at("/observations/0/status").asString().equals("ok")) {
      assertEquals(
          run.has(Feature.OWN_LOG) ? "NOT_JUDGED" : "PASSED",
          json.at("/answers/all/0/verdict/verdict").asString());
    }
  }
}

package org.ackmark.bench.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.ObservationLog;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class CompareCommandTest {
  private static final Point GROUP =
      new Point(
          "commit",
          "group",
          Guarantee.POWER_LOSS,
          64,
          ThreadKind.CALLBACKS,
          1024,
          Parameters.none());
  private final Instant now = Instant.now();

  @TempDir private Path folder;

  @Test
  void shouldFailABuildThatIsAFifthSlower() throws Exception {
    Path run = paired("slower", 0.8);
    Invocation gate = Invocation.of("gate", run.toString(), "--margin", "5%");
    assertEquals(ExitCode.NOT_MET.code(), gate.code(), gate::err);
    assertTrue(gate.out().contains("Failed: a regression in group 64 callbacks"), gate::out);
    assertTrue(Files.readString(run.resolve("compare.json")).contains("\"REGRESSED\""));
    assertEquals(0, Invocation.of("gate", run.toString(), "--advisory").code());
    assertEquals(
        ExitCode.NOT_MET.code(), Invocation.of("compare", run.toString(), "--margin", "5%").code());
  }

  @Test
  void shouldLetNoNameInARunBeginALine() throws Exception {
    Path run = paired("odd", 0.8);
    Path file = run.resolve("run.json");
    ObjectNode tree = (ObjectNode) new JsonMapper().readTree(file.toFile());
    tree.put("profileName", "a\n::error::b\r::error::c" + " ::error::d".repeat(12));
    Files.writeString(file, tree.toString());
    String none = Files.createDirectory(folder.resolve("none")).toString();
    for (Invocation call :
        List.of(
            Invocation.of("gate", run.toString()),
            Invocation.of("gate", run.toString(), "--baseline", none),
            Invocation.of("compare", run.toString()),
            Invocation.of("machines", run.toString()))) {
      String all = call.out() + call.err();
      assertTrue(all.contains("a ::error::b ::error::c"), all);
      assertTrue(all.lines().noneMatch(line -> line.strip().startsWith("::")), all);
    }
  }

  @Test
  void shouldPassABuildThatIsTheSame() throws Exception {
    Invocation gate = Invocation.of("gate", paired("same", 1).toString(), "--margin", "5%");
    assertEquals(ExitCode.OK.code(), gate.code(), gate::out);
    assertTrue(gate.out().contains("SAME"), gate::out);
  }

  @Test
  void shouldReportThePrintedResultToABuildServer() throws Exception {
    Path xml = folder.resolve("gate.xml");
    String slower = paired("slower", 0.8).toString();
    Invocation.of("gate", slower, "--margin", "5%", "--junit", xml.toString());
    assertTrue(Files.readString(xml).contains("<failure type=\"regressed\""));
    String same = paired("same", 1).toString();
    Invocation.of("gate", same, "--margin", "5%", "--junit", xml.toString());
    assertTrue(Files.readString(xml).contains("failures=\"0\" errors=\"0\" skipped=\"0\""));
  }

  /** The previous build's report must not be taken for this one's. */
  @Test
  void shouldReportAMissingBaselineToABuildServer() throws Exception {
    Path xml = Files.writeString(folder.resolve("gate.xml"), "<testsuite/>");
    Invocation gate =
        Invocation.of(
            "gate",
            "--baseline",
            folder.resolve("none").toString(),
            single("now", Duration.ZERO, 1e5).toString(),
            "--junit",
            xml.toString());
    assertEquals(ExitCode.INCONCLUSIVE.code(), gate.code());
    assertTrue(Files.readString(xml).contains("<error type=\"inconclusive\""));
  }

  @Test
  void shouldFailWhereTheReportCannotBeWritten() throws Exception {
    String xml = folder.resolve("missing/gate.xml").toString();
    Invocation gate = Invocation.of("gate", paired("same", 1).toString(), "--junit", xml);
    assertEquals(ExitCode.USAGE.code(), gate.code(), gate::err);
    assertTrue(gate.err().contains("gate.xml: cannot be written"), gate::err);
  }

  @Test
  void shouldNeverBeGreenWithoutAValidBaseline() throws Exception {
    Path run = single("now", Duration.ZERO, 1e5);
    Path baselines = folder.resolve("baselines");
    Invocation none = Invocation.of("gate", "--baseline", baselines.toString(), run.toString());
    assertEquals(ExitCode.INCONCLUSIVE.code(), none.code());
    assertTrue(none.err().contains("no baseline 'main'"), none::err);

    promote(single("first", Duration.ofDays(3), 1e5), baselines);
    Invocation forming = Invocation.of("gate", "--baseline", baselines.toString(), run.toString());
    assertEquals(ExitCode.INCONCLUSIVE.code(), forming.code());
    assertTrue(forming.err().contains("forming"), forming::err);

    promote(single("second", Duration.ofDays(2), 1.01e5), baselines);
    promote(single("third", Duration.ofDays(1), 0.99e5), baselines);
    Invocation valid = Invocation.of("gate", "--baseline", baselines.toString(), run.toString());
    assertEquals(ExitCode.OK.code(), valid.code(), valid::out);
    Path slow = single("slow", Duration.ZERO, 0.5e5);
    Invocation regressed =
        Invocation.of("gate", "--baseline", baselines.toString(), slow.toString());
    assertEquals(ExitCode.NOT_MET.code(), regressed.code(), regressed::out);
    Invocation list = Invocation.of("baseline", "list", baselines.toString());
    assertTrue(list.out().contains("main is valid: 3 runs on 3 days"), list::out);
  }

  @Test
  void shouldShowTwoRunsWithoutAVerdict() throws Exception {
    Path before = single("before", Duration.ofDays(1), 1e5);
    Path after = single("after", Duration.ZERO, 0.5e5);
    Invocation compare = Invocation.of("compare", before.toString(), after.toString());
    assertEquals(ExitCode.INCONCLUSIVE.code(), compare.code());
    assertTrue(compare.out().contains("Inconclusive:"), compare::out);
    assertTrue(compare.out().contains("-50"), compare::out);
    Invocation across =
        Invocation.of("compare", "--across", "environment", before.toString(), after.toString());
    assertEquals(ExitCode.OK.code(), across.code(), across::err);
    assertFalse(across.out().contains("REGRESSED"), across::out);
  }

  @Test
  void shouldSayWhatIsWrongInOneSentence() throws Exception {
    Path run = paired("run", 1);
    Path empty = Files.createDirectory(folder.resolve("empty"));
    assertFault("no run", "compare", empty.toString(), run.toString());
    assertFault("no such directory", "compare", folder.resolve("x").toString(), run.toString());
    assertFault("no build 'candidat'", "compare", run.toString(), "--arm", "candidat");
    assertFault("not a percentage", "compare", run.toString(), "--margin", "five");
    assertFault("measured only one build", "compare", single("s", Duration.ZERO, 1e5).toString());
    assertFault("environment", "compare", "--across", "disk", run.toString(), run.toString());
    Path torn = paired("torn", 1);
    Path file = torn.resolve("observations.jsonl");
    Files.writeString(file, Files.readString(file).replaceFirst("\"commits\"", "\"comm"));
    assertFault("observations.jsonl:1", "gate", torn.toString());
    Path other = paired("other", 1);
    Path json = other.resolve("run.json");
    Files.writeString(json, Files.readString(json).replaceFirst("\"1\\.\\d+\"", "\"2.0\""));
    assertFault("schemaVersion 2.0", "gate", other.toString());
  }

  @Test
  void shouldFailWhereABenchmarkOfTheBaselineFailed() throws Exception {
    Path baselines = folder.resolve("baselines");
    for (int day = 1; day <= 3; day++) {
      promote(session("day-" + day, Duration.ofDays(day), true), baselines);
    }
    String whole = session("whole", Duration.ZERO, true).toString();
    String base = baselines.toString();
    assertEquals(ExitCode.OK.code(), Invocation.of("gate", "--baseline", base, whole).code());

    Path xml = folder.resolve("gate.xml");
    Invocation gate =
        Invocation.of(
            "gate",
            "--baseline",
            base,
            session("holed", Duration.ZERO, false).toString(),
            "--junit",
            xml.toString());
    assertEquals(ExitCode.FAILED.code(), gate.code(), gate::out);
    assertTrue(gate.out().contains("Failed: sync 1, the candidate failed in 6 of 6"), gate::out);
    assertTrue(Files.readString(xml).contains("<error type=\"failed\""));
  }

  /** Nothing can be compared without a baseline, but a failed benchmark is still reported. */
  @Test
  void shouldFailWhereABenchmarkFailedAndThereIsNoBaseline() throws Exception {
    String run = session("holed", Duration.ZERO, false).toString();
    Invocation gate = Invocation.of("gate", "--baseline", folder.resolve("none").toString(), run);
    assertEquals(ExitCode.FAILED.code(), gate.code());
    assertTrue(
        gate.err().contains("6 of 12 observations failed, starting with sync (why)"), gate::err);
  }

  @Test
  void shouldNotLeaveTheReportOfTheLastBuildForARunThatCannotBeRead() throws Exception {
    Path xml = Files.writeString(folder.resolve("gate.xml"), "<testsuite/>");
    String none = folder.resolve("none").toString();
    assertFault("no such directory", "gate", none, "--junit", xml.toString());
    assertTrue(Files.readString(xml).contains("<error type=\"failed\""));
  }

  @Test
  void shouldGiveTheVerdictOfARunInWhichNothingCanBeWritten() throws Exception {
    Path run = paired("slower", 0.8);
    Files.createDirectory(run.resolve("compare.json"));
    for (String command : List.of("gate", "compare")) {
      Invocation invocation = Invocation.of(command, run.toString());
      assertEquals(ExitCode.NOT_MET.code(), invocation.code(), invocation::err);
      assertTrue(invocation.out().contains("Failed: a regression in group"), invocation::out);
      assertTrue(
          invocation.err().startsWith("Note: the comparison was not saved"), invocation::err);
    }
    Invocation asked =
        Invocation.of("gate", run.toString(), "--out", run.resolve("compare.json").toString());
    assertEquals(ExitCode.USAGE.code(), asked.code(), asked::err);
    assertTrue(asked.out().contains("Failed: a regression in group"), asked::out);
  }

  @Test
  void shouldSayWhatToDoInstead() throws Exception {
    String run = paired("run", 1).toString();
    String single = single("single", Duration.ZERO, 1e5).toString();
    assertFault("takes one run, or a base and a candidate, not 3", "compare", run, single, run);
    assertFault(
        "margin '0.05' needs a percent sign: 0.05% or 5%?", "gate", run, "--margin", "0.05");
    assertEquals(ExitCode.OK.code(), Invocation.of("gate", run, "--margin", "5").code());
    assertFault("compare it with stored runs using gate --baseline", "gate", single);
    assertFault("specify the results directory of a run", "compare", run + "/run.json", single);
  }

  private static void assertFault(String said, String... words) {
    Invocation invocation = Invocation.of(words);
    assertEquals(ExitCode.USAGE.code(), invocation.code(), invocation::err);
    assertTrue(invocation.err().contains(said), invocation::err);
    assertEquals(1, invocation.err().strip().lines().count(), invocation::err);
  }

  private static void promote(Path run, Path baselines) {
    Invocation promote =
        Invocation.of("baseline", "promote", run.toString(), "--to", baselines.toString());
    assertEquals(ExitCode.OK.code(), promote.code(), promote::err);
  }

  private Path paired(String name, double factor) throws IOException {
    Arm other = new Arm("candidate", Arm.Role.CANDIDATE, "bbbb", null);
    double noise = 0.02;
    Random random = new Random(7);
    RunDirectory directory =
        begun(name, now, List.of(new Arm("base", Arm.Role.BASE, "aaaa", null), other));
    try (ObservationLog log = directory.observationLog()) {
      for (int block = 0; block < 12; block++) {
        log.append(observed("base", block, 1e5 * Math.exp(noise * random.nextGaussian())));
        log.append(
            observed(other.name(), block, factor * 1e5 * Math.exp(noise * random.nextGaussian())));
      }
    }
    return directory.path();
  }

  private Path single(String name, Duration ago, double rate) throws IOException {
    RunDirectory directory = begun(name, now.minus(ago), List.of());
    try (ObservationLog log = directory.observationLog()) {
      for (int block = 0; block < 6; block++) {
        log.append(observed(null, block, rate * (1 + 0.001 * block)));
      }
    }
    return directory.path();
  }

  /** Records a run of two benchmarks, the second of which may fail. */
  private Path session(String name, Duration ago, boolean valid) throws IOException {
    Point sync =
        new Point(
            "commit",
            "sync",
            Guarantee.POWER_LOSS,
            1,
            ThreadKind.PLATFORM,
            1024,
            Parameters.none());
    RunDirectory directory = begun(name, now.minus(ago), List.of());
    try (ObservationLog log = directory.observationLog()) {
      for (int block = 0; block < 6; block++) {
        log.append(observed(null, block, 1e5 + ago.toDays()));
        ObservationBuilder second = Observation.of(sync, block, 1).time(now, 1_000_000_000L);
        Cost cost =
            new Cost(5000L, 5000.0 + ago.toDays(), 1.0, 1.0, 1100.0, null, null, null, null, null);
        log.append(valid ? second.cost(cost).ok() : second.failed("why"));
      }
    }
    return directory.path();
  }

  private RunDirectory begun(String name, Instant startedAt, List<Arm> arms) {
    RunDirectory directory = RunDirectory.createAt(folder.resolve(name), Redactor.none());
    ObjectNode profile = JsonNodeFactory.instance.objectNode();
    profile
        .putArray("variants")
        .addObject()
        .put("label", "group")
        .put("primaryMetric", "commitsPerSecond");
    Run run =
        Run.started(name, 1, "test", "gate", profile, 1, List.of("run"), null, startedAt)
            .withArms(arms)
            .ended(RunStatus.COMPLETE, null, startedAt.plusSeconds(60));
    directory.write(run);
    directory.write(EnvironmentReader.read(KernelFiles.live(), List.of(folder), startedAt));
    return directory;
  }

  private Observation observed(String arm, int block, double rate) {
    Cost cost = new Cost(Math.round(rate), rate, 1.0, 0.02, 1100.0, null, null, null, null, null);
    return Observation.of(GROUP, block, 0).arm(arm).time(now, 1_000_000_000L).cost(cost).ok();
  }
}

package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.ackmark.bench.cli.Ackmark;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.cli.Program;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.measure.WarmWorkers;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.bench.process.OwnLogSource;
import org.ackmark.bench.process.TestRepository;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Run;
import org.ackmark.results.store.StoredRun;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user compares two commits of a log in its own repository. */
class TwoBuildsIT {
  private static final String BUILD = "--build=rm -rf lib && cp -r classes lib";

  @TempDir private static Path folder;
  private static TestRepository team;
  private static String base;
  private static String candidate;

  /** The commits hold class files, so that a build only copies them. */
  @BeforeAll
  static void commit() throws IOException {
    team = TestRepository.in(folder.resolve("team"));
    Path classes = Files.createDirectory(team.top().resolve("classes"));
    logging("base").compile(classes);
    base = team.commit();
    logging("candidate").with("Guarantee.POWER_LOSS", "Guarantee.NOTHING").compile(classes);
    candidate = team.commit();
  }

  /** Returns a log that notes where it was opened. */
  private static OwnLogSource logging(String build) throws IOException {
    OwnLogSource template = OwnLogSource.template();
    String text =
        template
            .text()
            .replaceFirst(
                "ForeignLog open\\(Path (\\w+)\\)[^{]*\\{",
                "$0 java.nio.file.Files.writeString(Path.of(\"%s\", \"opened-\" + ProcessHandle.current().pid()), \"%s\");"
                    .formatted(folder, build));
    return new OwnLogSource(template.type(), text);
  }

  private static Invocation run(String options, String... more) throws Exception {
    return ackmark("run smoke --allow-busy " + options, more);
  }

  private static Invocation ackmark(String line, String... more) throws Exception {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.addAll(List.of(more));
    words.addAll(List.of("--dir", folder.resolve("data").toString()));
    List<String> flags = new ArrayList<>(JavaCommand.access());
    flags.addAll(Program.quickFlags());
    Path said = folder.resolve("said");
    Process process =
        new ProcessBuilder(JavaCommand.of(flags, Ackmark.class.getName(), words))
            .directory(team.top().toFile())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();
    try {
      assertTrue(process.waitFor(5, TimeUnit.MINUTES), Files.readString(said));
      return new Invocation(process.exitValue(), Files.readString(said), "");
    } finally {
      process.destroy();
    }
  }

  @Test
  void shouldMeasureAndDescribeEachArmsOwnBuild() throws Exception {
    Path out = folder.resolve("out");
    Invocation invocation =
        run(
            "--log-path lib --against HEAD^ -p workloads.writers=1 -p"
                + " workloads.threadKind=platform",
            BUILD,
            "--out=" + out);
    assertEquals(6, invocation.code(), invocation.out()); // the candidate guarantees less
    StoredRun stored = StoredRun.read(out);
    assertEquals(new Run.Git(candidate, false), stored.run().measuredGit());
    assertEquals(
        List.of(base, candidate, base), stored.run().arms().stream().map(Arm::build).toList());
    Map<String, Observation> byArm = // fails if a built-in variant was measured too
        stored.observations().stream().collect(Collectors.toMap(Observation::arm, each -> each));
    assertEquals(Guarantee.POWER_LOSS, byArm.get("base").point().guarantee());
    assertEquals(Guarantee.NOTHING, byArm.get("candidate").point().guarantee());
    assertEquals(code(byArm.get("base")), code(byArm.get("base-again")));
    assertNotEquals(code(byArm.get("base")), code(byArm.get("candidate")));
    assertEquals(List.of("base", "base", "base", "candidate"), opened());
  }

  @Test
  void shouldKeepEachArmsJvmAndBuildForSomeBlocksIfTheMarginIsNarrow() throws Exception {
    assumeTrue(WarmWorkers.fitting(Heap.usual()) >= 3, "the memory does not hold three kept JVMs");
    Path out = folder.resolve("kept");

    Invocation invocation =
        ackmark(
            "run gate --allow-busy --log-path lib --against HEAD^ --margin 3% --time 1s -p"
                + " observation.time=200ms",
            BUILD, "--out=" + out);

    assertEquals(6, invocation.code(), invocation.out());
    StoredRun stored = StoredRun.read(out);
    assertEquals(4 * 3, stored.observations().size());
    assertEquals(List.of("base", "base", "base", "candidate"), opened());
  }

  @Test
  void shouldStoreThatTheTimeRanOutBeforeAVerdict() throws Exception {
    Path out = folder.resolve("late");

    Invocation invocation =
        ackmark(
            "run gate --allow-busy --variant group --handicap x:syncDelay=0us --time 1s -p"
                + " observation.time=100ms -p observation.warmUp=100ms",
            "--out=" + out);

    assertEquals(3, invocation.code(), invocation.out());
    assertEquals(true, StoredRun.read(out).run().outOfTime());
  }

  private static Optional<Object> code(Observation observation) {
    return observation.knobs().value(CrashedLog.CODE_VERSION);
  }

  /** Returns the build that each JVM opened last. The main JVM opens the base last. */
  private static List<String> opened() throws IOException {
    List<String> builds = new ArrayList<>();
    try (var files = Files.newDirectoryStream(folder, "opened-*")) {
      for (Path file : files) {
        builds.add(Files.readString(file));
        Files.delete(file);
      }
    }
    return builds.stream().sorted().toList();
  }

  @Test
  void shouldNotCompareALogWithItselfForLackOfABuildCommand() throws Exception {
    Invocation invocation = run("--dry-run --log-path classes --against HEAD^");
    assertEquals(2, invocation.code(), invocation.out());
    assertTrue(invocation.out().contains("add --build"), invocation.out());
  }

  @Test
  void shouldBuildNothingInADryRun() throws Exception {
    Invocation invocation =
        run("--dry-run --log-path new --against HEAD^..HEAD", "--build=mkdir new");
    assertEquals(0, invocation.code(), invocation.out());
    assertFalse(invocation.out().contains("building"), invocation.out());
  }
}

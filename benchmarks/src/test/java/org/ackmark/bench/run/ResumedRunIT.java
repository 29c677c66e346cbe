package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.cli.Program;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(300)
class ResumedRunIT {
  private static final String WORKLOAD =
      """
      - benchmark: commit
        writers: [1, 2]
        recordBytes: 1KiB
      """;

  /**
   * Each thread of the simulated lab ends a whole lifetime, whatever its budget. The first ones of
   * this seed are short; SimulatedLabIT tries long ones.
   */
  private static final String POWER_CUTS = "powerCuts: 1ms\nseed: 27124\n";

  @Test
  void shouldResumeAKilledRunWithItsResultsAndItsPlan() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      String profile = folder.profile("group", WORKLOAD);
      Files.writeString(Path.of(profile), POWER_CUTS, StandardOpenOption.APPEND);
      Path data = Files.createDirectory(folder.path().resolve("data"));
      Path out;
      List<Observation> kept;
      int runs = 0;
      do { // again where it was killed too late: this machine is busy
        out = folder.path().resolve("out" + ++runs);
        runUntilKilled(profile, data, out);
        kept = RunDirectory.open(out).observations().all();
      } while (kept.size() == 2);
      assertEquals(1, kept.size());
      assertEquals(RunStatus.INTERRUPTED, RunDirectory.open(out).run().status());
      requireNotToGoOnAsAnother(profile, folder.path(), data, out);
      assertEquals(kept, RunDirectory.open(out).observations().all());
      requireToGoOn(profile, data, out, kept.getFirst());
    }
  }

  /** Kills a run as {@code kill -9} does when it has measured the first of two points. */
  private static void runUntilKilled(String profile, Path data, Path out) throws Exception {
    Process run =
        Program.start(
            "run",
            "--verbose",
            profile,
            "--allow-busy",
            "--dir",
            data.toString(),
            "--out",
            out.toString());
    Program.awaitLine(run, "[1/2]");
    List<ProcessHandle> forks = run.descendants().toList();
    run.destroyForcibly().waitFor();
    for (ProcessHandle fork : forks) { // it ends by itself, but may write until then
      fork.onExit().completeOnTimeout(fork, 60, TimeUnit.SECONDS).join();
    }
  }

  private static void requireNotToGoOnAsAnother(String profile, Path folder, Path data, Path out) {
    Invocation noDirectory = Invocation.of("run", profile, "--resume", out.toString());
    assertEquals(ExitCode.USAGE.code(), noDirectory.code());
    assertTrue(noDirectory.err().contains("--dir"), noDirectory::err);
    Invocation other =
        Invocation.of("run", "smoke", "--resume", out.toString(), "--dir", data.toString());
    assertEquals(ExitCode.USAGE.code(), other.code(), other::err);
    assertTrue(other.err().contains("with the profile"), other::err);
    Invocation nothing = Invocation.of("run", "--resume", folder.toString());
    assertNotEquals(ExitCode.OK.code(), nothing.code());
    assertTrue(nothing.err().contains("run.json"), nothing::err);
  }

  private static void requireToGoOn(String profile, Path data, Path out, Observation kept)
      throws Exception {
    Files.writeString(
        out.resolve("observations.jsonl"), "{\"benchmark\":\"com", StandardOpenOption.APPEND);
    Invocation resumed =
        Invocation.of("run", profile, "--resume", out.toString(), "--dir", data.toString());
    assertEquals(ExitCode.OK.code(), resumed.code(), resumed::err);
    RunDirectory results = RunDirectory.open(out);
    assertEquals(RunStatus.COMPLETE, results.run().status());
    List<Observation> all = results.observations().all();
    assertEquals(3, all.size(), all::toString);
    assertEquals(Status.DISTURBED, all.getFirst().status());
    assertTrue(all.getFirst().reason().contains("stopped"), all.getFirst()::reason);
    assertEquals(kept.cost(), all.getFirst().cost());
    all.subList(1, 3).forEach(o -> assertEquals(1, o.block()));
    assertTrue(
        resumed.out().lines().anyMatch(line -> line.matches(". group .* none +none")),
        resumed::out);

    JsonNode jmh = new JsonMapper().readTree(out.resolve("jmh.json").toFile());
    assertEquals(2, jmh.size(), "one result for each point");
    Invocation again =
        Invocation.of("run", profile, "--resume", out.toString(), "--dir", data.toString());
    assertEquals(ExitCode.USAGE.code(), again.code());
    assertTrue(again.err().contains("nothing to resume"), again::err);
  }
}

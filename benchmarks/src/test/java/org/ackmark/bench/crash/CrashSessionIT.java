package org.ackmark.bench.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.crash.driver.CostBlocks;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverGuarantee;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.process.Interruption;
import org.ackmark.bench.session.RunConsole;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.judge.baseline.BaselineStore;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.store.Contents;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashSessionIT {
  /**
   * Each thread of the simulated lab ends a whole lifetime, whatever its budget. The first ones of
   * this seed are short; SimulatedLabIT tries long ones.
   */
  private static final long SEED = 27_124;

  @TempDir Path folder;

  private CrashResult run(Optional<Path> out, Optional<Path> resume) throws Exception {
    return run(
        out,
        resume,
        Stream.of(Variant.GROUP, Variant.ASYNC).map(WalOptions::of).map(TestedLog::of).toList(),
        Optional.empty(),
        CrashClass.SIMULATED);
  }

  private CrashResult run(
      Optional<Path> out,
      Optional<Path> resume,
      List<TestedLog> logs,
      Optional<Driver> driver,
      CrashClass crashClass)
      throws Exception {
    CrashOptions options =
        new CrashOptions(
            SessionOptions.in(folder.resolve("data"))
                .withOut(out)
                .withResume(resume)
                .withAllowBusy(true)
                .withCommand(List.of("crash")),
            logs,
            driver,
            driver.map(one -> new CostBlocks(one, Optional.empty(), 2, 10_000_000)),
            Set.of(crashClass),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            CrashExtent.QUICK,
            Optional.of(20L),
            Optional.empty(),
            SEED);
    CrashNotes notes = new CrashNotes(stage -> {}, detail -> {});
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    try (Interruption interruption = new Interruption()) {
      return CrashSession.run(options, notes, new RunConsole(nowhere, false), interruption)
          .orElseThrow()
          .result();
    }
  }

  @Test
  void shouldRepeatOnlyInterruptedRows() throws Exception {
    Path out = folder.resolve("out");
    CrashResult first = run(Optional.of(out), Optional.empty());
    assertEquals(2, first.rows().size());
    RunDirectory results = RunDirectory.reopen(out, Redactor.none());
    results.write(results.run().ended(RunStatus.INTERRUPTED, "stopped", Instant.now()));
    results.write("cut-short.json", List.of(first.rows().getLast()));
    CrashResult.write(results, List.of(first.with(List.of("a danger"))));

    CrashResult second = run(Optional.empty(), Optional.of(out));
    assertEquals(2, second.rows().size());
    assertEquals(first.rows().getFirst(), second.rows().getFirst());
    assertNotEquals(first.rows().getLast(), second.rows().getLast(), "it was not tried again");
    assertEquals(first.controls().size(), second.controls().size());
    assertEquals(List.of("a danger"), second.warnings());
    assertEquals(List.of(second), CrashResult.read(results));
    assertEquals(RunStatus.COMPLETE, results.run().status());
  }

  @Test
  void shouldStoreWhatTheCommitsOfADriverCost() throws Exception {
    String loop = "i=0; while i=$((i + 1)); do echo begin $i put k $i; echo ack $i; done";
    Path file =
        Files.writeString(
            folder.resolve("driver"), "case $1 in run) " + loop + ";; check) echo end 0;; esac");
    Driver driver = Driver.of("sh " + file, "", DriverGuarantee.parse("nothing"), 60_000_000_000L);
    Path out = folder.resolve("out");
    CrashResult result =
        run(Optional.of(out), Optional.empty(), List.of(), Optional.of(driver), CrashClass.KILL);
    Observation cost = result.costs().getFirst();
    assertEquals(driver.label(), cost.point().variant());
    assertTrue(cost.cost().commitsPerSecond() > 0, cost.toString());
    assertEquals(List.of(result), CrashResult.read(RunDirectory.open(out)));

    StoredRun stored = StoredRun.read(out);
    assertEquals(List.of(0, 1), stored.observations().stream().map(Observation::block).toList());
    assertEquals(
        cost.cost().commits(),
        stored.observations().stream().mapToLong(o -> o.cost().commits()).sum());
    assertEquals("sh driver", stored.observations().getFirst().point().variant());
    assertTrue(
        Files.exists(new BaselineStore(folder.resolve("baselines")).promote(stored, "main")));
    assertEquals(List.of(), Contents.of(out).runs(), "it is no benchmark of the disk");
  }
}

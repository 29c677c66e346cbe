package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.simulated.PowerCuts;
import org.ackmark.bench.crash.simulated.SimulatedLab;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.process.Interruption;
import org.ackmark.bench.session.KnownLosses;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.session.RunConsole;
import org.ackmark.results.judge.crash.CrashArchive;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashControl;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.LogInRun;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.Spread;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Run;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;

class PowerCutsTest {
  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");
  private static final TestedLog SYNC = TestedLog.of(WalOptions.of(Variant.SYNC));
  private static final TestedLog GROUP = TestedLog.of(WalOptions.of(Variant.GROUP));
  private static final TestedLog ASYNC = TestedLog.of(WalOptions.of(Variant.ASYNC));
  private static final List<TestedLog> ALL = List.of(SYNC, GROUP, ASYNC);

  private final Interruption interruption = new Interruption();
  private final ByteArrayOutputStream notes = new ByteArrayOutputStream();
  private final List<TestedLog> tested = new ArrayList<>();
  private RunDirectory results;
  private Recording recording;
  private TestedLog interruptedIn; // null for none
  private boolean controlHolds = true;

  @BeforeEach
  void createRun(@TempDir Path folder) {
    results = RunDirectory.create(folder, NOW, "quick", Redactor.none());
    results.write(run(NOW));
    recording =
        new Recording(
            null, // a simulation needs no directory
            null,
            results,
            run(NOW),
            EnvironmentReader.read(KernelFiles.live(), List.of(folder), NOW),
            new RunConsole(new PrintStream(notes, true, StandardCharsets.UTF_8), false),
            interruption);
  }

  @AfterEach
  void close() {
    interruption.close();
  }

  @Test
  void shouldNotHideABrokenGuaranteeOrALongerSimulation() throws Exception {
    simulate(ALL, row(SYNC, 1, 9), row(GROUP, 0, 50_000), row(ASYNC, 0, 9));
    assertEquals(List.of(ASYNC), tested, "only its earlier result is inconclusive");
  }

  @Test
  void shouldSimulateALogOnceWhateverItsLabels() throws Exception {
    simulate(List.of(GROUP, TestedLog.of(GROUP.options().withGroup(1 << 20, 200_000, 0))));
    assertEquals(List.of(GROUP), tested);
  }

  @Test
  void shouldRepeatOnlyWhatAnInterruptionLeftUndone() throws Exception {
    interruptedIn = GROUP;
    assertThrows(InterruptedException.class, () -> simulate(ALL));
    interruptedIn = null;
    simulate(ALL);
    assertEquals(List.of(SYNC, GROUP, GROUP, ASYNC), tested);
    Losses losses = new Losses(KnownLosses.own(results));
    ALL.forEach(log -> assertTrue(losses.of(log.label()).isPresent(), log.label()));
  }

  @Test
  void shouldClaimNoLossIfTheControlFails() throws Exception {
    controlHolds = false;
    simulate(ALL);
    assertTrue(new Losses(KnownLosses.own(results)).of("sync").isEmpty());
    assertTrue(notes.toString(StandardCharsets.UTF_8).contains("power cuts are inconclusive"));
  }

  @Test
  void shouldNotLoseItsResultsWhenTheReportIsWrittenAgain() throws Exception {
    simulate(ALL);
    results.write("logs.json", List.of(new LogInRun("renamed", GROUP.log(), "ext4")));
    new KnownLosses(List.of()).renew(results.path(), recording.console().notes());
    assertTrue(new Losses(CrashResult.read(results)).of("renamed").isPresent());
  }

  private void simulate(List<TestedLog> logs, CrashRow... earlier) throws Exception {
    Instant before = NOW.minusSeconds(60);
    CrashResult result =
        CrashResult.of(
            run(before),
            "Linux",
            before,
            Parameters.none(),
            List.of(earlier),
            List.of(),
            List.of(),
            List.of());
    new PowerCuts(recording, this::lab)
        .simulate(logs, new CrashArchive(List.of(result), List.of()));
  }

  /** Like the real lab, it adds a row for the log that it is interrupted in. */
  private void lab(List<TestedLog> logs, CrashNotes findings) throws InterruptedException {
    findings.add(
        new CrashControl(
            "lying sync",
            CrashClass.SIMULATED,
            SimulatedLab.FILE_SYSTEM,
            "a loss",
            "seen",
            controlHolds));
    for (TestedLog log : logs) {
      findings.progress(log.label());
      tested.add(log);
      findings.add(row(log, 0, 900));
      if (log.equals(interruptedIn)) {
        throw new InterruptedException();
      }
    }
  }

  private static CrashRow row(TestedLog log, long lost, long states) {
    Spread spread = new Spread(0, 0, lost);
    CrashOutcome outcome =
        new CrashOutcome(
            4,
            states,
            states,
            spread,
            lost,
            spread,
            spread,
            null,
            null,
            0,
            0,
            0,
            0,
            0L,
            0L,
            spread,
            null,
            CrashOutcome.METHOD_VERSION,
            null);
    return CrashRow.of(log.log(), CrashClass.SIMULATED, SimulatedLab.FILE_SYSTEM, outcome);
  }

  private static Run run(Instant startedAt) {
    return Run.started(
        "any", 1, "0", "any", JsonNodeFactory.instance.objectNode(), 1, List.of(), null, startedAt);
  }
}

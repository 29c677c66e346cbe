package org.ackmark.results.judge.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.results.judge.history.Histories;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.store.ObservationLog;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrashFileTest {
  private static final CrashedLog SYNC = CrashSamples.log("sync", Guarantee.POWER_LOSS);

  @TempDir Path runs;
  private RunDirectory directory;

  @BeforeEach
  void begin() {
    directory = RunDirectory.create(runs, Samples.START, "crash", Redactor.standard());
    directory.write(Samples.run());
  }

  @Test
  void shouldReadBackWhatWasWritten() {
    List<CrashResult> results =
        List.of(
            CrashSamples.costing(
                CrashSamples.result(
                    CrashRow.of(SYNC, CrashClass.POWER, "ext4", CrashSamples.nothingLost(24)),
                    CrashRow.of(SYNC, CrashClass.POWER, "ext4", CrashSamples.lost(3, 2)),
                    CrashRow.of(
                        CrashSamples.async(), CrashClass.KERNEL, "xfs", CrashSamples.lost(700, 18)),
                    CrashRow.skipped(SYNC, CrashClass.POWER, "btrfs", "there is no mkfs.btrfs")),
                Samples.ok(Samples.point("sync", Guarantee.POWER_LOSS, 1), 0, 900, 5_000)));
    assertEquals(1, results.getFirst().failures().size());
    CrashResult.write(directory, results);
    assertEquals(results, CrashResult.read(RunDirectory.open(directory.path())));
  }

  @Test
  void shouldReadNoResultsFromARunWithoutCrashes() {
    assertEquals(List.of(), CrashResult.read(RunDirectory.open(directory.path())));
  }

  /** A crash run is stored among benchmark runs, but has no costs to compare. */
  @Test
  void shouldSkipACrashRunWhenCostsAreCompared() {
    CrashRow row = CrashRow.of(SYNC, CrashClass.POWER, "ext4", CrashSamples.nothingLost(24));
    CrashResult.write(directory, List.of(CrashSamples.result(row)));
    ResultsException e = assertThrows(ResultsException.class, () -> StoredRun.oneOrAllUnder(runs));
    assertEquals("holds no run", e.problem());
    RunDirectory costs = RunDirectory.create(runs, Samples.START, "quick", Redactor.none());
    costs.write(Samples.run().ended(RunStatus.COMPLETE, null, Samples.START.plusSeconds(9)));
    costs.write(Samples.environment());
    try (ObservationLog log = costs.observationLog()) {
      log.append(Samples.ok(Samples.group(), 0, 900, 5_000));
    }
    CrashResult.write(costs, List.of(CrashSamples.result(row)));
    assertEquals(1, StoredRun.oneOrAllUnder(runs).size());
    assertEquals(List.of(), Histories.read(runs, Metric.P99_NS).leftOut());
  }

  @ParameterizedTest(name = "{0} -> {1}")
  @CsvSource(
      delimiter = '|',
      value = {
        "\"holes\" : 0|\"holes\" : 0, \"hole\" : 1|unknown field hole",
        "\"crashClass\" : \"power\"|\"crashClass\" : \"Power\"|expected one of kill, kernel, power",
        "\"statesTried\" : 12400,||statesTried is missing",
        "\"p99\" : 980|\"p99\" : 980.5|expected a whole number",
        "\"independentRuns\" : 24|\"independentRuns\" : 0|independentRuns=0, must be at least 1",
        "\"KEPT\"|\"NO_PROMISE\"|verdict=NO_PROMISE, but the outcome implies KEPT",
      })
  void shouldRejectMalformedInput(String from, String to, String problem) throws IOException {
    CrashRow row = CrashRow.of(SYNC, CrashClass.POWER, "ext4", CrashSamples.nothingLost(24));
    CrashResult.write(directory, List.of(CrashSamples.result(row)));
    Path file = directory.file(CrashResult.FILE);
    String text = Files.readString(file).replaceAll(" *: ", " : ");
    assertTrue(text.contains(from), text);
    Files.writeString(file, text.replaceFirst(from, to == null ? "" : to));
    RunDirectory opened = RunDirectory.open(directory.path());
    ResultsException e = assertThrows(ResultsException.class, () -> CrashResult.read(opened));
    assertTrue(e.getMessage().contains(problem), e.getMessage());
  }

  /** A row that lost records cannot be passed off as one that kept its promise. */
  @Test
  void shouldRejectAVerdictThatContradictsTheOutcome() throws IOException {
    CrashRow row = CrashRow.of(SYNC, CrashClass.POWER, "ext4", CrashSamples.lost(3, 2));
    CrashResult.write(directory, List.of(CrashSamples.result(row)));
    Path file = directory.file(CrashResult.FILE);
    String text = Files.readString(file).replaceFirst(",\\s*\"reason\": \"[^\"]*\"", "");
    Files.writeString(file, text.replace("\"BROKEN\"", "\"KEPT\""));
    RunDirectory opened = RunDirectory.open(directory.path());
    ResultsException e = assertThrows(ResultsException.class, () -> CrashResult.read(opened));
    assertTrue(e.getMessage().contains("the outcome implies BROKEN"), e.getMessage());
  }
}

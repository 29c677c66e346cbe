package org.ackmark.results.judge.baseline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.judge.history.History;
import org.ackmark.results.show.gate.Headline;
import org.ackmark.results.show.gate.StepSummary;
import org.ackmark.results.show.report.HistoryPage;
import org.ackmark.results.store.StoredRun;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each letter stands for a night on that CPU. A red night is printed as 1. */
class CpuPoolTest {
  private static final Map<String, Double> SPEEDS = Map.of("A", 1.0, "B", 1.3, "C", 0.7);
  private static final Margins MARGINS = Margins.all(Margin.DEFAULT);

  @TempDir private Path folder;
  private final Night night = new Night();
  private BaselineStore store;
  private StoredRun last;
  private History page;
  private String summary;

  @BeforeEach
  void steadyOnTwoCpus() {
    store = new BaselineStore(folder.resolve("baselines"));
    assertEquals("0".repeat(12), nights("ABABABABABAB", 1));
  }

  @Test
  void shouldNotBlameTheCodeForASlowerCpu() {
    assertEquals("0000000", nights("CCCACCB", 1));
  }

  @Test
  void shouldNotTurnGreenOnAnotherCpu() {
    assertEquals("11111", nights("ACCCC", 0.5));
    assertEquals("1 open regression in 1 benchmark", new Headline(page).text());
    assertTrue(HistoryPage.render(page, "test").contains("CPU A"));
    assertTrue(summary.contains("1 regressed") && summary.contains("open on CPU A"), summary);
    assertEquals(1, summary.lines().filter(it -> it.endsWith(": `JOB=1 accept`")).count());
    assertFalse(summary.contains("baseline promote"), summary);
  }

  @Test
  void shouldNotAskForASecondAcceptance() {
    assertEquals("111", nights("ABC", 0.5));
    Night.acceptFailed(store, last);
    assertEquals(List.of(), History.read(store.root(), null, _ -> MARGINS).regressions());
    assertEquals("0".repeat(10), nights("CABABABABC", 0.5));
    assertEquals("1", nights("B", 0.2), "the accepted speed is guarded");
  }

  @Test
  void shouldNotLetAnEarlierAcceptanceCloseASecondRegression() {
    assertEquals("11", nights("BA", 0.5));
    Night.acceptFailed(store, last);
    assertEquals("11", nights("AB", 0.2));
  }

  @Test
  void shouldNotStayRedUntilEveryCpuHasSeenTheFix() {
    assertEquals("11", nights("AB", 0.5));
    assertEquals("000", nights("ACA", 1));
  }

  @Test
  void shouldNotSpreadAnAcceptanceOfVersion130() throws IOException {
    assertEquals("11", nights("AB", 0.5));
    Files.delete(Night.acceptFailed(store, last).resolve("accepted-for-all-cpus"));
    assertEquals("1", nights("A", 0.5));
  }

  @Test
  void shouldNotFailTheJobOfAnotherMachine() {
    assertEquals("1", nights("A", 0.5));
    night.disk = "CM7";
    assertEquals("0000", nights("CCCC", 1));
  }

  private String nights(String cpus, double speed) {
    StringBuilder red = new StringBuilder();
    BaselineGate gate = new BaselineGate(store, "main", "", "JOB=1 accept");
    for (String cpu : cpus.split("")) {
      night.cpu = "CPU " + cpu;
      StoredRun run = night.next(speed * SPEEDS.get(cpu) * (1 + night.day % 3 * 0.01));
      last = Night.written(run, folder.resolve("run-" + night.day));
      CpuPool pool = gate.continuedBy(last, MARGINS);
      GateResult result = gate.result(pool, night.now());
      page = History.of(store, pool, result);
      summary = StepSummary.render(result, StepSummary.MAX_BYTES);
      red.append(result.outcome() == Outcome.REGRESSED ? 1 : 0);
      store.promote(last, "main");
    }
    return red.toString();
  }
}

package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.command.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The files of a run that the released version recorded (commit 3c41991, {@code run smoke} with
 * four variants and two blocks, the first of which was disturbed) are read, reported and compared.
 */
class ReleasedRunTest {
  private static final Path RUN = Path.of("src/test/resources/released/run");

  @TempDir private Path folder;

  @Test
  void shouldExportEveryFigureOfAReleasedRun() throws IOException {
    Invocation export = Invocation.of("export", RUN.toString(), "--format", "benchfmt");
    assertEquals(0, export.code(), export::err);
    List<String> rates = ratesOfGoodObservations();
    assertEquals(4, rates.size());
    rates.forEach(rate -> assertTrue(export.out().contains(" " + rate + " commits/s"), rate));
  }

  /** As they stand in the file, whatever reads it elsewhere. */
  private static List<String> ratesOfGoodObservations() throws IOException {
    List<String> rates = new ArrayList<>();
    for (String line : Files.readAllLines(RUN.resolve("observations.jsonl"))) {
      JsonNode observation = new ObjectMapper().readTree(line);
      if (observation.get("status").asString().equals("ok")) {
        rates.add(observation.get("commitsPerSecond").asString());
      }
    }
    return rates;
  }

  @Test
  void shouldReportAReleasedRun() throws IOException {
    Path page = folder.resolve("report.html");
    Invocation report = Invocation.of("report", RUN.toString(), "--out", page.toString());
    assertEquals(0, report.code(), report::err);
    String text = Files.readString(page);
    // A smoke run claims no figures: what it says of the machine and the variants must be there.
    for (String fact : List.of("AMD EPYC", "25.0.3", "group", "memory")) {
      assertTrue(text.contains(fact), fact);
    }
  }

  @Test
  void shouldCompareAReleasedRun() {
    Invocation compare = Invocation.of("compare", RUN.toString(), RUN.toString());
    assertEquals(ExitCode.INCONCLUSIVE.code(), compare.code(), compare::err);
    assertTrue(compare.out().contains("commitsPerSecond"), compare::out);
    assertTrue(compare.out().contains("480"), compare::out);
  }
}

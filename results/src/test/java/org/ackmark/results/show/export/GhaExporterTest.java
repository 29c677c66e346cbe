package org.ackmark.results.show.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.PointName;
import org.ackmark.results.model.Samples;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class GhaExporterTest {
  private static final JsonMapper JSON = new JsonMapper();

  @Test
  void shouldWriteTwoFilesThatTheActionAccepts() throws IOException {
    List<ExportFile> documents = Format.GHA.export(List.of(ExportSamples.run(12)));
    assertEquals(
        List.of("customBiggerIsBetter.json", "customSmallerIsBetter.json"),
        documents.stream().map(ExportFile::name).toList());
    for (ExportFile document : documents) {
      assertTaken(JSON.readTree(document.text()));
    }
  }

  @Test
  void shouldPutRatesInOneAndTimesInTheOther() throws IOException {
    JsonNode bigger = exported(ExportSamples.run(12), 0);
    JsonNode smaller = exported(ExportSamples.run(12), 1);
    assertEquals(4, bigger.size());
    bigger.forEach(entry -> assertEquals("commits/s", entry.get("unit").stringValue()));
    assertEquals(2 * 4 + 1, smaller.size());
    smaller.forEach(entry -> assertEquals("ns", entry.get("unit").stringValue()));
    assertEquals(
        PointName.of(ExportSamples.RECOVERY) + "/recoveryNs",
        smaller.get(8).get("name").stringValue());
  }

  @Test
  void shouldShowTheIntervalAndTheGuarantee() throws IOException {
    JsonNode group = exported(ExportSamples.run(12), 0).get(0);
    assertEquals(40_550.0, group.get("value").doubleValue());
    assertEquals("40200 to 40900", group.get("range").stringValue());
    assertEquals(
        """
        An acknowledged write survives a power loss, if the device honours flushes.
        median of 12 observations
        run 2026-01-31T120000Z-quick, commit 0123456789abcdef0123456789abcdef01234567-dirty
        machine %s\
        """
            .formatted(Samples.environment().fingerprint()),
        group.get("extra").stringValue());
  }

  @Test
  void shouldClaimNoRangeOfOneBlock() throws IOException {
    assertFalse(exported(ExportSamples.run(1), 0).get(0).has("range"));
  }

  @Test
  void shouldGiveAReasonInsteadOfAnEmptyList() {
    Observation untimed =
        Samples.observation(ExportSamples.GROUP, 0)
            .cost(Samples.cost(100, 1))
            .latency(new Latency(null, null, null, 9L, "2 values"))
            .ok();
    List<ExportFile> documents =
        Format.GHA.export(List.of(ExportSamples.run("r", 0, List.of(untimed))));
    assertEquals("", documents.get(0).lacking());
    assertEquals(
        new ExportFile("customSmallerIsBetter.json", "", "the run has no time metric"),
        documents.get(1));
  }

  private static JsonNode exported(ExportedRun run, int document) throws IOException {
    return JSON.readTree(Format.GHA.export(List.of(run)).get(document).text());
  }

  /**
   * The rules of the action's extract.ts, version 1.22 (BenchmarkResult: name, value and unit, and
   * two optional texts), without its coercions; and of its write.ts, which finds the earlier value
   * by its name, so names must be unique.
   */
  private static void assertTaken(JsonNode tree) {
    assertTrue(tree.isArray() && !tree.isEmpty());
    Set<String> names = new HashSet<>();
    for (JsonNode entry : tree) {
      assertTrue(entry.get("name").isString() && entry.get("unit").isString());
      assertTrue(entry.get("value").isNumber() && entry.get("value").doubleValue() > 0);
      assertTrue(entry.path("range").isString() && entry.path("extra").isString());
      assertEquals(5, entry.size());
      assertTrue(names.add(entry.get("name").stringValue()), entry.get("name").stringValue());
    }
  }
}

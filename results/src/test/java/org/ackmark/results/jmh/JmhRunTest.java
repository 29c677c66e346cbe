package org.ackmark.results.jmh;

import static org.ackmark.results.jmh.JmhFile.around;
import static org.ackmark.results.jmh.JmhFile.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.results.Observation;
import org.ackmark.results.ResultsException;
import org.ackmark.results.baseline.BaselineStore;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.history.History;
import org.ackmark.results.history.HistoryTable;
import org.ackmark.results.history.LeftOut;
import org.ackmark.results.history.Series;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JmhRunTest {
  @TempDir Path folder;

  private StoredRun read(ObjectNode... results) {
    return StoredRun.read(JmhFile.write(folder.resolve("result.json"), results));
  }

  private static ObjectNode with(String name, String value) {
    ObjectNode result = result("get", "avgt", "ns/op", 5);
    result.putObject("params").put(name, value);
    return result;
  }

  @ParameterizedTest
  @CsvSource({
    "thrpt, ops/ms, operationsPerSecond, 3000",
    "thrpt, ops/min, operationsPerSecond, 0.05",
    "avgt, ns/op, operationNs, 3",
    "sample, us/op, operationNs, 3000",
    "ss, s/op, operationNs, 3e9"
  })
  void shouldNotTakeIterationsForSamples(String mode, String unit, String metric, double value) {
    StoredRun run = read(result("get", mode, unit, 3, 6));

    assertEquals(2, run.observations().size());
    Observation first = run.observations().getFirst();
    assertEquals(value, first.metrics().get(metric), value * 1e-9);
    assertEquals(metric, run.run().primaryMetric(first.point().variant()).label());
    assertNull(first.cost().commits());
  }

  @Test
  void shouldNotMergeBenchmarksWhoseParametersAreRedacted() {
    StoredRun run =
        read(
            with("tokens", "1"),
            with("MAX_SIZE", "1"),
            with("password", "1"),
            with("password", "2"));

    assertEquals(
        List.of("tokens=1", "MAX_SIZE=1", "password=<secret>", "password=<secret>#2"),
        run.observations().stream().map(o -> o.point().variant().split(" ", 3)[2]).toList());
  }

  @Test
  void shouldStoreNoPathAndNoMachine() throws IOException {
    ObjectNode result = with("file", "/home/alice/input");
    result.putArray("jvmArgs").add("-Ddata=/home/alice/data");
    StoredRun run = read(result);

    Path copy = new BaselineStore(folder.resolve("baselines")).promote(run, "main");

    assertFalse(Files.exists(copy.resolve("environment.json")));
    for (Path file : RunDirectory.entries(copy, _ -> true)) {
      assertFalse(Files.readString(file).contains("alice"), file::toString);
    }
    StoredRun stored = StoredRun.read(copy);
    assertEquals(run.observations(), stored.observations());
    assertEquals(run.environment(), stored.environment());
    assertEquals(run.profileHash(), read(result("put", "ss", "s/op", 1)).profileHash());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                    | empty; specify the directory of a run, or a file from JMH's
          []                    | holds no benchmark
          [{"benchmark": "a.b   | truncated
          {"name": "x"}         | not a list of JMH results
          [1]                   | [0] is not a JMH result
          Benchmark,Mode        | not JSON
          """)
  void shouldRefuseOtherFilesInOneSentence(String text, String problem) throws IOException {
    Path file = Files.writeString(folder.resolve("other.json"), text);
    String message = assertThrows(ResultsException.class, () -> StoredRun.read(file)).getMessage();
    assertTrue(message.contains(problem) && !message.contains("\n"), message);
  }

  @Test
  void shouldNotGuessWhatAModeOrUnitMeans() {
    Map.of("thrpt", "ns/op", "avgt", "B/op", "all", "ops/s")
        .forEach((mode, unit) ->
            assertThrows(ResultsException.class, () -> read(result("get", mode, unit, 1))));
  }

  @Test
  void shouldFindAChangeInADirectoryOfFiles() throws IOException {
    for (int day = 8; day >= 1; day--) { // so that the times of the files would mislead
      ObjectNode result = result("get", "avgt", "ns/op", around((day > 4 ? 3 : 2) + day / 1e3));
      result.put("jdkVersion", day > 4 ? "25" : "21");
      JmhFile.write(folder.resolve("2026-01-0" + day + ".json"), result);
    }
    Files.copy(folder.resolve("2026-01-01.json"), folder.resolve("copy.json"));
    Files.writeString(folder.resolve("torn.json"), "[{");

    History history = History.read(folder, null).searched(0.05);

    Series series = history.series().getFirst();
    assertEquals(8, series.sessions().size());
    assertEquals("2026-01-05.json", series.changes().getFirst().runAfter());
    assertTrue(series.changes().getFirst().worse());
    assertEquals("jdkVersion from 21 to 25", series.sessions().get(4).note());
    assertEquals(
        List.of("copy.json", "torn.json"),
        history.leftOut().stream().map(LeftOut::run).sorted().toList());
    String text = HistoryTable.document(history).render(TableStyle.plain());
    assertTrue(text.contains("2.00 ns") && text.contains("records no machine"), text);
  }
}

package org.ackmark.results.store.jmh;

import static org.ackmark.results.store.jmh.JmhFile.around;
import static org.ackmark.results.store.jmh.JmhFile.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.ackmark.results.judge.baseline.BaselineStore;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.compare.UnpairedComparison;
import org.ackmark.results.judge.history.Histories;
import org.ackmark.results.judge.history.History;
import org.ackmark.results.judge.history.LeftOut;
import org.ackmark.results.judge.history.Series;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.show.gate.Headline;
import org.ackmark.results.show.gate.HistoryTable;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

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
    "thrpt, ops/sec, operationsPerSecond, 3",
    "avgt, sec/op, operationNs, 3e9",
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

    List<String> names = parameters(run);
    assertEquals(List.of("tokens=1", "MAX_SIZE=1"), names.subList(0, 2));
    assertTrue(names.get(2).matches("password=<secret>#\\w{4}"), names::toString);
    assertEquals(4, Set.copyOf(names).size());
  }

  @Test
  void shouldNotIdentifyARedactedBenchmarkByItsPosition() {
    assertEquals(
        parameters(read(with("tokenizer", "simple"), with("tokenizer", "regex"))),
        parameters(
                read(
                    with("tokenizer", "icu"),
                    with("tokenizer", "simple"),
                    with("tokenizer", "regex")))
            .subList(1, 3));
    assertEquals(List.of("token=<secret>"), parameters(read(with("token", "of-tonight"))));
  }

  private static List<String> parameters(StoredRun run) {
    return run.observations().stream().map(o -> o.point().variant().split(" ", 3)[2]).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "e41c9ab f7d02c3 a3f5d88, 3600, true",
    "e41c9ab f7d02c3 a3f5d88, 0, false",
    "e41c9ab f7d02c3 a3f5d88, -3600, false",
    "jdk21-e41c9ab jdk21-f7d02c3 jdk21-a3f5d88, 3600, true",
    "jdk21-e41c9ab jdk21-f7d02c3 jdk21-a3f5d88, 0, false",
    "9 10 11, -3600, true"
  })
  void shouldNotOrderTheRunsOfADayByTheirHashes(String names, long apartSeconds, boolean known)
      throws IOException {
    int run = 0;
    for (int day = 1; day <= 4; day++) {
      for (String name : names.split(" ", -1)) {
        double time = (++run == 12 ? 6 : 2) + run / 1e3;
        Path file = folder.resolve("2026-01-0" + day + "-" + name + ".json");
        JmhFile.write(file, result("get", "avgt", "ns/op", time));
        Files.setLastModifiedTime(
            file, FileTime.fromMillis((1_000_000 + run * apartSeconds) * 1000));
      }
    }
    History history = Histories.read(folder, null);
    assertEquals(known, history.unknownOrder() == null);
    String heading = new Headline(history).text();
    assertTrue(heading.contains(known ? "1 open regression" : "order of some runs"), heading);
  }

  @Test
  void shouldNotLetOneOutlierHideALastingChange() throws IOException {
    for (int run = 0; run < 42; run++) {
      double time = (run == 12 ? 1000 : run < 27 ? 100 : 84) + run * 7 % 5 / 2.0 + run / 1e3;
      Path file = folder.resolve(LocalDate.of(2026, 1, 1).plusDays(run) + ".json");
      JmhFile.write(file, result("get", "avgt", "ns/op", time));
    }
    assertEquals(
        List.of("2026-01-28.json"),
        Histories.read(folder, null).searched(0).series().getFirst().changes().stream()
            .map(it -> it.runAfter())
            .toList());
  }

  @Test
  void shouldReadAnyStoredLineAsTheWholeParserDoes() throws IOException {
    StoredRun run = read(with("text", "ü\",\"block\":7"), result("get", "avgt", "ns/op", 3, 6));
    Path copy = new BaselineStore(folder.resolve("baselines")).promote(run, "main");
    Path file = copy.resolve("observations.jsonl");
    String text = Files.readString(file);
    Random random = new Random(Long.getLong("seed", 1));
    List<String> insertions = List.of("", "-", "9", "\"", "x", ",\"block\":1", ",\"arm\":\"a\"");
    for (int i = 0; i < 1_000; i++) {
      int at = random.nextInt(text.length());
      String inserted = insertions.get(random.nextInt(insertions.size()));
      Files.writeString(file, text.substring(0, at) + inserted + text.substring(at + i % 2));
      assertEquals(
          outcome(() -> RunDirectory.open(copy).observations().all()),
          outcome(() -> StoredRun.read(copy).observations()));
    }
  }

  private static Object outcome(Supplier<List<Observation>> reading) {
    try {
      return reading.get();
    } catch (ResultsException e) {
      return e.getMessage();
    }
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

    History history = Histories.read(folder, null).searched(0.05);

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

  @Test
  void shouldNotRefuseALargeFileOfSamples() throws IOException {
    Path file = JmhFile.write(folder.resolve("large.json"), result("get", "sample", "ns/op", 3, 6));
    List<String> small = scores(StoredRun.inPlace(file));
    Files.writeString(file, " ".repeat(33 << 20), StandardOpenOption.APPEND);
    assertEquals(small, scores(StoredRun.inPlace(file)));
    Files.writeString(file, "[]", StandardOpenOption.APPEND);
    assertThrows(ResultsException.class, () -> StoredRun.inPlace(file));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {",|2.500000", ",|\"2,500000\"", ";|2,500000"})
  void shouldReadTheCsvOfAnyLocale(String separator, String score) throws IOException {
    String csv =
        """
        "Benchmark"|"Mode"|"Threads"|"Samples"|"Score"|"Score Error (99,9%)"|"Unit"|"Param: key"
        "a.Maps.get"|"avgt"|1|5|SCORE|NaN|"us/op"|"x,y"
        "a.Maps.get:gc.count"|"avgt"|1|5|0.000000|NaN|"counts"|"x,y"
        "a.Maps.put"|"avgt"|1|5|SCORE|NaN|"ns/op"|
        """
            .replace("|", separator)
            .replace("\n", "\r\n");
    Path file = Files.writeString(folder.resolve("result.csv"), csv.replace("SCORE", score));
    assertEquals(
        List.of("Maps.get avgt key=x,y [2500.0]", "Maps.put avgt [2.5]"),
        scores(StoredRun.inPlace(file)));
    Files.writeString(file, csv.replace("SCORE", "\"2,500\""));
    assertEquals(
        2, assertThrows(ResultsException.class, () -> StoredRun.inPlace(file)).line().orElse(0));
  }

  private StoredRun csv(String charset, String rows) throws IOException {
    Path file = Files.createTempFile(folder, "2026-01-31T15-30-05 ", ".csv");
    return StoredRun.inPlace(
        Files.write(
            file,
            ("Mode,Benchmark,Threads,Score,Unit,Param: k\r\n" + rows)
                .getBytes(Charset.forName(charset))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
  void shouldKeepQuotedTextAsItIs(String charset) throws IOException {
    StoredRun run =
        csv(
            charset,
            "avgt,a.B.m,1,1,ns/op,é\n"
                + "avgt,a.B.m,1,2,ns/op,\" é \"\n"
                + "avgt,a.B.m,1,3,ns/op,\"\"\"\n"
                + "é\"");
    assertEquals(
        List.of("B.m avgt k=é [1.0]", "B.m avgt k= é  [2.0]", "B.m avgt k=\"\né [3.0]"),
        scores(run));
    assertEquals(Instant.parse("2026-01-31T15:30:05Z"), run.run().startedAt());
  }

  @Test
  void shouldNotGuessTheEncodingOfCsv() throws IOException {
    ResultsException refusal =
        assertThrows(ResultsException.class, () -> csv("windows-1252", "avgt,a.B.m,1,1,ns/op,é"));
    assertTrue(refusal.problem().contains("save it as UTF-8"), refusal::problem);
    assertEquals(
        List.of("B.m avgt k=e [1.0]"), scores(csv("windows-1252", "avgt,a.B.m,1,1,ns/op,e")));
  }

  @ParameterizedTest
  @CsvSource({
    "0.000001, 0.000002, INCONCLUSIVE",
    "0.000001, 0.000050, REGRESSED",
    "0.001000, 0.002000, REGRESSED"
  })
  void shouldNotLetRoundingDecide(String before, String after, Outcome expected)
      throws IOException {
    List<StoredRun> base = List.of(csv("UTF-8", "avgt,a.B.m,1," + before + ",s/op,"));
    List<StoredRun> candidate = List.of(csv("UTF-8", "avgt,a.B.m,1," + after + ",s/op,"));
    assertEquals(
        expected, UnpairedComparison.of(base, candidate, Margins.all(Margin.DEFAULT)).outcome());
  }

  private static List<String> scores(StoredRun run) {
    return run.observations().stream()
        .map(o -> o.point().variant() + " " + o.metrics().values())
        .toList();
  }

  /** Writes the runs in reverse order, so many seconds apart, and returns the order of history. */
  private List<String> order(int seconds, String... names) throws IOException {
    for (int i = 0; i < names.length; i++) {
      Path file =
          JmhFile.write(folder.resolve(names[i] + ".json"), result("get", "ss", "s/op", i + 1));
      Files.setLastModifiedTime(file, FileTime.fromMillis(1000L * seconds * (100 - i)));
    }
    return Histories.read(folder, null).series().stream()
        .flatMap(it -> it.sessions().stream())
        .map(it -> it.run().replace(".json", ""))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"build-2, build-9, build-10", "v1.2, v1.2.1, v1.10", "9-f3a, 10-c1d, 11-0b2"})
  void shouldNotTakeTheOrderOfACheckout(String a, String b, String c) throws IOException {
    assertEquals(List.of(a, b, c), order(1, a, b, c));
    assertEquals(List.of(c, b, a), order(60, a, b, c));
  }

  @Test
  void shouldNotGuessTheOrderOfCommitHashes() throws IOException {
    assertEquals(List.of(), order(0, "3c41991", "1212907f", "63a94d8b"));
    assertEquals(3, order(60, "3c41991", "1212907f", "63a94d8b").size());
  }

  @Test
  void shouldDateARunByItsFolder() throws IOException {
    assertEquals(
        List.of("2026-01-01T03.17", "2026-01-01T15.17", "2026-01-02"),
        order(60, "2026-01-01T03.17/jvm", "2026-01-01T15.17/jvm", "2026-01-02/jvm"));
  }
}

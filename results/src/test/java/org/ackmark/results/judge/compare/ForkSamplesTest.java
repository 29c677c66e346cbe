package org.ackmark.results.judge.compare;

import static org.ackmark.results.store.jmh.JmhFile.around;
import static org.ackmark.results.store.jmh.JmhFile.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;
import org.ackmark.results.show.gate.ComparisonTable;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhFile;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class ForkSamplesTest {
  private static final Margins FIVE = Margins.all(new Margin(5, "test"));

  @TempDir Path folder;

  private StoredRun file(ObjectNode... results) {
    return StoredRun.inPlace(JmhFile.write(folder.resolve("result.json"), results));
  }

  private static ObjectNode time(String method, double... forks) {
    return result(method, "avgt", "ns/op", forks);
  }

  private static Comparison compare(StoredRun base, StoredRun candidate) {
    return UnpairedComparison.of(List.of(base), List.of(candidate), FIVE);
  }

  private static String text(Comparison comparison) {
    return ComparisonTable.document(comparison, false)
        .render(TableStyle.plain())
        .replaceAll("\\s+", " ");
  }

  @ParameterizedTest
  @CsvSource({
    "thrpt, ops/s, 1000, ops/ms, 0.8, REGRESSED",
    "thrpt, ops/s, 1000, ops/ms, 1.2, IMPROVED",
    "thrpt, ops/s, 1000, ops/ms, 1.0, SAME",
    "avgt, us/op, 1, ns/op, 1200, REGRESSED",
    "sample, ms/op, 1, us/op, 800, IMPROVED",
    "ss, s/op, 1, ms/op, 1200, REGRESSED"
  })
  void shouldNotMistakeDirectionOrUnit(
      String mode, String unit, double before, String newUnit, double after, Outcome outcome) {
    StoredRun base = file(result("get", mode, unit, around(before)));
    assertEquals(
        outcome, compare(base, file(result("get", mode, newUnit, around(after)))).outcome());
  }

  @Test
  void shouldNotWrapACommandThatANoteSuggests() {
    String command = "ackmark baseline promote " + "nightly/".repeat(9) + " --accept";
    Comparison noted =
        compare(file(time("get", around(10))), file(time("get", around(10))))
            .withNotes(List.of("to accept this run: " + command));

    String shown = ComparisonTable.document(noted, false).render(TableStyle.plain());

    assertTrue(shown.contains("note: to accept this run:\n  " + command + "\n"), shown);
  }

  @Test
  void shouldNotJudgeByTheIterationsOfTooFewForks() {
    for (double score : new double[] {10.001, 12}) {
      Comparison few = compare(file(time("get", around(10))), file(time("get", score, score)));
      assertEquals(Outcome.INCONCLUSIVE, few.outcome());
      assertTrue(text(few).contains("-f 5"), text(few));
    }
    Comparison enough = compare(file(time("get", around(10))), file(time("get", 20, 20.1, 19.9)));
    assertEquals(Outcome.REGRESSED, enough.outcome());
    assertFalse(text(enough).contains("-f ") || text(enough).contains("commits"), text(enough));
  }

  @Test
  void shouldAskForForksAndNotForRunsIfTheyAreNoisy() {
    String text = text(compare(file(time("get", 9, 10, 11)), file(time("get", 9.1, 10, 11))));
    assertTrue(text.contains("run JMH with -f ") && !text.contains("more run"), text);
  }

  @Test
  void shouldNotPassIfABenchmarkLacksResults() {
    StoredRun one = file(time("get", around(10)));
    StoredRun both = file(time("get", around(10)), time("put", around(10)));
    StoredRun nan = file(time("get", 10, 10, 10, Double.NaN));

    assertEquals(Outcome.FAILED, compare(both, one).outcome());
    assertEquals(Outcome.INCONCLUSIVE, compare(one, both).outcome());
    assertEquals(Outcome.FAILED, compare(one, nan).outcome());
    assertEquals(Outcome.INCONCLUSIVE, compare(nan, one).outcome());
    assertEquals(Outcome.INCONCLUSIVE, compare(one, one).outcome());
  }

  @Test
  void shouldKeepModesThreadsAndPackagesApart() {
    ObjectNode[] all = {
      time("get", around(10)),
      time("get", around(20)).put("threads", 4),
      time("get", around(30)).put("benchmark", "org.other.Maps.get"),
      result("get", "thrpt", "ops/s", around(40))
    };
    StoredRun base = file(all);
    all[1] = time("get", around(30)).put("threads", 4);

    assertEquals(
        List.of(
            "com.example.Maps.get avgt SAME",
            "com.example.Maps.get avgt, 4 threads REGRESSED",
            "org.other.Maps.get avgt SAME",
            "Maps.get thrpt SAME"),
        compare(base, file(all)).effects().stream()
            .map(effect -> effect.point().title() + " " + effect.verdict())
            .toList());
  }

  @Test
  void shouldNameAnotherJdkAndOtherArguments() {
    StoredRun base = file(time("get", around(10)));
    ObjectNode changed = time("get", around(10)).put("jdkVersion", "25");
    changed.putArray("jvmArgs").add("-Xmx1g");

    String text = text(compare(base, file(changed)));

    assertTrue(text.contains("jdkVersion from 21.0.2 to 25; jvmArgs now with -Xmx1g"), text);
    assertFalse(text(compare(base, file(time("get", around(11))))).contains("settings"));
  }

  @Test
  void shouldNotTakeFewerForksForMissingBlocks() {
    StoredRun base = file(time("get", around(10)), time("put", 1), time("old", 1));
    StoredRun candidate = file(time("get", around(10)).put("jdkVersion", "25"), time("put", 1));

    Comparison asRuns =
        UnpairedComparison.judged(
            List.of(base), List.of(candidate), (one, other) -> new RunSamples(one, other, FIVE));

    assertEquals(
        List.of("Maps.old avgt"),
        asRuns.judged().stream()
            .filter(e -> e.failure() != null)
            .map(e -> e.point().title())
            .toList());
    String text = text(asRuns);
    assertTrue(text.contains("from 21.0.2 to 25") && text.contains("records no machine"), text);
    assertFalse(text.contains("commits"), text);
  }

  @Test
  void shouldNotHideTheNoiseBetweenNightsBehindSteadyForks() {
    StoredRun first = file(time("get", around(10)), time("deleted", 1));
    List<StoredRun> noisy =
        List.of(first, file(time("get", around(12))), file(time("get", around(8))));
    List<StoredRun> steady = List.of(first, file(time("get", 10.1)), file(time("get", 9.9)));
    List<StoredRun> slow = List.of(file(time("get", around(13))));

    assertEquals(Outcome.INCONCLUSIVE, UnpairedComparison.of(noisy, slow, FIVE).outcome());
    assertEquals(Outcome.REGRESSED, UnpairedComparison.of(steady, slow, FIVE).outcome());
  }

  /** The last benchmark is slower by a factor. The others alternate by up to {@code noise}. */
  private Comparison oneFork(int size, double noise, double factor) {
    ObjectNode[] before = new ObjectNode[size];
    ObjectNode[] after = new ObjectNode[size];
    for (int i = 0; i < size; i++) {
      before[i] = time("case" + i, 100);
      after[i] = time("case" + i, 100 * (i == size - 1 ? factor : 1 + noise * Math.cos(i)));
    }
    return compare(file(before), file(after));
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, 1.5, REGRESSED",
    "30, 0.01, 1.5, INCONCLUSIVE",
    "30, 0.01, 2.5, REGRESSED",
    "500, 0.01, 10, REGRESSED",
    "1, 0, 0.5, IMPROVED",
    "30, 0.01, 1.01, SAME",
    "30, 0.04, 1.01, INCONCLUSIVE",
    "5, 0.01, 1.01, INCONCLUSIVE",
    "30, 0, 1.01, INCONCLUSIVE"
  })
  void shouldJudgeOneForkOnlyBeyondItsNoise(
      int size, double noise, double factor, Outcome outcome) {
    assertEquals(outcome, oneFork(size, noise, factor).outcome());
  }

  @Test
  void shouldFailALossOfAllBenchmarksThatNoiseWouldExplainInOne() {
    DoubleFunction<StoredRun> suite =
        ns ->
            file(
                IntStream.range(0, 100)
                    .mapToObj(i -> time("case" + i, ns))
                    .toArray(ObjectNode[]::new));
    assertEquals(Outcome.REGRESSED, compare(suite.apply(100), suite.apply(200)).outcome());
    assertEquals(Outcome.INCONCLUSIVE, oneFork(100, 0.1, 2).outcome());
  }

  @Test
  void shouldNotIgnoreThatTwoForksDisagree() {
    StoredRun base = file(time("get", 10, 10.1));
    assertEquals(Outcome.INCONCLUSIVE, compare(base, file(time("get", 10, 40))).outcome());
    assertEquals(Outcome.REGRESSED, compare(base, file(time("get", 20, 20.1))).outcome());
  }

  @Test
  void shouldNotBuryTheLargestLossInALongTable() {
    Comparison many = oneFork(200, 0.1, 2);
    List<String> lines =
        ComparisonTable.document(many, false).lines(new TableStyle(false, true, 80));
    assertTrue(lines.size() <= 30, String.join("\n", lines));
    String text = text(many);
    assertEquals(text.indexOf("Maps.case"), text.indexOf("Maps.case199"), text);
    assertTrue(
        text.contains("Inconclusive: Maps.case199") && text.contains("run JMH with -f"), text);
    assertTrue(ComparisonTable.document(many, true).lines(TableStyle.plain()).size() > 200);
  }

  @Test
  void shouldNotAdviseHundredsOfForks() {
    String text = text(compare(file(time("get", 8, 10, 12)), file(time("get", 8.1, 10, 12))));
    assertTrue(text.contains("-f 20 and longer iterations"), text);
  }

  @Test
  void shouldPassAGainAsLargeAsTheMargin() {
    StoredRun base = file(time("get", around(10.5)));
    StoredRun faster = file(time("get", around(10)));
    assertEquals(Outcome.SAME, compare(base, faster).outcome());
    assertEquals(Outcome.INCONCLUSIVE, compare(faster, base).outcome());
  }

  @ParameterizedTest
  @CsvSource({
    "avgt, forks, 5",
    "avgt, measurementIterations, 20",
    "sample, measurementIterations, 20"
  })
  void shouldNotPassABenchmarkThatThrewHalfway(String mode, String field, int found) {
    StoredRun base = file(result("get", mode, "ns/op", around(10)));
    ObjectNode next = result("get", mode, "ns/op", around(10.01));
    assertEquals(Outcome.SAME, compare(base, file(next.put(field, found))).outcome());
    StoredRun cut = file(next.put(field, found + 1));
    assertEquals(Outcome.FAILED, compare(base, cut).outcome());
    assertEquals(Outcome.INCONCLUSIVE, compare(cut, base).outcome());
    assertTrue(text(compare(cut, base)).contains("-foe true"));
  }

  private StoredRun group(int threads, double get, double put) {
    ObjectNode group = result("mixed", "thrpt", "ops/s", around(get + put)).put("threads", threads);
    ObjectNode methods = group.withObjectProperty("secondaryMetrics");
    methods.set("get", result("", "thrpt", "ops/s", around(get)).get("primaryMetric"));
    methods.set("put", result("", "thrpt", "ops/s", around(put)).get("primaryMetric"));
    return file(group);
  }

  @Test
  void shouldNotHideAStarvedMethodInItsGroup() {
    String text = text(compare(group(4, 9000, 1000), group(4, 13000, 10)));
    assertTrue(text.contains("Failed: a regression in Maps.mixed:put"), text);
    // One thread has no group, so these are counters.
    assertEquals(Outcome.IMPROVED, compare(group(1, 9000, 1000), group(1, 13000, 10)).outcome());
  }

  @Test
  void shouldAllowASingleShotMoreNoise() {
    StoredRun base = file(result("get", "ss", "ms/op", 1));
    assertEquals(
        Outcome.INCONCLUSIVE, compare(base, file(result("get", "ss", "ms/op", 2))).outcome());
    assertEquals(Outcome.REGRESSED, compare(base, file(result("get", "ss", "ms/op", 5))).outcome());
  }
}

package org.ackmark.bench.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ackmark.bench.cli.Invocation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Plays a team's month: missed nights, several commits a day, a file for each module, repeated
 * jobs, added and removed benchmarks, slowdowns, fixes and acceptances. After every run, the gate,
 * its summary, its page and the history must agree. So must a stored baseline, a plain directory,
 * and a baseline with the same results on consecutive days.
 */
@Tag("deep")
class MonthsTest {
  private static final int RUNS = 30;
  private static final Map<String, Integer> EXIT_CODES =
      Map.of("SAME", 0, "IMPROVED", 0, "REGRESSED", 1, "INCONCLUSIVE", 3, "FAILED", 5);

  @TempDir private Path folder;
  private Random random;
  private final Map<String, Double> times = new TreeMap<>();
  private LocalDate day = LocalDate.of(2026, 1, 1);
  private int forks;

  static LongStream seeds() {
    long first = Long.getLong("seed", 1);
    return LongStream.range(first, first + Integer.getInteger("months", 4));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldNeverDisagreeOnARun(long seed) throws IOException {
    random = new Random(new Random(seed).nextLong());
    forks = seed % 2 == 0 ? 1 : 3;
    times.putAll(Map.of("a.Kept.get", 100.0, "a.Map.put", 40.0, "b.Log.commit", 900.0));
    Path stored = folder.resolve("stored");
    Path daily = folder.resolve("daily");
    Path plain = Files.createDirectory(folder.resolve("plain"));
    StringBuilder codes = new StringBuilder();
    for (int number = 0; number < RUNS; number++) {
      Map<String, String> modules = nextResults(number);
      Path run = written(number + "/" + day, modules);
      Path redated =
          written("d" + number + "/" + LocalDate.of(2025, 1, 1).plusDays(number), modules);
      String where = "seed=%s run=%s codes=%s".formatted(seed, number, codes);

      Verdict verdict = gate(stored, run, where);
      assertEquals(verdict, gate(plain, run, where), where);
      assertEquals(verdict, gate(daily, redated, where), where);
      succeed("baseline", "promote", run, "--to", stored);
      succeed("baseline", "promote", redated, "--to", daily);
      addFiles(plain, modules, number);
      assertHistory(verdict, stored, where);
      assertHistory(verdict, plain, where);
      codes.append(verdict.code);

      if (random.nextInt(5) == 0) { // the job is repeated
        assertEquals(verdict, gate(stored, run, where), where);
        assertEquals(verdict, gate(plain, run, where), where);
        succeed("baseline", "promote", run, "--to", stored);
      }
      if (verdict.fails() && random.nextInt(3) == 0) {
        succeed("baseline", "promote", redated, "--to", daily, "--accept");
        for (Path baselines : List.of(stored, plain)) {
          succeed("baseline", "promote", run, "--to", baselines, "--accept");
          Verdict accepted = gate(baselines, run, where);
          assertTrue(!accepted.fails(), where + " " + accepted);
          assertHistory(accepted, baselines, where);
        }
        codes.append('a');
      }
    }
    assertTrue(codes.toString().matches(".*[15].*"), "a month without a failure: " + codes);
  }

  private record Verdict(int code, Set<String> regressed, Set<String> missing, Set<String> fresh) {
    boolean fails() {
      return code == 1 || code == 5;
    }
  }

  private Verdict gate(Path baselines, Path run, String where) throws IOException {
    Path summary = folder.resolve("summary.md");
    Path page = folder.resolve("page.html");
    Invocation gate =
        call(
            "gate",
            "--baseline",
            baselines,
            run,
            "--json",
            "--markdown",
            summary,
            "--history",
            page);
    String outcome = Files.readAllLines(summary).getFirst().replace("## Ackmark: ", "");
    assertEquals(EXIT_CODES.get(outcome), gate.code(), where + gate.err());
    JsonNode effects = new ObjectMapper().readTree(gate.out()).path(0).path("effects");
    Predicate<JsonNode> regressed =
        it -> it.path("verdict").asString().equalsIgnoreCase("regressed");
    Verdict verdict =
        new Verdict(
            gate.code(),
            names(effects, regressed),
            names(effects, it -> it.has("failure")),
            // Only forks judge a young baseline, and all that they fail is new.
            names(effects, regressed.and(it -> it.path("newFailure").asBoolean(true))));
    assertPage(verdict, page, where);
    return verdict;
  }

  private void assertHistory(Verdict verdict, Path baselines, String where) throws IOException {
    Path page = folder.resolve("page.html");
    JsonNode history =
        new ObjectMapper().readTree(call("history", baselines, "--json", "--out", page).out());
    JsonNode series = history.get("series");
    Predicate<JsonNode> regressed =
        it ->
            it.has("openSince")
                && it.get("sessions")
                    .valueStream()
                    .toList()
                    .getLast()
                    .at("/gate/verdict")
                    .asString()
                    .equals("failed");
    assertEquals(
        verdict,
        new Verdict(
            EXIT_CODES.get(history.at("/latest/0/outcome").asString("INCONCLUSIVE")),
            names(series, regressed),
            names(series, it -> it.has("failure")),
            names(
                series,
                regressed.and(it ->
                    it.get("steps").valueStream().anyMatch(s -> s.get("isNew").asBoolean())))),
        where + " " + baselines.getFileName());
    assertPage(verdict, page, where);
  }

  private static void assertPage(Verdict verdict, Path page, String where) throws IOException {
    String heading = Files.readString(page).split("<h1[^>]*>|</h1>", 3)[1];
    String expected =
        switch (verdict.code) {
          case 0 -> "No (open )?regression.*";
          case 1 -> "\\d+ open regression.*";
          case 5 -> "The run of \\S+ has no result for " + verdict.missing.size() + " .*";
          default -> "Inconclusive.*|.*(the next runs must decide|is inconclusive).*";
        };
    assertTrue(heading.matches(expected), where + " " + verdict + " " + heading);
  }

  private static Set<String> names(JsonNode all, Predicate<JsonNode> which) {
    return all.valueStream()
        .filter(which)
        .map(it -> it.get("benchmark").asString())
        .collect(Collectors.toSet());
  }

  /** Returns the text of each module's file, after the events since the last run. */
  private Map<String, String> nextResults(int number) {
    day = day.plusDays(new int[] {0, 0, 1, 1, 1, 1, 2, 3, 120}[random.nextInt(9)]);
    String some = List.copyOf(times.keySet()).get(random.nextInt(times.size()));
    switch (number == 0 ? -1 : random.nextInt(14)) {
      case 0, 1 -> times.merge(some, 1.25, (time, factor) -> time * factor);
      case 2 -> times.merge(some, 3.0, (time, factor) -> time * factor);
      case 3, 4 -> times.merge(some, 0.8, (time, factor) -> time * factor);
      case 5 -> times.put((random.nextBoolean() ? "a" : "b") + ".New.added" + number, 70.0);
      case 6 -> times.keySet().removeIf(it -> it.equals(some) && !it.contains("Kept"));
      default -> {}
    }
    Map<String, List<String>> modules = new TreeMap<>();
    times.forEach((name, time) -> {
      double measured = time * Math.exp(0.02 * random.nextGaussian());
      List<List<Double>> raw =
          IntStream.range(0, forks).mapToObj(it -> List.of(measured * (1 + it / 500.0))).toList();
      modules
          .computeIfAbsent(name.substring(0, 1), _ -> new ArrayList<>())
          .add(
              """
              {"benchmark": "%s", "mode": "avgt", "threads": 1,
               "primaryMetric": {"score": %s, "scoreUnit": "us/op", "rawData": %s}}\
              """
                  .formatted(name, measured, raw));
    });
    Map<String, String> texts = new TreeMap<>();
    modules.forEach((module, results) -> texts.put(module, results.toString()));
    return texts;
  }

  private Path written(String name, Map<String, String> modules) throws IOException {
    Path run = Files.createDirectories(folder.resolve(name));
    for (Map.Entry<String, String> module : modules.entrySet()) {
      Files.writeString(run.resolve(module.getKey() + ".json"), module.getValue());
    }
    return run;
  }

  /** Only the times of the files show the order of a day's commits. */
  private void addFiles(Path plain, Map<String, String> modules, int number) throws IOException {
    String commit = Integer.toHexString(random.nextInt(1 << 24)) + "f";
    for (Map.Entry<String, String> module : modules.entrySet()) {
      Path file = plain.resolve("%s-%s-%s.json".formatted(day, commit, module.getKey()));
      Files.writeString(file, module.getValue());
      Files.setLastModifiedTime(file, FileTime.fromMillis(3_600_000L * number));
    }
  }

  private static void succeed(Object... words) {
    Invocation call = call(words);
    assertEquals(0, call.code(), call.err());
  }

  private static Invocation call(Object... words) {
    return Invocation.of(Arrays.stream(words).map(Object::toString).toArray(String[]::new));
  }
}

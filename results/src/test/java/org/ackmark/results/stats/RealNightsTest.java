package org.ackmark.results.stats;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Replays real histories, which are not part of this repository, so it runs only on request. {@code
 * -Dresults.series=DIR} names a directory of CSV files. Each has a column of dates, and one for
 * each benchmark with a heading such as {@code Map.get ops/s}.
 *
 * <p>Each failed run is accepted at once, and counts as false if the next five lie within the
 * margin of the last 20. A step is a lasting slowdown of 20 %.
 *
 * <p>The rule was fitted to the histories in these repositories on GitHub:
 * enso-org/engine-benchmark-results (313a2cf), open-telemetry/opentelemetry-java (e19c0023a9,
 * 56aea102d7), apache/groovy (8ed7d2a576), apache/otava (1ceb153, from TigerBeetle and Nyrkiö),
 * benchmark-action/github-action-benchmark (28787ca0), redis/jedis (de31accd1c) and
 * partiql/partiql-lang-kotlin (46b9f0623).
 */
@Tag("deep")
class RealNightsTest {
  private static final double MARGIN = Math.log(1.1);
  private static final int STEADY = 28;

  private final Map<String, Integer> counts = new TreeMap<>();

  @Test
  void shouldRarelyBeRedWithoutALastingLoss() throws IOException {
    for (Path file : files()) {
      List<double[]> suite = costs(file);
      replay(suite);
      plant(suite, 6, "found if planted in every sixth");
      plant(suite, suite.size(), "found if planted alone");
      System.out.println("up to " + file.getFileName() + ": " + counts);
    }
    assertTrue(counts.get("red without a lasting loss") <= 0.016 * counts.get("nights"));
  }

  private void replay(List<double[]> suite) {
    List<List<Integer>> restarts =
        suite.stream().<List<Integer>>map(_ -> new ArrayList<>()).toList();
    Set<List<Integer>> alarms = new HashSet<>();
    for (int night = 0; night < suite.getFirst().length; night++) {
      Map<Integer, Nights> judged = new HashMap<>();
      boolean open = false;
      for (int i = 0; i < suite.size(); i++) {
        double[] costs = known(suite.get(i), night + 1);
        if (!Double.isNaN(suite.get(i)[night])) {
          open |= costs.length <= Nights.LASTING;
          if (costs.length > Nights.LASTING) {
            judged.put(i, new Nights(costs, restarts.get(i), MARGIN));
          }
        }
      }
      NightlyRule rule = new NightlyRule(judged.values());
      boolean red = false;
      boolean lasting = false;
      for (var each : judged.entrySet()) {
        open |= rule.judge(each.getValue()).suspect();
        if (rule.judge(each.getValue()).failingRuns() > 0) {
          double[] all = known(suite.get(each.getKey()), Integer.MAX_VALUE);
          int run = each.getValue().size - 1;
          red = true;
          lasting |= at(0.5, all, run + 1, run + 6) - at(0.5, all, run - 20, run) > MARGIN;
          restarts.get(each.getKey()).add(Nights.beginning(all, run, MARGIN));
          alarms.add(List.of(each.getKey(), run));
        }
      }
      count("nights", true);
      count("red without a lasting loss", red && !lasting);
      count("passed after the first ten", night >= 10 && !red && !open);
    }
    IntStream.range(0, suite.size())
        .forEach(i ->
            countSteps(
                known(suite.get(i), Integer.MAX_VALUE), run -> alarms.contains(List.of(i, run))));
  }

  private void countSteps(double[] costs, IntPredicate failed) {
    for (int run = 5; run + 10 <= costs.length; run++) {
      if (at(0.5, costs, run, run + 10) - at(0.5, costs, run - 10, run) > Math.log(1.2)
          && at(0, costs, run, run + 5) > at(1, costs, run - 5, run)) {
        count("steps", true);
        count("steps found", IntStream.range(run, run + 5).anyMatch(failed));
        run += 4;
      }
    }
  }

  private void plant(List<double[]> all, int trials, String name) {
    List<double[]> suite =
        all.stream()
            .filter(it -> all.size() > 1 && known(it, STEADY + 3).length == STEADY + 3)
            .toList();
    for (int planted = 0; planted < suite.size(); planted++) {
      boolean found = false;
      for (int runs = STEADY + 1; runs <= STEADY + 3; runs++) {
        List<Nights> night = new ArrayList<>();
        for (int i = 0; i < suite.size(); i++) {
          double[] costs = known(suite.get(i), runs);
          double loss = (i - planted) % trials == 0 ? -Math.log(0.7) : 0;
          IntStream.range(STEADY, runs).forEach(run -> costs[run] += loss);
          night.add(new Nights(costs, List.of(), MARGIN));
        }
        found |= new NightlyRule(night).judge(night.get(planted)).failingRuns() > 0;
      }
      count(name, found);
    }
  }

  private void count(String name, boolean happened) {
    counts.merge(name, happened ? 1 : 0, Integer::sum);
  }

  private static double at(double share, double[] costs, int from, int to) {
    return Quartiles.quantile(
        Arrays.stream(costs, Math.clamp(from, 0, costs.length - 1), Math.min(to, costs.length))
            .sorted()
            .toArray(),
        share);
  }

  private static double[] known(double[] costs, int nights) {
    return Arrays.stream(costs).limit(nights).filter(Double::isFinite).toArray();
  }

  private static List<double[]> costs(Path file) throws IOException {
    List<String[]> rows = Files.readAllLines(file).stream().map(it -> it.split(",", -1)).toList();
    return IntStream.range(1, rows.getFirst().length)
        .mapToObj(column ->
            rows.stream()
                .skip(1)
                .mapToDouble(row ->
                    row[column].isEmpty() ? Double.NaN : Math.log(Double.parseDouble(row[column])))
                .map(it -> rows.getFirst()[column].contains(" ops/") ? -it : it)
                .toArray())
        .toList();
  }

  /** A team that accepts nothing. Each benchmark alone loses 20 or 30 % from night 29 on. */
  @Test
  void shouldNotLetARegressionPassAgainThatNobodyFixed() throws IOException {
    for (Path file : files()) {
      List<double[]> suite =
          costs(file).stream()
              .filter(it -> DoubleStream.of(it).allMatch(Double::isFinite))
              .toList();
      if (!suite.isEmpty()) {
        countAlarms(suite, "if the third is accepted", Integer.MAX_VALUE);
        countAlarms(suite, "if none is accepted", 0);
      }
      suite.stream()
          .filter(it -> it.length >= STEADY + 40)
          .forEach(costs -> {
            plantLasting(costs, -Math.log(0.8));
            plantLasting(costs, -Math.log(0.7));
          });
    }
    System.out.println("a team that waits: " + counts);
    assertTrue(counts.get("passed again") <= 0.02 * counts.get("failed"));
  }

  private void countAlarms(List<double[]> suite, String team, int acceptsUntil) {
    String codes = exitCodes(suite, acceptsUntil);
    codes.chars().forEach(code -> count("red nights " + team, code == '1'));
    codes
        .replaceAll("1{3,}", "")
        .chars()
        .forEach(code -> count("red nights in spells under three " + team, code == '1'));
  }

  private void plantLasting(double[] costs, double loss) {
    double[] slow =
        IntStream.range(0, STEADY + 40)
            .mapToDouble(n -> costs[n] + (n < STEADY ? 0 : loss))
            .toArray();
    double before = Math.max(at(5 / 9.0, slow, 0, 10), at(5 / 9.0, slow, STEADY - 10, STEADY));
    if (IntStream.of(0, 10, 20, 30)
        .allMatch(n -> at(5 / 9.0, slow, STEADY + n, STEADY + n + 10) - before >= 1.5 * MARGIN)) {
      String codes = exitCodes(List.of(slow), STEADY).substring(STEADY);
      count("failed", codes.contains("1"));
      count("passed again", codes.matches(".*1.*0.*"));
      int fixed = STEADY + 10;
      System.arraycopy(costs, fixed, slow, fixed, slow.length - fixed);
      String after = exitCodes(List.of(slow), STEADY).substring(fixed - 1);
      count("fixed while red", after.startsWith("1"));
      count("passed the night after the fix", after.startsWith("10"));
      count("passed within three nights of the fix", after.matches("1.?.?0.*"));
    }
  }

  /**
   * Returns a digit for each night. Before {@code acceptsUntil}, the third red night in a row is
   * accepted.
   */
  private static String exitCodes(List<double[]> suite, int acceptsUntil) {
    List<BenchmarkTrack> tracks = suite.stream().map(_ -> new BenchmarkTrack(MARGIN)).toList();
    StringBuilder codes = new StringBuilder();
    for (int night = 0, red = 0; night < suite.getFirst().length; night++) {
      for (int i = 0; i < tracks.size(); i++) {
        tracks.get(i).add(night, suite.get(i)[night]);
      }
      BenchmarkTrack.judge(tracks);
      Map<Standing.State, List<BenchmarkTrack>> byState =
          Groups.by(
              tracks, it -> it.standing().map(Standing::state).orElse(Standing.State.SUSPECT));
      red = byState.containsKey(Standing.State.FAILED) ? red + 1 : 0;
      codes.append(
          red > 0
              ? 1
              : byState.containsKey(Standing.State.SUSPECT)
                      || byState.containsKey(Standing.State.RECOVERING)
                      || byState.containsKey(Standing.State.UNCERTAIN)
                  ? 3
                  : 0);
      if (red == 3 && night < acceptsUntil) {
        byState.get(Standing.State.FAILED).forEach(it -> it.accept(false));
        red = 0;
      }
    }
    return codes.toString();
  }

  private static List<Path> files() {
    String folder = System.getProperty("results.series", "");
    assumeFalse(folder.isEmpty(), "SKIPPED: no -Dresults.series");
    return RunDirectory.entries(Path.of(folder), it -> it.toString().endsWith(".csv"));
  }
}

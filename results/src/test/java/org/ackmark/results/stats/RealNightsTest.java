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
import java.util.stream.IntStream;
import org.ackmark.results.Quartiles;
import org.ackmark.results.files.RunDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Replays public histories for FIGURES.md, which defines the counts. {@code -Dresults.series=DIR}
 * names a directory of CSV files. Each has a column of dates, and one for each benchmark with a
 * heading such as {@code Map.get ops/s}.
 */
@Tag("deep")
class RealNightsTest {
  private static final double MARGIN = Math.log(1.1);
  private static final int STEADY = 28;

  private final Map<String, Integer> counts = new TreeMap<>();

  @Test
  void shouldRarelyBeRedWithoutALastingLoss() throws IOException {
    String folder = System.getProperty("results.series", "");
    assumeFalse(folder.isEmpty(), "SKIPPED: no -Dresults.series");
    for (Path file : RunDirectory.entries(Path.of(folder), it -> it.toString().endsWith(".csv"))) {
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
}

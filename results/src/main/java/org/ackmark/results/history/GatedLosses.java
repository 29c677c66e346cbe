package org.ackmark.results.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.DoubleStream;
import org.ackmark.results.Quartiles;
import org.ackmark.results.compare.Margin;
import org.ackmark.results.stats.NightlyRule;
import org.ackmark.results.stats.Nights;

/** Replays the nightly gate, so that a history names the same first bad runs. Pure. */
final class GatedLosses {
  private final double[] costs;
  private final List<Integer> restarts = new ArrayList<>();
  private final NavigableSet<Integer> firstBad = new TreeSet<>();

  private GatedLosses(Series series) {
    double[] all =
        series.validSessions().stream()
            .mapToDouble(it -> (series.higherIsBetter() ? -1 : 1) * Math.log(it.value()))
            .toArray();
    this.costs = DoubleStream.of(all).allMatch(Double::isFinite) ? all : new double[0];
  }

  /**
   * Returns for each series the valid runs with which a loss began that failed the gate, and
   * lasted.
   */
  static List<NavigableSet<Integer>> of(List<Series> series) {
    List<GatedLosses> all = series.stream().map(GatedLosses::new).toList();
    for (int later = all.stream().mapToInt(it -> it.costs.length).max().orElse(0);
        later >= 0;
        later--) {
      Map<GatedLosses, Nights> night = new LinkedHashMap<>();
      for (GatedLosses each : all) {
        if (each.costs.length - later > Nights.LASTING) {
          double[] soFar = Arrays.copyOf(each.costs, each.costs.length - later);
          night.put(each, new Nights(soFar, each.restarts, Margin.DEFAULT.log()));
        }
      }
      NightlyRule rule = new NightlyRule(night.values());
      night.forEach((each, nights) -> each.note(nights, rule.judge(nights)));
    }
    return all.stream().map(it -> it.firstBad).toList();
  }

  private void note(Nights nights, NightlyRule.Judgement found) {
    int run = nights.size - 1;
    double[] next = Arrays.copyOfRange(costs, run, Math.min(costs.length, run + Nights.LASTING));
    if (found.failingRuns() > 0
        && Quartiles.midmean(next) > nights.reference().level() + nights.margin) {
      firstBad.add(nights.size - found.badRuns());
      restarts.add(
          Math.max(nights.size - found.badRuns(), Nights.beginning(costs, run, nights.margin)));
    }
  }
}

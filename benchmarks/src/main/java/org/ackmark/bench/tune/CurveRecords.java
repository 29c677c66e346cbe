package org.ackmark.bench.tune;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.results.judge.tune.KnobCurve;
import org.ackmark.results.model.Slo;
import org.ackmark.wal.WalOptions;

/**
 * Converts the tuner's load test results into curves that show how response time depends on each
 * log parameter. The curves are saved in the result file and plotted in the report.
 */
record CurveRecords(TrialTable table, Candidate chosen) {
  /** Two values show a direction, three a curve. */
  private static final int MIN_POINTS_BESIDE = 3;

  /** Returns the curves through the choice, then those of other settings, then the variants. */
  List<KnobCurve> all() {
    List<Candidate> ranking = table.ranking().stream().filter(this::hasTimes).toList();
    List<Candidate> chosenFirst = Stream.concat(Stream.of(chosen), ranking.stream()).toList();
    List<KnobCurve> curves = new ArrayList<>();
    Set<List<Candidate>> seen = new HashSet<>();
    for (Candidate each : chosenFirst) {
      table
          .curves(each)
          .forEach((knob, curve) -> {
            List<Candidate> tried = curve.stream().filter(this::hasTimes).toList();
            int minPoints = each.equals(chosen) ? 2 : MIN_POINTS_BESIDE;
            if (tried.size() >= minPoints && seen.add(tried)) {
              curves.add(curve(knob, tried));
            }
          });
    }
    List<KnobCurve.Point> variants = variants(chosenFirst);
    if (variants.size() > 1) {
      curves.add(new KnobCurve("variant", "the best of each", rate(ranking), variants));
    }
    return curves;
  }

  private boolean hasTimes(Candidate candidate) {
    return table.tried().contains(candidate)
        && table.of(candidate).stream().noneMatch(LoadTestResult::failed);
  }

  private KnobCurve curve(SearchKnob knob, List<Candidate> tried) {
    List<KnobCurve.Point> points = new ArrayList<>();
    boolean numeric =
        knob.isNumeric()
            && tried.stream()
                .noneMatch(each -> knob.value(each.options()) == WalOptions.AUTO_DELAY);
    for (Candidate each : tried) {
      Long value = numeric ? knob.value(each.options()) : null;
      points.add(point(each, knob.text(each.options()), value));
    }
    // The first may have no delay, and then does not show the siblings of the others.
    return new KnobCurve(knob.key(), tried.getLast().titleWithout(knob), rate(tried), points);
  }

  private List<KnobCurve.Point> variants(List<Candidate> chosenFirst) {
    List<KnobCurve.Point> points = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (Candidate each : chosenFirst) {
      String name = each.shortTitle();
      if (hasTimes(each) && seen.add(name)) {
        points.add(point(each, name, null));
      }
    }
    return points;
  }

  private long rate(List<Candidate> tried) {
    return table.of(tried.getFirst()).getFirst().ratePerSecond();
  }

  private KnobCurve.Point point(Candidate candidate, String label, Long value) {
    List<LoadTestResult> trials = table.of(candidate);
    return new KnobCurve.Point(
        label,
        value,
        table.ns(candidate, Slo.Statistic.P50),
        table.ns(candidate, Slo.Statistic.P99),
        trials.size(),
        trials.stream().anyMatch(LoadTestResult::held),
        candidate.equals(chosen),
        table.limitedNs(candidate));
  }
}

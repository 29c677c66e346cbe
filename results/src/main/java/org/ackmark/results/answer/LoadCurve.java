package org.ackmark.results.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.results.BackgroundPlace;
import org.ackmark.results.Metric;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.Status;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.tradeoff.LoadNames;
import org.ackmark.results.tradeoff.LoadRanking;
import org.ackmark.results.verdict.CountedSyncs;

/**
 * The response times of one log at each offered rate. Immutable.
 *
 * @param steps by rising rate; not empty
 */
public record LoadCurve(String name, List<Summary> steps) {
  private static final int MAX_NAMED = 4;

  /** Returns the curves of a load, the safest first. A log that skipped syncs has none. */
  public static List<LoadCurve> of(LoadNames names, List<Observation> observations) {
    List<Observation> offered = offered(observations);
    if (offered.stream().anyMatch(it -> BackgroundPlace.of(it.point()) != BackgroundPlace.ALONE)) {
      return List.of(); // such a run asks another question
    }
    List<LoadCurve> curves = new ArrayList<>();
    Groups.by(Summary.of(offered), it -> LoadNames.withoutRate(it.point()))
        .forEach((row, steps) ->
            curves.add(
                new LoadCurve(
                    names.of(row),
                    steps.stream()
                        .sorted(Comparator.comparingDouble(it -> it.point().offeredPerSecond()))
                        .toList())));
    curves.sort(
        Comparator.comparing(
            it -> it.steps.getFirst().point().guarantee(), Comparator.reverseOrder()));
    return curves;
  }

  private static List<Observation> offered(List<Observation> observations) {
    Set<String> broken = CountedSyncs.violations(observations).keySet();
    return observations.stream()
        .filter(it -> it.point().offeredPerSecond() > 0 && !broken.contains(it.point().variant()))
        .toList();
  }

  /**
   * Returns one sentence that compares the logs; empty for fewer than two. At given rates, it ranks
   * them under the heaviest load that one sustains. Otherwise it has the highest rate of each.
   */
  public static Optional<String> comparison(LoadNames names, List<Observation> observations) {
    List<LoadCurve> curves = of(names, observations);
    if (!curves.isEmpty() && LoadRanking.appliesTo(names)) {
      List<LoadRanking> all = LoadRanking.of(names, offered(observations));
      return Optional.of(
          all.reversed().stream()
              .filter(it -> it.rows().getFirst().sustained())
              .findFirst()
              .orElse(all.getFirst())
              .sentence());
    }
    return curves.size() < 2
        ? Optional.empty()
        : Optional.of(
            Phrases.first(MAX_NAMED, "; ", curves.stream().map(LoadCurve::words).toList()) + ".");
  }

  /** Returns null if a step has too few commits for a p99. */
  public static Double p99Ns(Summary step) {
    return step.metrics().get(Metric.RESPONSE_P99_NS.label());
  }

  public static boolean isSustained(Summary step) {
    return step.worst() == Status.OK || step.worst() == Status.DISTURBED;
  }

  /** Any success after a missed rate was luck. */
  private String words() {
    List<Summary> held = steps.stream().takeWhile(LoadCurve::isSustained).toList();
    if (held.isEmpty()) {
      return "%s %s %s"
          .formatted(
              name,
              steps.getFirst().worst() == Status.MISSED ? "cannot sustain" : "has no result at",
              rate(steps.getFirst()));
    }
    Summary highest = held.getLast();
    Summary lowest = held.getFirst();
    return name
        + " sustains "
        + rate(highest)
        + (p99Ns(highest) == null ? "" : " with a p99 of " + time(highest))
        + (held.size() == 1 || p99Ns(lowest) == null
            ? ""
            : ", and %s with %s".formatted(rate(lowest), time(lowest)));
  }

  private static String time(Summary step) {
    return Quantities.time(p99Ns(step)) + (step.trusted() ? "" : " (disturbed)");
  }

  private static String rate(Summary step) {
    return Quantities.rate(step.point().offeredPerSecond()) + "/s";
  }
}

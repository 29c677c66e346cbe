package org.ackmark.results.judge.compare;

import java.util.Comparator;
import java.util.List;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;

/**
 * One step of an open regression. A benchmark that is failing already can become slower again.
 * Immutable.
 *
 * @param percent the change of the metric in this step alone
 * @param isNew whether the latest run is the first that fails because of it
 */
public record Slowdown(RunLabel lastGood, RunLabel firstBad, double percent, boolean isNew) {
  private static final int MAX_NAMED = 5;

  /** Names the runs and commits of at least one step: a new one first, then the largest. */
  public static String sentence(List<Slowdown> steps) {
    if (steps.size() == 1) {
      return "the first bad run is " + steps.getFirst().runs();
    }
    List<String> named =
        steps.stream()
            .sorted(
                Comparator.comparing((Slowdown step) -> !step.isNew)
                    .thenComparingDouble(step -> -Math.abs(Math.log1p(step.percent / 100))))
            .map(step -> Quantities.change(step.percent) + " in " + step.runs())
            .toList();
    return "it got worse in %s steps: %s"
        .formatted(steps.size(), Phrases.first(MAX_NAMED, "; ", named));
  }

  /** Returns this step as a later run sees it. */
  public Slowdown known() {
    return new Slowdown(lastGood, firstBad, percent, false);
  }

  private String runs() {
    return runs(lastGood, firstBad);
  }

  static String runs(RunLabel lastGood, RunLabel firstBad) {
    return lastGood.commit() == null || firstBad.commit() == null
        ? firstBad.text() + ", after " + lastGood.text()
        : "%s, after %s (commits %.8s..%.8s)"
            .formatted(firstBad.day(), lastGood.day(), lastGood.commit(), firstBad.commit());
  }
}

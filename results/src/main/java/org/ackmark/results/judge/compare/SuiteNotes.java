package org.ackmark.results.judge.compare;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.results.judge.tradeoff.RowNames;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.stats.Nights;

/** What a night says about a suite as a whole. Pure. */
final class SuiteNotes {
  private static final int MIN_MOVED = 4;
  private static final int MAX_NAMED = 3;

  private SuiteNotes() {}

  /**
   * Says how many benchmarks are steady enough for a limit of their margin, and names the others,
   * worst first.
   */
  static String guarded(List<Effect> judged) {
    List<Effect> known = judged.stream().filter(it -> it.detectablePercent() != null).toList();
    RowNames names = new RowNames(judged.stream().map(Effect::point).toList());
    List<String> wider =
        known.stream()
            .filter(it -> it.detectablePercent() >= it.marginPercent() + 0.5)
            .sorted(Comparator.comparing(Effect::detectablePercent).reversed())
            .map(it ->
                names.withLoad(it.point()) + " to " + EffectCells.limit(it, it.detectablePercent()))
            .toList();
    Set<Double> margins = judged.stream().map(Effect::marginPercent).collect(Collectors.toSet());
    String margin =
        margins.size() == 1
            ? Quantities.percent(margins.iterator().next()).replace(".0 ", " ")
            : "their margins";
    return "%s of %s shown to be steady enough for a limit of %s"
            .formatted(
                known.size() - wider.size(), Quantities.count(judged.size(), "benchmark"), margin)
        + (wider.isEmpty()
            ? ""
            : "; noise widens the limit of " + Phrases.first(MAX_NAMED, ", ", wider));
  }

  /**
   * Names the latest of the last three runs in which most benchmarks moved beyond the margin, in
   * one direction.
   */
  static Optional<String> moved(Collection<BenchmarkSeries> suite) {
    for (int age = 1; age <= Nights.LASTING; age++) {
      int back = age;
      for (int sign : new int[] {1, -1}) {
        List<BenchmarkSeries> moved =
            suite.stream().filter(it -> sign * it.step(back) > it.margin).toList();
        if (moved.size() >= MIN_MOVED && 2 * moved.size() > suite.size()) {

          return Optional.of(
              "%s of %s benchmarks became %s together on %s: look for one cause, such as the machine or the JDK"
                  .formatted(
                      moved.size(),
                      suite.size(),
                      sign > 0 ? "slower" : "faster",
                      moved.getFirst().dayOf(age)));
        }
      }
    }
    return Optional.empty();
  }
}

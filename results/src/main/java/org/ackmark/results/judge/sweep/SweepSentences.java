package org.ackmark.results.judge.sweep;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.results.judge.sweep.Sweep.Line;
import org.ackmark.results.judge.sweep.Sweep.Panel;
import org.ackmark.results.stats.RatioFamily;

/** States the result of a sweep, with a sentence for each of its first curves. Immutable. */
record SweepSentences(Sweep sweep) {
  /** More would only repeat the table. */
  private static final int MAX_SENTENCES = 4;

  List<String> all() {
    RatioFamily family =
        new RatioFamily(
            sweep.panels().stream()
                .flatMap(panel -> statements(panel).stream())
                .flatMap(it -> it.ratios().stream())
                .toList());
    List<List<String>> byPanel =
        sweep.panels().stream()
            .sorted(
                Comparator.comparingInt(panel ->
                    -panel.steps().mapToInt(it -> it.row().point().writers()).max().orElse(0)))
            .map(
                panel -> statements(panel).stream().map(it -> sentence(panel, it, family)).toList())
            .toList();
    List<String> sentences = byPanel.stream().flatMap(List::stream).toList();
    if (sentences.size()
        > MAX_SENTENCES) { // each panel gets its first sentence before any gets a second
      sentences =
          IntStream.range(0, MAX_SENTENCES)
              .boxed()
              .flatMap(i -> byPanel.stream().flatMap(own -> own.stream().skip(i).limit(1)))
              .limit(MAX_SENTENCES)
              .toList();
    }
    return sentences.isEmpty()
        ? List.of(
            "Too few results are reliable to show the effect of %s.".formatted(sweep.axisName()))
        : sentences;
  }

  private List<Statement> statements(Panel panel) {
    List<Line> curves = panel.curves();
    List<Statement> rivalries =
        curves.stream()
            .skip(1)
            .<Statement>map(line -> new Crossover(line, curves.getFirst()))
            .filter(it -> sweep.axis().kind() == Axis.Kind.LOAD && it.isPossible())
            .toList();
    return rivalries.isEmpty()
        ? curves.stream()
            .<Statement>map(line -> new Trend(line, panel))
            .filter(Statement::isPossible)
            .toList()
        : rivalries;
  }

  private static String sentence(Panel panel, Statement statement, RatioFamily family) {
    String conditions = panel.conditions();
    boolean few = statement.ratios().stream().anyMatch(it -> it.low() == null);
    String words = statement.words(family);
    return (conditions.isEmpty()
            ? ""
            : Character.toUpperCase(conditions.charAt(0)) + conditions.substring(1) + ", ")
        + (conditions.isEmpty() ? words.replaceFirst("^in a ", "In a ") : words)
        + (few ? " (too few measurements to tell small differences from noise)." : ".");
  }
}

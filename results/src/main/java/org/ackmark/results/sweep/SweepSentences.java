package org.ackmark.results.sweep;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.results.sweep.Sweep.Line;
import org.ackmark.results.sweep.Sweep.Panel;

/** States the result of a sweep, with a sentence for each of its first curves. Immutable. */
record SweepSentences(Sweep sweep) {
  /** More would only repeat the table. */
  private static final int MAX_SENTENCES = 4;

  List<String> all() {
    List<List<String>> byPanel =
        sweep.panels().stream()
            .sorted(
                Comparator.comparingInt(panel ->
                    -panel.steps().mapToInt(it -> it.row().point().writers()).max().orElse(0)))
            .map(panel -> statements(panel).stream().map(it -> sentence(panel, it)).toList())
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
        ? List.of("No answer on %s: too few results are reliable.".formatted(sweep.axisName()))
        : sentences;
  }

  private List<String> statements(Panel panel) {
    List<Line> curves = panel.curves();
    List<String> rivalries =
        sweep.axis().kind() != Axis.Kind.LOAD
            ? List.of()
            : curves.stream()
                .skip(1)
                .flatMap(line -> new Crossover(line, curves.getFirst()).statement().stream())
                .toList();
    return rivalries.isEmpty()
        ? curves.stream().flatMap(line -> new Trend(line, panel).statement().stream()).toList()
        : rivalries;
  }

  private static String sentence(Panel panel, String statement) {
    String conditions = panel.conditions();
    boolean few =
        panel.steps().anyMatch(step -> step.hasReliableRate() && step.row().summary().used() < 3);
    return (conditions.isEmpty()
            ? ""
            : Character.toUpperCase(conditions.charAt(0)) + conditions.substring(1) + ", ")
        + statement
        + (few ? " (too few measurements to tell small differences from noise)." : ".");
  }
}

package org.ackmark.results.sweep;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.sweep.Sweep.Line;
import org.ackmark.results.sweep.Sweep.Step;
import org.ackmark.results.text.Phrases;

/** Says under which loads one log is faster than another. Immutable. */
record Crossover(Line line, Line base) {
  private record Ratio(Axis.Value at, PairedRatio ratio) {
    int sign() {
      return !ratio.toldApart() ? 0 : ratio.above() ? 1 : -1;
    }

    String words() {
      return "%s times as fast %s".formatted(ratio.factor(), at.words());
    }
  }

  /** Returns empty unless both logs have reliable rates under at least two loads. */
  Optional<String> statement() {
    List<Ratio> ratios = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (Step step : line.steps()) {
      base.at(step.value())
          .filter(it -> it.hasReliableRate() && step.hasReliableRate())
          .flatMap(step::ratioTo)
          .ifPresentOrElse(
              it -> ratios.add(new Ratio(step.value(), it)),
              () -> unknown.add(step.value().words()));
    }
    return ratios.size() < 2
        ? Optional.empty()
        : Optional.of(
            comparison(ratios)
                + (unknown.isEmpty()
                    ? ""
                    : "; there is no reliable result " + Phrases.listed("or", unknown)));
  }

  private String comparison(List<Ratio> ratios) {
    List<Ratio> clear = ratios.stream().filter(it -> it.sign() != 0).toList();
    if (clear.isEmpty()) {
      return "no significant difference was found between %s and %s (%s)"
          .formatted(
              line.name(),
              base.name(),
              PairedRatio.span(ratios.stream().map(Ratio::ratio).toList()));
    }
    Ratio last = ratios.getLast();
    List<Ratio> tail =
        ratios.reversed().stream().takeWhile(it -> it.sign() == last.sign()).toList().reversed();
    String verdict =
        "%s is %s than %s"
            .formatted(line.name(), last.sign() > 0 ? "faster" : "slower", base.name());
    if (tail.size() == ratios.size()) {
      return "%s throughout: %s, and %s"
          .formatted(verdict, ratios.getFirst().words(), last.words());
    }
    if (last.sign() == 0 || tail.size() == 1) {
      return "compared with %s, %s is %s%s"
          .formatted(
              base.name(),
              line.name(),
              listed(clear),
              clear.size() < ratios.size() ? "; elsewhere the difference is not significant" : "");
    }
    List<Ratio> earlier = clear.subList(0, clear.size() - tail.size());
    return "%s from %s on, and %s%s"
        .formatted(
            verdict,
            tail.getFirst().at.words().replaceFirst("^with ", ""),
            last.words(),
            earlier.isEmpty() ? "" : "; it is " + listed(earlier));
  }

  private static String listed(List<Ratio> ratios) {
    return Phrases.listed("and", ratios.stream().map(Ratio::words).toList());
  }
}

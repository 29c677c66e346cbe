package org.ackmark.results.judge.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.sweep.Sweep.Line;
import org.ackmark.results.judge.sweep.Sweep.Step;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.stats.RatioFamily;

/** Says under which loads one log is faster than another. Immutable. */
record Crossover(Line line, Line base) implements Statement {
  /** The sign is 0 unless the ratio differs from 1. */
  private record Ratio(Axis.Value at, PairedRatio ratio, int sign) {
    String words() {
      return "%s times as fast %s".formatted(ratio.factor(), at.words());
    }

    /** Returns whether its whole interval lies further from 1 than the other's. */
    boolean exceeds(Ratio other) {
      return ratio.low() != null
          && other.ratio.low() != null
          && (sign > 0 ? ratio.low() > other.ratio.high() : ratio.high() < other.ratio.low());
    }
  }

  @Override
  public boolean isPossible() {
    return ratios().size() >= 2;
  }

  @Override
  public List<PairedRatio> ratios() {
    return line.steps().stream().flatMap(step -> ratio(step).stream()).toList();
  }

  private Optional<PairedRatio> ratio(Step step) {
    return base.at(step.value())
        .filter(it -> it.hasReliableRate() && step.hasReliableRate())
        .flatMap(step::ratioTo);
  }

  @Override
  public String words(RatioFamily family) {
    List<Ratio> ratios = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (Step step : line.steps()) {
      ratio(step)
          .ifPresentOrElse(
              it ->
                  ratios.add(
                      new Ratio(step.value(), it, !family.differs(it) ? 0 : it.above() ? 1 : -1)),
              () -> unknown.add(step.value().words()));
    }
    return comparison(ratios)
        + (unknown.isEmpty()
            ? ""
            : "; there is no reliable result " + Phrases.listed("or", unknown));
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
      return "%s throughout: %s, %sand %s"
          .formatted(verdict, ratios.getFirst().words(), peak(tail), last.words());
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
    return "%s from %s on, %sand %s%s"
        .formatted(
            verdict,
            tail.getFirst().at.words().replaceFirst("^with ", ""),
            peak(tail),
            last.words(),
            earlier.isEmpty() ? "" : "; it is " + listed(earlier));
  }

  /** Returns a clause for a lead that is clearly largest between the ends; otherwise nothing. */
  private static String peak(List<Ratio> lead) {
    return lead.stream()
        .max(Comparator.comparingDouble(it -> it.sign * it.ratio.estimate()))
        .filter(it -> it.exceeds(lead.getLast()) && it.exceeds(lead.getFirst()))
        .map(it -> it.words() + ", ")
        .orElse("");
  }

  private static String listed(List<Ratio> ratios) {
    return Phrases.listed("and", ratios.stream().map(Ratio::words).toList());
  }
}

package org.ackmark.results.sweep;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.Status;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.sweep.Sweep.Line;
import org.ackmark.results.sweep.Sweep.Panel;
import org.ackmark.results.sweep.Sweep.Step;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.tradeoff.Tradeoff;

/** Says how one log changes along the axis. Immutable. */
final class Trend {
  private static final int MAX_NAMED = 4;

  /** Latencies are noisy, so a smaller change is not worth a mention. */
  private static final double NOTABLE_LATENCY = 2;

  private final Line line;
  private final Panel panel;
  private final List<Step> reliable;

  Trend(Line line, Panel panel) {
    this.line = line;
    this.panel = panel;
    this.reliable = line.steps().stream().filter(Step::hasReliableRate).toList();
  }

  /** Returns empty unless there is something reliable to compare. */
  Optional<String> statement() {
    Map<Step, PairedRatio> ratios = new LinkedHashMap<>();
    List<Step> stopped = new ArrayList<>();
    List<Step> unknown = new ArrayList<>();
    for (Step step : line.steps()) {
      if (step.hasRate()
          && step.row().hasStopped()
          && (step.hasReliableRate() || needsAllReplicas(step))) {
        stopped.add(step);
      } else if (!step.hasReliableRate()) {
        unknown.add(step);
      } else if (!step.value().equals(base().value())) {
        ratio(step).ifPresentOrElse(it -> ratios.put(step, it), () -> unknown.add(step));
      }
    }
    if (ratios.isEmpty() && stopped.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Phrases.joined(
            "; ",
            speed(ratios),
            stopped.isEmpty()
                ? ""
                : "%s acknowledges nothing %s"
                    .formatted(ratios.isEmpty() ? line.name() : "it", places(stopped)),
            ratios.isEmpty() ? "" : remark(ratios.keySet()),
            unknown.isEmpty() ? "" : "there is no reliable result " + places(unknown)));
  }

  /** No disturbance is needed to explain that such a quorum stops. */
  private static boolean needsAllReplicas(Step step) {
    return Replication.of(step.row().point())
        .filter(on -> on.writeQuorum() == on.replicas())
        .isPresent();
  }

  private boolean isAlongFaults() {
    return line.steps().getFirst().value().equals(Axes.HEALTHY);
  }

  private Step base() {
    return (isAlongFaults() ? line.steps() : reliable).getFirst();
  }

  private Optional<PairedRatio> ratio(Step step) {
    return isAlongFaults() ? Optional.ofNullable(step.row().ratio()) : step.ratioTo(base());
  }

  private String speed(Map<Step, PairedRatio> ratios) {
    Map<Boolean, List<Step>> isClear =
        ratios.keySet().stream()
            .collect(
                Collectors.partitioningBy(
                    it -> ratios.get(it).toldApart() || ratios.get(it).low() == null));
    List<String> changes = new ArrayList<>();
    for (Step step : named(isClear.get(true), ratios)) {
      String factor = ratios.get(step).factor();
      changes.add(
          changes.isEmpty()
              ? "%s is %s times as fast %s as %s"
                  .formatted(line.name(), factor, step.value().words(), base().value().words())
              : "%s times as fast %s".formatted(factor, step.value().words()));
    }
    List<Step> alike = isClear.get(false);
    if (alike.isEmpty()) {
      return joined(changes);
    }
    String span = PairedRatio.span(alike.stream().map(ratios::get).toList());
    return changes.isEmpty()
        ? "%s is not significantly faster or slower %s than %s (%s)"
            .formatted(line.name(), places(alike), base().value().words(), span)
        : "%s; there is no significant change %s (%s)"
            .formatted(joined(changes), places(alike), span);
  }

  /** Of many steps, only the ends and the extremes are named. */
  private static List<Step> named(List<Step> steps, Map<Step, PairedRatio> ratios) {
    if (steps.size() <= MAX_NAMED) {
      return steps;
    }
    Comparator<Step> bySpeed = Comparator.comparingDouble(it -> ratios.get(it).estimate());
    List<Step> notable =
        List.of(
            steps.getFirst(),
            Collections.min(steps, bySpeed),
            Collections.max(steps, bySpeed),
            steps.getLast());
    return steps.stream().filter(notable::contains).toList();
  }

  private static String joined(List<String> clauses) {
    return clauses.size() == 2 ? String.join(", and ", clauses) : Phrases.listed("and", clauses);
  }

  /** One remark keeps the sentence readable. */
  private String remark(Collection<Step> steps) {
    return otherLog()
        .or(() -> latency(steps, "a single writer's median latency", Tradeoff::loneP50Ns))
        .or(() -> latency(steps, "its p99", Tradeoff::p99Ns))
        .orElse("");
  }

  private Optional<String> latency(
      Collection<Step> steps, String name, Function<Tradeoff, Long> ns) {
    Long baseNs = ns.apply(base().row());
    if (baseNs == null || base().row().status() != Status.OK) {
      return Optional.empty();
    }
    ToDoubleFunction<Step> change =
        step -> Math.abs(Math.log((double) ns.apply(step.row()) / baseNs));
    return steps.stream()
        .filter(step -> step.row().status() == Status.OK && ns.apply(step.row()) != null)
        .filter(step -> change.applyAsDouble(step) >= Math.log(NOTABLE_LATENCY))
        .max(Comparator.comparingDouble(change))
        .map(step ->
            "%s goes from %s to %s %s"
                .formatted(
                    name,
                    Quantities.time(baseNs),
                    Quantities.time(ns.apply(step.row())),
                    step.value().words()));
  }

  /** Compares the line's start with the fastest of the safest logs that lack the varied setting. */
  private Optional<String> otherLog() {
    Comparator<Line> best =
        Comparator.comparing((Line it) -> it.steps().getFirst().row().point().guarantee())
            .thenComparing(it -> it.steps().getFirst().row().perSecond());
    return panel.lines().stream()
        .filter(it -> isComparable(it.steps().getFirst()))
        .max(best)
        .flatMap(other ->
            base()
                .ratioTo(other.steps().getFirst())
                .filter(PairedRatio::toldApart)
                .map(ratio ->
                    "%s it is %s times as fast as %s"
                        .formatted(base().value().words(), ratio.factor(), other.name())));
  }

  private boolean isComparable(Step other) {
    return other.value() == null
        && other.hasReliableRate()
        && other.row().quorum().equals(base().row().quorum());
  }

  private static String places(List<Step> steps) {
    return Phrases.listed("or", steps.stream().map(step -> step.value().words()).toList());
  }
}

package org.ackmark.results.judge.sweep;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.sweep.Sweep.Line;
import org.ackmark.results.judge.sweep.Sweep.Panel;
import org.ackmark.results.judge.sweep.Sweep.Step;
import org.ackmark.results.judge.tradeoff.RatioCause;
import org.ackmark.results.judge.tradeoff.Tail;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Status;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.stats.RatioFamily;

/** Says how one log changes along the axis. Immutable. */
final class Trend implements Statement {
  private static final int MAX_NAMED = 4;
  private static final int MIN_BLOCKS = 3;

  /** Latencies are noisy, so a smaller change is not worth a mention. */
  private static final double NOTABLE_LATENCY = 2;

  private final Line line;
  private final Panel panel;
  private final Tail tail;
  private final List<Step> reliable;
  private final Map<Step, PairedRatio> ratios = new LinkedHashMap<>();
  private final List<Step> stopped = new ArrayList<>();
  private final List<Step> unknown = new ArrayList<>();

  Trend(Line line, Panel panel) {
    this.line = line;
    this.panel = panel;
    this.tail = Tail.of(panel.steps().map(Step::row).toList());
    this.reliable = line.steps().stream().filter(Step::hasReliableRate).toList();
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
  }

  @Override
  public boolean isPossible() {
    return !ratios.isEmpty() || !stopped.isEmpty();
  }

  @Override
  public List<PairedRatio> ratios() {
    return Stream.concat(ratios.values().stream(), otherLog().flatMap(this::ratioTo).stream())
        .toList();
  }

  @Override
  public String words(RatioFamily family) {
    return Phrases.joined(
        "; ",
        speed(family) + RatioCause.of(otherQuorums()),
        stopped.isEmpty()
            ? ""
            : "%s acknowledges nothing %s"
                .formatted(ratios.isEmpty() ? line.name() : "it", places(stopped)),
        ratios.isEmpty() ? "" : remark(family),
        unknown.isEmpty() ? "" : "there is no reliable result " + places(unknown));
  }

  /** Returns the rows whose ratio comes from another quorum than that of the first. */
  private List<Tradeoff> otherQuorums() {
    return ratios.keySet().stream()
        .map(Step::row)
        .filter(row -> !row.quorum().equals(base().row().quorum()))
        .toList();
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

  private String speed(RatioFamily family) {
    Map<Boolean, List<Step>> isClear =
        ratios.keySet().stream()
            .collect(Collectors.partitioningBy(it -> family.differs(ratios.get(it))));
    List<String> changes = new ArrayList<>();
    for (Step step : named(isClear.get(true))) {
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
    if (changes.isEmpty() && alike.stream().allMatch(it -> ratios.get(it).blocks() == 1)) {
      List<String> seen =
          named(alike).stream()
              .map(it -> ratios.get(it).times() + " " + it.value().words())
              .toList();
      return "in a single measurement, the throughput of %s was %s, relative to that %s"
          .formatted(line.name(), Phrases.listed("and", seen), base().value().words());
    }
    return changes.isEmpty()
        ? "%s is not significantly faster or slower %s than %s (%s)"
            .formatted(line.name(), places(alike), base().value().words(), span)
        : "%s; there is no significant change %s (%s)"
            .formatted(joined(changes), places(alike), span);
  }

  /** Of many steps, only the ends and the extremes are named. */
  private List<Step> named(List<Step> steps) {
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
  private String remark(RatioFamily family) {
    RatioFamily tails =
        new RatioFamily(ratios.keySet().stream().flatMap(it -> p99Ratio(it).stream()).toList());
    return otherLog()
        .flatMap(other ->
            ratioTo(other)
                .filter(family::differs)
                .map(ratio ->
                    "%s it is %s times as fast as %s"
                        .formatted(base().value().words(), ratio.factor(), other.name())))
        .or(() ->
            latency(
                step -> step.row().lone() != null && step.row().lone().used() >= MIN_BLOCKS,
                "a single writer's median latency",
                Tradeoff::loneP50Ns))
        .or(() ->
            latency(
                step -> p99Ratio(step).filter(tails::differs).isPresent(),
                "its " + tail.words(),
                tail::ns))
        .orElse("");
  }

  /** Returns empty unless the blocks of a step agree with the table on which p99 is higher. */
  private Optional<PairedRatio> p99Ratio(Step step) {
    Long ns = tail.ns(step.row());
    Long baseNs = tail.ns(base().row());
    return PairedRatio.of(p99NsByBlock(step), p99NsByBlock(base()))
        .filter(it -> ns != null && baseNs != null && it.low() != null)
        .filter(it -> (it.estimate() > 1) == (ns > baseNs));
  }

  private Map<Integer, Double> p99NsByBlock(Step step) {
    return Summary.used(step.row().samples()).stream()
        .filter(it -> tail.ns(it) != null)
        .collect(Collectors.toMap(Observation::block, tail::ns, Math::max));
  }

  private Optional<String> latency(
      Predicate<Step> tested, String name, Function<Tradeoff, Long> ns) {
    Long baseNs = ns.apply(base().row());
    if (baseNs == null || base().row().status() != Status.OK) {
      return Optional.empty();
    }
    ToDoubleFunction<Step> change =
        step -> Math.abs(Math.log((double) ns.apply(step.row()) / baseNs));
    return ratios.keySet().stream()
        .filter(tested)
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

  /** Returns the fastest of the safest logs that lack the varied setting. */
  private Optional<Line> otherLog() {

    return panel.lines().stream()
        .filter(it -> !ratios.isEmpty() && isComparable(it.steps().getFirst()))
        .max(Comparator.comparing(it -> it.steps().getFirst().row(), Tradeoff.STRENGTH));
  }

  private Optional<PairedRatio> ratioTo(Line other) {
    return base().ratioTo(other.steps().getFirst());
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

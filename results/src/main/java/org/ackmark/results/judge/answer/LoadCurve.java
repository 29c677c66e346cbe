package org.ackmark.results.judge.answer;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.LoadRanking;
import org.ackmark.results.judge.tradeoff.LoadRanking.Row;
import org.ackmark.results.judge.tradeoff.RoundRates;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;

/**
 * The response times of one log at each offered rate. Immutable.
 *
 * @param steps not empty; they are sorted by rising rate
 */
public record LoadCurve(String name, List<Row> steps) {
  private static final int MAX_NAMED = 4;

  public LoadCurve {
    steps = steps.stream().sorted(Comparator.comparingLong(Row::rate)).toList();
  }

  /** Returns the curves of a load, the safest first. A log that skipped syncs has none. */
  public static List<LoadCurve> of(LoadNames names, List<Observation> observations) {
    List<Observation> offered = offered(observations);
    if (offered.stream().anyMatch(it -> BackgroundPlace.of(it.point()) != BackgroundPlace.ALONE)) {
      return List.of(); // such a run asks another question
    }
    return Groups.by(Row.of(offered), it -> it.point().withoutRate()).values().stream()
        .map(steps -> new LoadCurve(names.of(steps.getFirst().point()), steps))
        .sorted(Comparator.comparing(it -> it.point().guarantee(), Comparator.reverseOrder()))
        .toList();
  }

  private static List<Observation> offered(List<Observation> observations) {
    Set<String> broken = CountedSyncs.violations(observations).keySet();
    return observations.stream()
        .filter(it -> it.point().offeredPerSecond() > 0 && !broken.contains(it.point().variant()))
        .toList();
  }

  /**
   * Returns the answer of a load; empty for a single log that was measured once at each rate. At
   * given rates, it ranks the logs under the heaviest load that one sustains. On a ladder of rates,
   * it says which is best in which range. Earlier versions had no common rates, and get the highest
   * rate of each.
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
    List<LoadCurve> held = rivals(names, curves);
    if (names.hasLadder() && held.size() > 1) {
      return Optional.of(new BestRanges(held).sentences());
    }
    return curves.size() < (names.hasLadder() ? 1 : 2)
        ? Optional.empty()
        : Optional.of(
            Phrases.first(
                    MAX_NAMED, "; ", curves.stream().map(it -> it.words(names.slo())).toList())
                + ".");
  }

  /** Several logs are compared only at one record size, the largest. */
  private static List<LoadCurve> rivals(LoadNames names, List<LoadCurve> curves) {
    int largest = curves.stream().mapToInt(it -> it.point().recordBytes()).max().orElse(0);
    boolean oneLog =
        Groups.by(curves, it -> List.of(it.point().variant(), names.log(it.point()))).size() == 1;
    return curves.stream()
        .filter(it -> it.highest().isPresent() && (oneLog || it.point().recordBytes() == largest))
        .toList();
  }

  /** Returns the point of its lowest rate. */
  public Point point() {
    return steps.getFirst().point();
  }

  /** Returns the steps of a ladder, without the rates of the search for an objective after it. */
  public List<Row> ladder() {
    Row first =
        steps.stream()
            .min(Comparator.comparingInt(it -> it.blocks().getFirst().block()))
            .orElseThrow();
    return steps.stream()
        .filter(
            it -> it.equals(first) || (it.rate() > first.rate() && RoundRates.contains(it.rate())))
        .toList();
  }

  public Optional<Row> at(long perSecond) {
    return steps.stream().filter(it -> it.rate() == perSecond).findFirst();
  }

  /**
   * Returns the highest step that was sustained in every block. After a miss, a single success may
   * be luck.
   */
  public Optional<Row> highest() {
    long steady = steps.stream().takeWhile(Row::sustained).count();
    return steps.reversed().stream()
        .filter(it -> it.sustained() && (it.blocks().size() > 1 || steps.indexOf(it) < steady))
        .findFirst();
  }

  /** Returns the heaviest load that was missed above the {@link #highest}; empty if none was. */
  public Optional<Row> overload() {
    return misses().reduce((_, heavier) -> heavier);
  }

  /** Returns a predicate for the lightest miss above the {@link #highest}; empty without one. */
  public Optional<String> firstMiss(Slo slo) {
    return misses().findFirst().map(step -> miss(step, slo));
  }

  /** Returns the lightest load that was missed although the {@link #highest} is above it. */
  public Optional<Row> lowerMiss() {
    long held = highest().map(Row::rate).orElse(0L);
    return steps.stream().filter(it -> it.rate() < held && it.missedBlocks() > 0).findFirst();
  }

  private Stream<Row> misses() {
    long held = highest().map(Row::rate).orElse(0L);
    return steps.stream().filter(it -> it.rate() > held && it.fate(Slo.NONE).fellBehind());
  }

  private static String miss(Row step, Slo slo) {
    return step.sharedMiss(slo)
        .map(it -> "is inconclusive at %s, where its replicas share %s".formatted(rate(step), it))
        .orElse("cannot sustain " + rate(step));
  }

  private String words(Slo slo) {
    Row lowest = steps.getFirst();
    Row highest = highest().orElse(null);
    if (highest == null) {
      return lowest.fate(slo).fellBehind()
          ? name + " " + miss(lowest, slo)
          : name + " has no result at " + rate(lowest);
    }
    return name
        + " sustains "
        + rate(highest)
        + (highest.p99Ns() == null ? "" : " with a p99 of " + time(highest))
        + (highest.equals(lowest) || lowest.p99Ns() == null || !lowest.sustained()
            ? ""
            : ", and %s with %s".formatted(rate(lowest), time(lowest)));
  }

  private static String time(Row step) {
    return Quantities.time(step.p99Ns()) + (step.summary().trusted() ? "" : " (disturbed)");
  }

  private static String rate(Row step) {
    return Quantities.rate(step.rate()) + "/s";
  }
}

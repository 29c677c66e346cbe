package org.ackmark.results.judge.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ackmark.results.judge.tradeoff.LoadRanking.Row;
import org.ackmark.results.judge.tradeoff.RoundRates;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Replication;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.stats.RatioFamily;

/**
 * Decides which of several curves is best in which range of rates. A row is best wherever no other
 * beats it, with a clearly lower p99 or by sustaining much more. Of those, a range takes the rows
 * that stay best the longest, so that it does not change with each run's noise. Immutable.
 */
final class RangeJudge {
  /** The step at which a row saturates varies by one or two between runs. */
  private static final double MUCH_MORE = 1.4;

  private final List<LoadCurve> rows;
  private final List<Long> rates; // the coarse steps, and the highest rate of all
  private final int comparisons;

  /** The rows that are best from the end of the range before, up to this rate. */
  record Range(List<LoadCurve> rows, long toPerSecond) {}

  /** What a row is to survive, and how many of its machines may fail. */
  record Promise(Guarantee guarantee, int machines) {
    static final Comparator<Promise> ORDER =
        Comparator.comparing(Promise::guarantee).thenComparingInt(Promise::machines);

    static Promise of(LoadCurve row) {
      return new Promise(row.point().guarantee(), Replication.mayFail(row.point()));
    }
  }

  /** Takes two or more rows that sustain a rate. */
  RangeJudge(List<LoadCurve> rows) {
    long top = rows.stream().mapToLong(RangeJudge::highest).max().orElseThrow();
    LongStream coarse =
        rows.stream()
            .flatMap(it -> it.ladder().stream())
            .mapToLong(Row::rate)
            .filter(it -> it < top && RoundRates.isCoarse(it));
    this.rows = rows;
    this.rates = LongStream.concat(coarse, LongStream.of(top)).distinct().sorted().boxed().toList();
    // Any pair of rows might have seemed to differ over any range.
    this.comparisons =
        rows.size() * (rows.size() - 1) / 2 * (rates.size() * (rates.size() + 1) / 2);
  }

  Promise strongest() {
    return rows.stream().map(Promise::of).max(Promise.ORDER).orElseThrow();
  }

  /** Returns the rows that make the strongest promise. */
  List<LoadCurve> safest() {
    Promise strongest = strongest();
    return rows.stream().filter(it -> Promise.of(it).equals(strongest)).toList();
  }

  /** Returns whether there is a range in which only rows with a weaker promise are best. */
  boolean weakerPays() {
    List<LoadCurve> safest = safest();
    return ranges(rows).stream().anyMatch(it -> it.rows.stream().noneMatch(safest::contains));
  }

  /** Returns the ranges among some of the rows, by rising rate. */
  List<Range> ranges(List<LoadCurve> rivals) {
    List<Set<Long>> beaten = rivals.stream().map(it -> beaten(it, rivals)).toList();
    List<Range> ranges = new ArrayList<>();
    for (int from = 0; from < rates.size(); ) {
      List<Long> rest = rates.subList(from, rates.size());
      long[] lasting =
          beaten.stream()
              .mapToLong(at -> rest.stream().takeWhile(it -> !at.contains(it)).count())
              .toArray();
      long longest = LongStream.of(lasting).max().orElseThrow();
      from += (int) Math.max(1, longest);
      ranges.add(
          new Range(
              IntStream.range(0, lasting.length)
                  .filter(i -> lasting[i] == longest)
                  .mapToObj(rivals::get)
                  .toList(),
              rates.get(from - 1)));
    }
    return ranges;
  }

  private static long firstTooHigh(LoadCurve row) {
    return row.steps().stream()
        .mapToLong(Row::rate)
        .filter(it -> it > highest(row))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private static long highest(LoadCurve row) {
    return row.highest().orElseThrow().rate();
  }

  /** Returns the rates at which a rival is better than this row. */
  private Set<Long> beaten(LoadCurve row, List<LoadCurve> rivals) {
    Set<Long> beaten = new HashSet<>();
    for (LoadCurve rival : rivals) {
      if (highest(rival) >= MUCH_MORE * firstTooHigh(row)) {
        rates.stream().filter(it -> it > highest(row)).forEach(beaten::add);
      }
      for (int from = 0; from < rates.size(); from++) {
        List<Long> slower =
            rates.stream().skip(from).takeWhile(it -> looksSlower(row, rival, it)).toList();
        beaten.addAll(hasClearPart(row, rival, slower) ? slower : List.of());
        from += slower.size();
      }
    }
    return beaten;
  }

  private static boolean looksSlower(LoadCurve row, LoadCurve rival, long rate) {
    Optional<Double> ownNs = p99Ns(row, rate);
    return RoundRates.isCoarse(rate)
        && p99Ns(rival, rate)
            .flatMap(ns -> ownNs.filter(own -> own > RatioFamily.TOLERANCE * ns))
            .isPresent();
  }

  private static Optional<Double> p99Ns(LoadCurve row, long rate) {
    return row.at(rate)
        .filter(it -> rate <= highest(row) && it.summary().trusted())
        .map(Row::p99Ns);
  }

  /** The blocks of one rate are too few to show much, so those of adjacent rates count together. */
  private boolean hasClearPart(LoadCurve row, LoadCurve rival, List<Long> range) {
    List<Long> common =
        rates.stream()
            .filter(RoundRates::isCoarse)
            .filter(it -> p99Ns(row, it).isPresent() && p99Ns(rival, it).isPresent())
            .toList();
    for (int length = 1; length <= range.size(); length++) {
      List<PairedRatio> parts =
          ratios(row, rival, range, length).stream().filter(PairedRatio::above).toList();
      if (!parts.isEmpty()
          && parts.stream()
              .anyMatch(
                  new RatioFamily(ratios(row, rival, common, length), comparisons)
                      ::isClearlyAbove)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the ratio over each run of so many adjacent rates, if it has an interval. */
  private static List<PairedRatio> ratios(
      LoadCurve row, LoadCurve rival, List<Long> range, int length) {
    return range.stream()
        .gather(Gatherers.windowSliding(length))
        .flatMap(
            part -> PairedRatio.of(p99NsByWindow(row, part), p99NsByWindow(rival, part)).stream())
        .filter(it -> it.low() != null)
        .toList();
  }

  private static Map<Integer, Double> p99NsByWindow(LoadCurve row, List<Long> part) {
    Map<Integer, Double> values = new HashMap<>();
    for (int i = 0; i < part.size(); i++) {
      int step = i;
      row.at(part.get(i))
          .orElseThrow()
          .p99NsByBlock()
          .forEach((block, ns) -> values.put(block * part.size() + step, ns));
    }
    return values;
  }
}

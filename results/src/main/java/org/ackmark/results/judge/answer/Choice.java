package org.ackmark.results.judge.answer;

import static org.ackmark.results.judge.tradeoff.Tradeoffs.SMALL_GAIN;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.tradeoff.Survival;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Zoning;
import org.ackmark.results.stats.PairedRatio;

/**
 * The recommended row among those that meet a need: the fastest, or a safer one that is about as
 * fast. Immutable.
 *
 * @param equal the rivals that are shown to be about as fast
 * @param tooNoisy the rivals that are shown to be neither that nor slower
 */
record Choice(Tradeoff taken, List<Tradeoff> equal, List<Tradeoff> tooNoisy) {
  /** Two rows are about equally fast only if the confidence interval excludes this factor. */
  private static final double LARGE_GAIN = 1.25;

  private static final Comparator<Tradeoff> SAFEST_FIRST =
      Comparator.comparing(
              (Tradeoff row) -> Replication.of(row.point()).map(Replication::replicas).orElse(0))
          .thenComparing(Tradeoff::loses, Survival.ORDER)
          .thenComparingLong(Tradeoff::groupDelayNs)
          .thenComparingLong(row -> Zoning.of(row.point()).map(Zoning::roundTripNs).orElse(0L));

  /** How the throughput of one row compares with that of another. */
  private enum Speed {
    FASTER,
    SLOWER,
    EQUAL,
    TOO_NOISY;

    static Speed of(Tradeoff row, Tradeoff other) {
      PairedRatio ratio = row.nearestRatioTo(other);
      boolean close =
          ratio.low() != null && ratio.low() > 1 / LARGE_GAIN && ratio.high() < LARGE_GAIN;
      boolean small = Math.max(ratio.estimate(), 1 / ratio.estimate()) <= SMALL_GAIN;
      if (ratio.toldApart() && !(close && small)) {
        return ratio.above() ? FASTER : SLOWER;
      }
      return close ? EQUAL : TOO_NOISY;
    }
  }

  /** Chooses among measured rows; empty if there are none. */
  static Optional<Choice> among(List<Tradeoff> rows) {
    if (rows.isEmpty()) {
      return Optional.empty();
    }
    List<Tradeoff> ranked = fastestFirst(rows);
    Tradeoff fastest = ranked.getFirst();
    Tradeoff taken =
        ranked.stream()
            .filter(row ->
                Speed.of(fastest, row) == Speed.EQUAL
                    || fastest.nearestRatioTo(row).estimate() <= SMALL_GAIN)
            .filter(row -> rows.stream().noneMatch(rival -> Speed.of(rival, row) == Speed.FASTER))
            .min(SAFEST_FIRST.thenComparingInt(ranked::indexOf))
            .orElse(fastest);
    Map<Boolean, List<Tradeoff>> isEqual =
        ranked.stream()
            .filter(row -> !row.equals(taken) && Speed.of(taken, row) != Speed.FASTER)
            .collect(Collectors.partitioningBy(row -> Speed.of(taken, row) == Speed.EQUAL));
    return Optional.of(new Choice(taken, isEqual.get(true), isEqual.get(false)));
  }

  /**
   * Ranks by the comparisons won, because paired ratios cancel the machine's drift and medians do
   * not.
   */
  private static List<Tradeoff> fastestFirst(List<Tradeoff> rows) {
    Map<Point, Long> wins = new HashMap<>();
    for (Tradeoff row : rows) {
      wins.put(
          row.point(),
          rows.stream().filter(rival -> row.nearestRatioTo(rival).estimate() > 1).count());
    }
    return rows.stream()
        .sorted(
            Comparator.comparing((Tradeoff row) -> wins.get(row.point()))
                .thenComparing(Tradeoff::perSecond)
                .reversed())
        .toList();
  }

  /** Returns false if the noise hides the difference to a rival that seems faster, or is safer. */
  boolean isFirm() {
    return tooNoisy.stream()
        .noneMatch(rival ->
            rival.nearestRatioTo(taken).estimate() > 1
                || rival.perSecond() > taken.perSecond()
                || SAFEST_FIRST.compare(rival, taken) < 0);
  }

  /** Returns a sentence on the rivals that are about as fast, and one on those that may be. */
  static List<String> ties(List<Choice> choices) {
    List<String> sentences = new ArrayList<>();
    Groups.by(choices, Choice::taken)
        .forEach((taken, own) -> {
          listed(taken, own.stream().flatMap(it -> it.equal.stream()))
              .ifPresent(rivals ->
                  sentences.add("About as fast as %s: %s.".formatted(taken.title(), rivals)));
          List<Tradeoff> open = own.stream().flatMap(it -> it.tooNoisy.stream()).toList();
          String sentence =
              open.stream().anyMatch(rival -> rival.nearestRatioTo(taken).low() != null)
                  ? "No significant difference between %s and %s."
                  : "Too few measurements to tell %s from %s; run more blocks (-p blocks=N).";
          listed(taken, open.stream())
              .ifPresent(rivals -> sentences.add(sentence.formatted(taken.title(), rivals)));
        });
    return sentences;
  }

  private static Optional<String> listed(Tradeoff taken, Stream<Tradeoff> rivals) {
    List<String> phrases = new ArrayList<>();
    for (Tradeoff rival : rivals.distinct().toList()) {
      PairedRatio ratio = rival.nearestRatioTo(taken);
      phrases.add("%s (%s, %s)".formatted(rival.title(), ratio.times(), ratio.uncertainty()));
    }
    return phrases.isEmpty()
        ? Optional.empty()
        : Optional.of(Phrases.first(Choices.MAX_NAMED, "; ", phrases));
  }
}

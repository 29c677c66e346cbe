package org.ackmark.results.show.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;

/** Says what a reader must know about sharded rows. Pure. */
public final class ShardNotes {
  private static final int MAX_NAMED = 2;
  private static final double STARVED_SHARE = 0.5;

  private ShardNotes() {}

  /** Returns the notes for the measurements behind a table; usually none. */
  static List<String> of(List<Observation> used, boolean verbose) {
    return Stream.of(starved(used), lossLimits(used), segments(used).filter(_ -> verbose))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns a sentence if a shard got less than half of its share in any of the measurements. */
  public static Optional<String> starved(List<Observation> used) {
    List<String> rows = new ArrayList<>();
    Groups.by(used, Observation::point)
        .forEach((point, own) -> {
          DoubleSummaryStatistics low =
              own.stream()
                  .flatMapToDouble(it -> Metric.SLOWEST_SHARD_SHARE.of(it).stream())
                  .filter(it -> it < STARVED_SHARE)
                  .summaryStatistics();
          if (low.getCount() > 0) {
            rows.add(
                "%s%s, with as little as %s %% of its share, in %s of %s"
                    .formatted(
                        point.variantWithQuorum(),
                        point.offeredWords(),
                        (int) (100 * low.getMin()),
                        low.getCount(),
                        Quantities.count(own.size(), "measurement")));
          }
        });
    return rows.isEmpty()
        ? Optional.empty()
        : Optional.of("A shard starved: " + Phrases.first(MAX_NAMED, "; ", rows) + ".");
  }

  private static Optional<String> lossLimits(List<Observation> used) {
    return used.stream()
        .map(Observation::point)
        .filter(it ->
            it.shards() > 1
                && it.guarantee() != Guarantee.POWER_LOSS
                && it.guarantee() != Guarantee.NOTHING)
        .map(Point::shards)
        .max(Integer::compare)
        .map(shards ->
            "Losses and their limits are per log: %1$s shards can together lose %1$s times as many writes, from the same span of time."
                .formatted(shards));
  }

  private static Optional<String> segments(List<Observation> used) {
    return used.stream()
        .filter(it ->
            it.point().shards() > 1
                && it.point().guarantee() != Guarantee.NOTHING
                && it.knobs().number("segmentBytes").isPresent())
        .max(Comparator.comparingInt(it -> it.point().shards()))
        .map(it ->
            "Each of %s shards has segments of %s (log.segmentBytes)."
                .formatted(
                    it.point().shards(),
                    Quantities.size(it.knobs().number("segmentBytes").orElseThrow())));
  }
}

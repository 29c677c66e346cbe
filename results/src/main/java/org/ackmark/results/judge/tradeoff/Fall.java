package org.ackmark.results.judge.tradeoff;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Quartiles;

/**
 * A confirmed drop in the throughput of one row.
 *
 * @param block the first block with the lower rate, counted from 0; null if it dropped in a
 *     sustained run
 * @param afterNs how long that sustained run had lasted by then; null if it dropped between blocks
 */
public record Fall(double fromPerSecond, double toPerSecond, Integer block, Long afterNs) {
  /** A sustained run is slow below this share of the slowest short window. */
  static final double MIN_SHARE = 0.87;

  /** A short window, or a single second, is noisier. */
  static final double MIN_BRIEF_SHARE = 0.6;

  private static final int MIN_BLOCKS_BEFORE = 2;

  /** Blocks are mirrored, so a single disturbance can hit two successive windows of a row. */
  private static final int MIN_BLOCKS_AFTER = 3;

  /** Returns the step after which all blocks were much slower than all before; empty for none. */
  static Optional<Fall> inBlocks(SortedMap<Integer, Double> rates) {
    for (int block : rates.keySet()) {
      List<Double> before = List.copyOf(rates.headMap(block).values());
      List<Double> after = List.copyOf(rates.tailMap(block).values());
      if (before.size() >= MIN_BLOCKS_BEFORE
          && after.size() >= MIN_BLOCKS_AFTER
          && Collections.max(after) < MIN_BRIEF_SHARE * Collections.min(before)) {
        return Optional.of(
            new Fall(Quartiles.medianOf(before), Quartiles.medianOf(after), block, null));
      }
    }
    return Optional.empty();
  }

  /** Returns whether a later sustained run contradicts this drop. */
  boolean isOverIn(Sustained run) {
    return Sustained.doubt(run.window()).isEmpty()
        && Throughput.of(run.window()) >= MIN_BRIEF_SHARE * fromPerSecond;
  }

  /** Returns a phrase such as {@code from 200,000 to 5,000 in block 6}. */
  public String words() {
    return "from %s to %s %s"
        .formatted(
            Quantities.rate(fromPerSecond),
            Quantities.rate(toPerSecond),
            block != null
                ? "in block " + (block + 1)
                : "within " + Quantities.duration(afterNs) + " of sustained load");
  }
}

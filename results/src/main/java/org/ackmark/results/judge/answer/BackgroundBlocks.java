package org.ackmark.results.judge.answer;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.BackgroundUse;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.model.Status;

/**
 * The measurements of one log and load with background I/O in one place. Immutable.
 *
 * @param blocks one for each measurement that gave commit times
 */
public record BackgroundBlocks(BackgroundPlace place, List<Block> blocks) {
  /** One measurement. */
  public record Block(
      Latency latency, double commitsPerSecond, Breakdown breakdown, boolean disturbed) {
    static Block of(Observation observation) {
      Latency response = observation.response();
      return new Block(
          response.maxNs() == null ? observation.latency() : response,
          observation.cost().commitsPerSecond(),
          observation.breakdown(),
          observation.status() == Status.DISTURBED);
    }
  }

  public BackgroundBlocks {
    blocks = List.copyOf(blocks);
  }

  /** Returns a statistic of each block, sorted; none unless all blocks have it. */
  double[] each(Function<Latency, Long> statistic) {
    return blocks.stream().anyMatch(block -> statistic.apply(block.latency) == null)
        ? new double[0]
        : blocks.stream().mapToDouble(block -> statistic.apply(block.latency)).sorted().toArray();
  }

  /** Returns the median over the blocks; null unless all have the value. */
  Double median(Function<Block, Number> value) {
    return Quartiles.medianOf(blocks, value);
  }

  Double medianNs(Function<Latency, Long> statistic) {
    return median(block -> statistic.apply(block.latency));
  }

  /** Returns what the background I/O did in each block that had any. */
  Stream<BackgroundUse> uses() {
    return blocks.stream().map(block -> block.breakdown.background()).filter(Objects::nonNull);
  }

  /** Returns the block with the median of the maxima, which must exist. */
  public Block typical() {
    return blocks.stream()
        .sorted(Comparator.comparingLong(block -> block.latency.maxNs()))
        .toList()
        .get(blocks.size() / 2);
  }

  boolean mostlyDisturbed() {
    return 2 * blocks.stream().filter(Block::disturbed).count() > blocks.size();
  }
}

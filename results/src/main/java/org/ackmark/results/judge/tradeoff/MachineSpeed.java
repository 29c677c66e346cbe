package org.ackmark.results.judge.tradeoff;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Quartiles;

/**
 * The speed of the whole machine during a run, as the rows of one load show it. Immutable.
 *
 * @param byBlock the median over the rows of each one's rate, relative to its own mean; empty if
 *     there are too few rows to tell the machine from a row
 */
public record MachineSpeed(SortedMap<Integer, Double> byBlock) {
  private static final int MIN_ROWS = 3;

  static MachineSpeed of(List<SortedMap<Integer, Double>> ratesOfRows) {
    if (ratesOfRows.size() < MIN_ROWS) {
      return new MachineSpeed(new TreeMap<>());
    }
    Map<Integer, List<Double>> shares = new TreeMap<>();
    for (SortedMap<Integer, Double> rates : ratesOfRows) {
      double mean = Math.exp(rates.values().stream().mapToDouble(Math::log).average().orElse(0));
      rates.forEach(
          (block, rate) -> shares.computeIfAbsent(block, _ -> new ArrayList<>()).add(rate / mean));
    }
    shares.values().removeIf(ofBlock -> ofBlock.size() < MIN_ROWS);
    SortedMap<Integer, Double> speeds = new TreeMap<>();
    shares.forEach((block, ofBlock) -> speeds.put(block, Quartiles.medianOf(ofBlock)));
    return new MachineSpeed(speeds);
  }

  /**
   * Returns the block from which all rows count: 0, unless the machine became much slower for good.
   */
  int firstBlock() {
    return Fall.inBlocks(byBlock).map(Fall::block).orElse(0);
  }

  /** Returns the drop in a row's rates, unless the machine's own slowdown explains it. */
  Optional<Fall> ownFall(SortedMap<Integer, Double> rates) {
    SortedMap<Integer, Double> counted = rates.tailMap(firstBlock());
    SortedMap<Integer, Double> relative = new TreeMap<>(counted);
    relative.replaceAll((block, rate) -> rate / byBlock.getOrDefault(block, 1.0));
    return Fall.inBlocks(relative).flatMap(_ -> Fall.inBlocks(counted));
  }

  /** Returns one note on how the machine changed under these rows; empty if it was steady. */
  public static Optional<String> note(List<Tradeoff> rows) {
    List<MachineSpeed> speeds = rows.reversed().stream().map(Tradeoff::machine).distinct().toList();
    return Stream.of(
            speeds.stream().flatMap(it -> it.step().stream()),
            afterBlocks(rows).stream(),
            speeds.stream().flatMap(it -> it.variation().stream()))
        .flatMap(notes -> notes)
        .findFirst();
  }

  private Optional<String> step() {
    return Fall.inBlocks(byBlock)
        .map(step ->
            "The whole machine slowed to %s of its speed in block %s; all rows show the lower speed."
                .formatted(
                    Quantities.percent(100 * step.toPerSecond() / step.fromPerSecond()),
                    step.block() + 1));
  }

  private static Optional<String> afterBlocks(List<Tradeoff> rows) {
    return rows.stream()
        .filter(row ->
            row.dropCheck() != null
                && row.dropCheck().outcome() == DropCheck.Outcome.MACHINE_SLOWED)
        .min(Comparator.comparingDouble(row -> row.dropCheck().share()))
        .map(row ->
            "The machine was slower at the end of the run: %s had %s of its throughput, and a rest did not help. All rows show the earlier speed."
                .formatted(row.title(), Quantities.percent(100 * row.dropCheck().share())));
  }

  private Optional<String> variation() {
    double share =
        byBlock.isEmpty()
            ? 1
            : Collections.min(byBlock.values()) / Collections.max(byBlock.values());
    return share >= Fall.MIN_BRIEF_SHARE
        ? Optional.empty()
        : Optional.of(
            "The whole machine's speed varied by a factor of %s during the run; rely on the ratios more than on the rates."
                .formatted(Quantities.times(1 / share)));
  }
}

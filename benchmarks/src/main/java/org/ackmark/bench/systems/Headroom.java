package org.ackmark.bench.systems;

import java.util.Arrays;
import java.util.List;
import org.ackmark.bench.measure.RateDrops;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Quartiles;

/**
 * A disk's maximum throughput as a multiple of a workload's rate. A value of 1 means no spare
 * capacity. Immutable.
 *
 * @param median the median over the measurement rounds. If throughput dropped permanently, {@code
 *     median}, {@code slowest} and {@code fastest} cover only the rounds after the last drop
 * @param slowest the lowest value, ignoring the slowest 10 % of the rounds
 * @param fastest the highest value, ignoring the fastest 10 % of the rounds
 * @param droppedAtNs the time of the first permanent throughput drop; absent if there was none
 * @param beforeDrop the median before that drop; absent if there was none
 */
record Headroom(
    double median, double slowest, double fastest, Long droppedAtNs, Double beforeDrop) {

  /**
   * Returns the headroom that these rounds show.
   *
   * @param rounds at least one, in their order, each about {@code roundNs} long
   */
  static Headroom of(double[] rounds, long roundNs) {
    List<Integer> drops = RateDrops.in(List.of(rounds));
    // The round in which the rate dropped may mix two levels.
    int from = drops.isEmpty() ? 0 : drops.getLast() + 1;
    double[] last = Arrays.stream(rounds, from, rounds.length).sorted().toArray();
    int tenth = last.length / 10;
    return new Headroom(
        Quartiles.of(last).median(),
        last[tenth],
        last[last.length - 1 - tenth],
        drops.isEmpty() ? null : drops.getFirst() * roundNs,
        drops.isEmpty() ? null : Quartiles.of(Arrays.copyOf(rounds, drops.getFirst())).median());
  }

  double driftPercent() {
    return 100 * (fastest / slowest - 1);
  }

  /**
   * Returns whether the disk sustains the workload.
   *
   * @param tolerance the share by which every round must miss it for a no
   */
  Outcome outcome(double tolerance) {
    if (slowest >= 1) {
      return Outcome.MET;
    }
    return fastest < 1 - tolerance ? Outcome.NOT_MET : Outcome.INCONCLUSIVE;
  }
}

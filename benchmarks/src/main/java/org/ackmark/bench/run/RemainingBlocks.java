package org.ackmark.bench.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.results.judge.answer.Finalists;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;

/**
 * The rounds of measurements, called blocks, that a new or resumed benchmark run still has to
 * execute. Immutable.
 *
 * <p>The measurements of one round must be taken close together, but a run may be resumed hours
 * later. An interrupted round is therefore repeated in full, under a new number. The results from
 * the interrupted round are kept, but are marked as unreliable ("disturbed").
 *
 * @param past the measurements that were taken before the run was resumed
 * @param blocks the measurements still to be taken, grouped by round and in execution order
 */
record RemainingBlocks(List<Observation> past, List<List<PlannedObservation>> blocks) {
  private static final String STOPPED = "the run was stopped during this block";

  /**
   * Returns the blocks that an earlier attempt has left. The device was probed before the blocks
   * {@code probed}. A {@code sequential} run leaves out benchmarks on purpose.
   */
  static RemainingBlocks rest(
      List<PlannedObservation> planned,
      List<Observation> observed,
      Set<Integer> probed,
      Finalists finalists,
      boolean sequential) {
    TreeMap<Integer, List<PlannedObservation>> plan =
        new TreeMap<>(Groups.by(planned, PlannedObservation::block));
    TreeMap<Integer, List<Observation>> past =
        new TreeMap<>(Groups.by(observed, Observation::block));
    List<PlannedObservation> smallest =
        Collections.min(plan.values(), Comparator.comparingInt(List::size));
    List<Integer> stopped = new ArrayList<>();
    int repeated = 0;
    for (var block : past.entrySet()) {
      int number = block.getKey();
      List<Observation> earlier = observed.stream().filter(o -> o.block() < number).toList();
      // A repeated block has a new number, which does not tell how many lone writers it has.
      int due =
          finalists
              .of(plan.getOrDefault(number, smallest), PlannedObservation::resultPoint, earlier)
              .size();
      boolean whole = sequential || block.getValue().size() >= due;
      // The first probe of a resumed run may have the number of the one that a stopped block lacks.
      boolean marked =
          block.getValue().stream().anyMatch(o -> o.disturbedBy() == Observation.DisturbedBy.STOP);
      if (!whole || marked || !probed.contains(number + 1)) {
        stopped.add(number);
      } else if (number >= plan.size()) {
        repeated++;
      }
    }
    List<List<PlannedObservation>> blocks = new ArrayList<>();
    plan.forEach((number, subjects) -> {
      if (!past.containsKey(number)) {
        blocks.add(subjects);
      }
    });
    int next = Math.max(plan.size(), past.isEmpty() ? 0 : past.lastKey() + 1);
    List<Integer> open = stopped.stream().filter(number -> number < plan.size()).toList();
    for (int number : open.subList(Math.min(repeated, open.size()), open.size())) {
      blocks.add(renumbered(plan.get(number), next++));
    }
    return new RemainingBlocks(
        observed.stream()
            .map(o ->
                stopped.contains(o.block()) && o.comparable()
                    ? o.disturbed(STOPPED).withDisturbedBy(Observation.DisturbedBy.STOP)
                    : o)
            .toList(),
        blocks);
  }

  /** Returns the highest block number; -1 if there are no blocks. */
  int lastNumber() {
    return blocks.stream().mapToInt(block -> block.getFirst().block()).max().orElse(-1);
  }

  private static List<PlannedObservation> renumbered(List<PlannedObservation> subjects, int block) {
    return subjects.stream()
        .map(was -> new PlannedObservation(block, was.position(), was.point(), was.arm()))
        .toList();
  }
}

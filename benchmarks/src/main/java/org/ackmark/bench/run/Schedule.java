package org.ackmark.bench.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.subject.LogSpec;

/**
 * The order of the measurements in a benchmark run. A run consists of rounds, called blocks, each
 * of which measures every configuration once. Immutable.
 *
 * <p>The first round has a random order. Every second round runs in the reverse order of the round
 * before it, so that a linear drift in disk speed affects all configurations equally. After each
 * pair of rounds the order is rotated, so that no configuration is always first or last. The same
 * seed and configurations give the same order on every machine.
 *
 * <p>When several Ackmark builds are compared, a configuration is measured with every build before
 * the next configuration begins. The order of the builds is also reversed and rotated, because the
 * build that runs first has an advantage on a disk that slows down under load.
 *
 * @param blocks the configurations of each round in execution order, each listed once for every
 *     build
 * @param arms the builds to compare; empty if only one build is measured
 */
record Schedule(long seed, List<List<Point>> blocks, List<String> arms) {

  Schedule {
    blocks = blocks.stream().map(List::copyOf).toList();
    arms = List.copyOf(arms);
  }

  /** Returns the order for a profile. {@code otherwiseSeed} applies if the profile has no seed. */
  static Schedule of(Profile profile, long otherwiseSeed) {
    Schedule all = of(profile.points(), profile.blocks(), profile.seed().orElse(otherwiseSeed));
    return new Schedule(
        all.seed,
        IntStream.range(0, profile.blocks())
            .mapToObj(block ->
                all.blocks.get(block).stream().filter(it -> profile.measures(block, it)).toList())
            .toList(),
        List.of());
  }

  static Schedule of(List<Point> points, int blocks, long seed) {
    List<Point> shuffled = shuffled(points, seed);
    int pairs = (blocks + 1) / 2;
    return new Schedule(
        seed,
        IntStream.range(0, blocks).mapToObj(index -> block(shuffled, index, pairs)).toList(),
        List.of());
  }

  /** Returns a copy in which each arm measures each point; unchanged if there are no arms. */
  Schedule withArms(List<String> names) {
    int copies = Math.max(1, names.size());
    return new Schedule(
        seed,
        blocks.stream()
            .map(block ->
                block.stream().flatMap(p -> Collections.nCopies(copies, p).stream()).toList())
            .toList(),
        names);
  }

  /** Returns a copy with only some of the points. */
  Schedule only(Predicate<Point> kept) {
    return new Schedule(
        seed, blocks.stream().map(block -> block.stream().filter(kept).toList()).toList(), arms);
  }

  /** Returns a copy in which some arms measure another build of each log. */
  Schedule withLogs(Set<String> ofArms, UnaryOperator<LogSpec> other) {
    List<List<Point>> changed = blocks.stream().<List<Point>>map(ArrayList::new).toList();
    for (PlannedObservation each : observations()) {
      if (ofArms.contains(each.arm())) {
        changed.get(each.block()).set(each.position(), each.point().on(other.apply(each.log())));
      }
    }
    return new Schedule(seed, changed, arms);
  }

  List<PlannedObservation> observations() {
    List<PlannedObservation> list = new ArrayList<>();
    for (int block = 0; block < blocks.size(); block++) {
      List<Point> points = blocks.get(block);
      for (int position = 0; position < points.size(); position++) {
        list.add(
            new PlannedObservation(block, position, points.get(position), arm(block, position)));
      }
    }
    return Collections.unmodifiableList(list);
  }

  private String arm(int blockIndex, int positionIndex) {
    if (arms.isEmpty()) {
      return null;
    }
    int turn = positionIndex % arms.size();
    int mirrored = blockIndex % 2 == 0 ? turn : arms.size() - 1 - turn;
    return arms.get((mirrored + blockIndex / 2) % arms.size());
  }

  private static List<Point> block(List<Point> shuffled, int index, int pairs) {
    List<Point> order = new ArrayList<>(shuffled);
    long rotation = (long) (index / 2) * shuffled.size() / pairs;
    Collections.rotate(order, -Math.toIntExact(rotation));
    return index % 2 == 0 ? order : order.reversed();
  }

  /** Shuffles by Fisher and Yates with {@link Random}; both are specified exactly. */
  private static List<Point> shuffled(List<Point> points, long seed) {
    List<Point> order = new ArrayList<>(points);
    Random random = new Random(seed);
    for (int last = order.size() - 1; last > 0; last--) {
      Collections.swap(order, last, random.nextInt(last + 1));
    }
    return order;
  }
}

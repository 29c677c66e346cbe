package org.ackmark.bench.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;

/**
 * The order of the measurements in a run. Each block measures every configuration (point) once.
 * Every second block reverses the previous block, so that linear drift in disk speed affects all
 * points equally. The first order is random, and each later pair of blocks rotates it, so that no
 * point always runs at a block boundary.
 *
 * <p>All compared builds measure a point before the next point begins. Their order is also reversed
 * and rotated, because the first build has an advantage on a disk that slows down under load. The
 * same seed and points give the same order on every machine. Immutable.
 *
 * @param blocks the points of each block in order, each repeated for every arm
 * @param arms the builds or configurations; empty if there is only one
 */
record Schedule(long seed, List<List<Point>> blocks, List<String> arms) {

  Schedule {
    blocks = blocks.stream().map(List::copyOf).toList();
    arms = List.copyOf(arms);
  }

  /** Returns the order for a profile. {@code otherwiseSeed} applies if the profile has no seed. */
  static Schedule of(Profile profile, long otherwiseSeed) {
    return of(profile.points(), profile.blocks(), profile.seed().orElse(otherwiseSeed));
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

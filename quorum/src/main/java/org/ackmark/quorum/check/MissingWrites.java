package org.ackmark.quorum.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The acknowledged writes that are missing after a crash. A write counts as lost only if, after the
 * crash, its key has a value that was already stored before the write began. An absent key counts
 * as such an older value. For example, if a key's only write was acknowledged, the key must still
 * have that value. Immutable.
 *
 * @param acknowledged number of writes that had been acknowledged
 * @param lost the acknowledged writes that are missing, in the order of their completion
 * @param strangers the values that were found although no operation wrote them, by key
 */
public record MissingWrites(long acknowledged, List<Operation> lost, Map<String, Long> strangers) {
  /** Copies the collections. */
  public MissingWrites {
    lost = List.copyOf(lost);
    strangers = Map.copyOf(strangers);
  }

  /**
   * Compares the writes acknowledged before a crash with the values found after it.
   *
   * @param before the history up to the crash
   * @param found the value of each key after the crash; a key without an entry has no value
   * @throws IllegalArgumentException when two writes of a key have the same value
   */
  public static MissingWrites after(History before, Map<String, Long> found) {
    List<Operation> lost = new ArrayList<>();
    Map<String, Long> strangers = new HashMap<>(found);
    long acknowledged = 0;
    int[][] indexes = before.indexesByKey();
    for (int key = 0; key < indexes.length; key++) {
      String name = before.keys().get(key);
      long survivor = found.getOrDefault(name, Operation.ABSENT);
      Clusters clusters = new Clusters(before, indexes[key]);
      if (clusters.mayHold(survivor)) {
        strangers.remove(name);
      }
      int[] writes = acknowledged(before, indexes[key]);
      acknowledged += writes.length;
      IntStream.of(writes)
          .filter(i -> before.invokedNs(i) > thereNs(survivor, clusters))
          .mapToObj(before::operation)
          .forEach(lost::add);
    }
    lost.sort(Comparator.comparingLong(Operation::completedNs));
    return new MissingWrites(acknowledged, lost, strangers);
  }

  private static int[] acknowledged(History history, int[] operations) {
    return IntStream.of(operations).filter(i -> history.isWrite(i) && history.isOk(i)).toArray();
  }

  /**
   * The time from which the value was certainly present. A value that was never written replaces
   * nothing, so every acknowledged write is newer.
   */
  private static long thereNs(long value, Clusters clusters) {
    int cluster = clusters.mayHold(value) ? clusters.of(value) : Clusters.INITIAL;
    return clusters.earliestEndNs[cluster];
  }

  /** Whether every acknowledged write is present and no unknown value was found. */
  public boolean none() {
    return lost.isEmpty() && strangers.isEmpty();
  }

  /** The loss window: newest lost acknowledgement − oldest lost acknowledgement; 0 without loss. */
  public long windowNs() {
    return lost.isEmpty() ? 0 : lost.getLast().completedNs() - lost.getFirst().completedNs();
  }

  @Override
  public String toString() {
    String there = lost.size() + " of " + acknowledged + " acknowledged writes lost";
    return there
        + (lost.isEmpty() ? "" : ": " + lost)
        + (strangers.isEmpty() ? "" : ", found but never written: " + strangers);
  }
}

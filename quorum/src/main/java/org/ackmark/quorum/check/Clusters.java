package org.ackmark.quorum.check;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Groups the operations on one key by value, for the linearizability check. Each group, called a
 * cluster, consists of one write and the reads that returned its value. Cluster 0 stands for the
 * initial value, which is treated as written at time −∞, and contains the reads that found no
 * value.
 *
 * <p>Only successful operations and indeterminate writes (writes whose outcome is unknown) are
 * included. If the value of an indeterminate write was never read, the write is treated as ending
 * at time +∞. Such a write does not constrain the order of the other values, because it may never
 * have taken effect.
 *
 * <p>Not thread-safe while it is built; immutable afterwards.
 */
final class Clusters {
  static final int INITIAL = 0;
  static final int NONE = -1;
  private static final long BEFORE_ALL = Long.MIN_VALUE;

  private final History history;
  private final ValueIndex byValue;
  final int count;

  /** For each cluster the index of its write; {@link #NONE} for the initial value. */
  final int[] write;

  /**
   * For each cluster the time from which the value was certainly present: −∞ for the initial value,
   * +∞ for one that may never have been written.
   */
  final long[] earliestEndNs;

  /** The latest times at which the value was certainly still present or still to be written. */
  final long[] latestStartNs;

  /** For each cluster the indexes of the operations that end first and begin last. */
  final int[] endsFirst;

  final int[] startsLast;

  /** The index of the first read of a value that was never written. */
  int neverWritten = NONE;

  /** The index of the first read that ended before its value's write began. */
  int beforeItsWrite = NONE;

  /**
   * Groups the operations with these indexes.
   *
   * @throws IllegalArgumentException when two writes have the same value
   */
  Clusters(History history, int[] operations) {
    this.history = history;
    int[] writes = IntStream.of(operations).filter(history::isWrite).toArray();
    count = writes.length + 1;
    byValue = new ValueIndex(count);
    write = new int[count];
    earliestEndNs = new long[count];
    latestStartNs = new long[count];
    endsFirst = new int[count];
    startsLast = new int[count];
    int cluster = INITIAL;
    begin(cluster, Operation.ABSENT, NONE, BEFORE_ALL, BEFORE_ALL);
    for (int i : writes) {
      begin(++cluster, history.value(i), i, history.invokedNs(i), history.endNs(i));
    }
    IntStream.of(operations)
        .filter(i -> !history.isWrite(i) && history.isOk(i))
        .forEach(this::addRead);
  }

  private void begin(int cluster, long value, int index, long startNs, long endNs) {
    if (!byValue.put(value, cluster)) {
      throw new IllegalArgumentException(
          "value=" + value + " is written twice: " + history.operation(index));
    }
    write[cluster] = index;
    endsFirst[cluster] = index;
    startsLast[cluster] = index;
    earliestEndNs[cluster] = endNs;
    latestStartNs[cluster] = startNs;
  }

  private void addRead(int read) {
    if (!mayHold(history.value(read))) {
      neverWritten = neverWritten == NONE ? read : neverWritten;
      return;
    }
    int cluster = byValue.get(history.value(read));
    if (cluster != INITIAL && history.endNs(read) < history.invokedNs(write[cluster])) {
      beforeItsWrite = beforeItsWrite == NONE ? read : beforeItsWrite;
    }
    if (history.endNs(read) < earliestEndNs[cluster]) {
      earliestEndNs[cluster] = history.endNs(read);
      endsFirst[cluster] = read;
    }
    if (history.invokedNs(read) > latestStartNs[cluster]) {
      latestStartNs[cluster] = history.invokedNs(read);
      startsLast[cluster] = read;
    }
  }

  /** The cluster of that value; {@link #NONE} when no operation tried to write it. */
  int of(long value) {
    return byValue.get(value);
  }

  /** Whether the register may have held that value at any time. */
  boolean mayHold(long value) {
    int cluster = byValue.get(value);
    return cluster == INITIAL || (cluster != NONE && !history.isFailed(write[cluster]));
  }

  /**
   * Whether the cluster's zone is a forward one: the value's earliest end lies before its latest
   * start.
   */
  boolean isForward(int cluster) {
    return earliestEndNs[cluster] < latestStartNs[cluster];
  }

  /**
   * Maps values to small numbers, with open addressing in arrays of primitives that are at most
   * half full.
   */
  private static final class ValueIndex {
    private final long[] values;
    private final int[] numbers;
    private final int shift;

    ValueIndex(int maxValues) {
      int bits = Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, maxValues)) + 1;
      values = new long[1 << bits];
      numbers = new int[1 << bits];
      shift = Long.SIZE - bits;
      Arrays.fill(numbers, NONE);
    }

    /** Adds a value. Returns false and changes nothing when the value already has a number. */
    boolean put(long value, int number) {
      int slot = slotOf(value);
      if (numbers[slot] != NONE) {
        return false;
      }
      values[slot] = value;
      numbers[slot] = number;
      return true;
    }

    /** The value's number; −1 when it has none. */
    int get(long value) {
      return numbers[slotOf(value)];
    }

    private int slotOf(long value) {
      // Fibonacci hashing (Knuth, TAOCP vol. 3, 6.4): neighbours are spread over the table.
      int slot = (int) ((value * 0x9E3779B97F4A7C15L) >>> shift);
      while (numbers[slot] != NONE && values[slot] != value) {
        slot = (slot + 1) & (numbers.length - 1);
      }
      return slot;
    }
  }
}

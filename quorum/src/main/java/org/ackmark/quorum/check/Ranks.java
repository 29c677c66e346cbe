package org.ackmark.quorum.check;

/** Uses binary search to count how many elements of a sorted array are below a given value. */
final class Ranks {
  private Ranks() {}

  /** Returns how many numbers are below {@code bound}. */
  static int below(long[] sorted, long bound) {
    int low = 0;
    int high = sorted.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (sorted[middle] < bound) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}

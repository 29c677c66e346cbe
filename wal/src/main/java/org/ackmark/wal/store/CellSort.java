package org.ackmark.wal.store;

import java.util.Arrays;

/**
 * Sorts cells by key, and keeps the order of those with the same key. Comparing two cells waits for
 * memory, so this sorts numbers instead: the first four bytes in which the keys can differ, and the
 * cell's index. Cells that tie are sorted again, by later bytes.
 */
final class CellSort {
  /** Fewer cells are compared. */
  private static final int MIN_NUMBERED = 256;

  /** Bounds the work for keys that part one by one, such as a, aa, aaa. */
  private static final int MAX_ROUNDS = 8;

  private static final int DIGIT_BITS = 11;
  private static final int DIGITS = 1 << DIGIT_BITS;

  private CellSort() {}

  static void sort(byte[][] cells) {
    sort(cells, 0, cells.length, MAX_ROUNDS);
  }

  private static void sort(byte[][] cells, int from, int to, int rounds) {
    if (to - from < MIN_NUMBERED || rounds == 0) {
      Arrays.sort(cells, from, to, Cells::compare);
      return;
    }
    byte[][] unsorted = Arrays.copyOfRange(cells, from, to);
    int sharedBytes = sharedBytes(unsorted);
    if (sharedBytes == Integer.MAX_VALUE) {
      return;
    }
    long[] numbers = sortedByHead(numbers(unsorted, sharedBytes));
    for (int i = 0; i < numbers.length; i++) {
      cells[from + i] = unsorted[(int) numbers[i]];
    }
    for (int first = 0, end = 1; end <= numbers.length; end++) {
      if (end == numbers.length || (numbers[first] ^ numbers[end]) >>> Integer.SIZE != 0) {
        if (end - first > 1) {
          sort(cells, from + first, from + end, rounds - 1);
        }
        first = end;
      }
    }
  }

  /** The length of the prefix of all keys; {@link Integer#MAX_VALUE} if they are the same. */
  private static int sharedBytes(byte[][] cells) {
    int least = Integer.MAX_VALUE;
    for (int i = 1; i < cells.length && least > 0; i++) {
      int shared = Cells.sharedBytes(cells[0], cells[i]);
      least = shared < 0 ? least : Math.min(least, shared);
    }
    return least;
  }

  private static long[] numbers(byte[][] cells, int sharedBytes) {
    long[] numbers = new long[cells.length];
    for (int i = 0; i < cells.length; i++) {
      long unsigned = Node.head(cells[i], sharedBytes) ^ Long.MIN_VALUE;
      numbers[i] = (unsigned & (-1L << Integer.SIZE)) | i;
    }
    return numbers;
  }

  /** A radix sort of the upper halves. */
  private static long[] sortedByHead(long[] numbers) {
    long[] source = numbers;
    long[] target = new long[numbers.length];
    for (int shift = Integer.SIZE; shift < Long.SIZE; shift += DIGIT_BITS) {
      distribute(source, target, shift, starts(source, shift));
      long[] free = source;
      source = target;
      target = free;
    }
    return source;
  }

  private static int[] starts(long[] numbers, int shift) {
    int[] starts = new int[DIGITS + 1];
    for (long number : numbers) {
      starts[1 + ((int) (number >>> shift) & (DIGITS - 1))]++;
    }
    for (int digit = 1; digit < DIGITS; digit++) {
      starts[digit] += starts[digit - 1];
    }
    return starts;
  }

  private static void distribute(long[] source, long[] target, int shift, int[] next) {
    for (long number : source) {
      target[next[(int) (number >>> shift) & (DIGITS - 1)]++] = number;
    }
  }
}

package org.ackmark.bench.machine.limit;

import java.util.ArrayList;
import java.util.List;

/**
 * Retains the N longest time intervals in a fixed-size min-heap. Adding an interval allocates no
 * memory. Not thread-safe.
 */
public final class LongestSpans {
  private final long[] startNs;
  private final long[] endNs;
  private final long[] note;
  private int count;

  public LongestSpans(int capacity) {
    startNs = new long[capacity];
    endNs = new long[capacity];
    note = new long[capacity];
  }

  /** Keeps the span if there is room, or if it is longer than the shortest kept one. */
  public void add(long start, long end, long spanNote) {
    if (count < startNs.length) {
      put(count, start, end, spanNote);
      rise(count++);
    } else if (end - start > lengthNs(0)) {
      put(0, start, end, spanNote);
      sink(0);
    }
  }

  public void clear() {
    count = 0;
  }

  /** Returns the kept spans in no particular order. */
  public List<Span> spans() {
    List<Span> spans = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      spans.add(new Span(startNs[i], endNs[i], note[i]));
    }
    return spans;
  }

  private void put(int at, long start, long end, long spanNote) {
    startNs[at] = start;
    endNs[at] = end;
    note[at] = spanNote;
  }

  private long lengthNs(int at) {
    return endNs[at] - startNs[at];
  }

  private void rise(int from) {
    int at = from;
    for (int above = (at - 1) / 2; lengthNs(at) < lengthNs(above); above = (at - 1) / 2) {
      swap(at, above);
      at = above;
    }
  }

  private void sink(int from) {
    int at = from;
    int shortest = shortest(at);
    while (shortest != at) {
      swap(at, shortest);
      at = shortest;
      shortest = shortest(at);
    }
  }

  /** Returns the index of the shortest among a span and its two children. */
  private int shortest(int at) {
    int shortest = at;
    for (int below = 2 * at + 1; below <= 2 * at + 2 && below < count; below++) {
      shortest = lengthNs(below) < lengthNs(shortest) ? below : shortest;
    }
    return shortest;
  }

  private void swap(int a, int b) {
    long start = startNs[a];
    long end = endNs[a];
    long spanNote = note[a];
    put(a, startNs[b], endNs[b], note[b]);
    put(b, start, end, spanNote);
  }
}

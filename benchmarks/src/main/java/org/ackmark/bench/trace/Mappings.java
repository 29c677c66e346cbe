package org.ackmark.bench.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Tracks the shared memory-mapped file ranges of a traced process. Not thread-safe. */
final class Mappings {
  private static final long PAGE_BYTES = 4096;

  /**
   * A range of addresses that shows a part of a file.
   *
   * @param offset the byte of the file at {@code start}
   */
  record Mapping(long start, long end, Name name, long offset) {
    long lengthBytes() {
      return end - start;
    }

    private Mapping part(long from, long to) {
      long first = Math.max(start, from);
      return new Mapping(first, Math.min(end, to), name, offset + first - start);
    }
  }

  private final NavigableMap<Long, Mapping> byStart = new TreeMap<>();

  /** Adds a mapping at addresses that have none. */
  void add(long start, long lengthBytes, Name name, long offset) {
    put(new Mapping(start, endOfPages(start, lengthBytes), name, offset));
  }

  void remove(long start, long lengthBytes) {
    long end = endOfPages(start, lengthBytes);
    for (Mapping mapping : overlapping(start, end)) {
      byStart.remove(mapping.start());
      put(mapping.part(mapping.start(), start));
      put(mapping.part(end, mapping.end()));
    }
  }

  /** Returns the parts of mappings in the pages of a range. */
  List<Mapping> within(long start, long lengthBytes) {
    long end = endOfPages(start, lengthBytes);
    return overlapping(start, end).stream().map(mapping -> mapping.part(start, end)).toList();
  }

  Mappings copy() {
    Mappings copy = new Mappings();
    copy.byStart.putAll(byStart);
    return copy;
  }

  private void put(Mapping mapping) {
    if (mapping.lengthBytes() > 0) {
      byStart.put(mapping.start(), mapping);
    }
  }

  private List<Mapping> overlapping(long start, long end) {
    List<Mapping> found = new ArrayList<>();
    for (Mapping mapping : byStart.headMap(end, false).descendingMap().values()) {
      if (mapping.end() <= start) {
        break;
      }
      found.add(mapping);
    }
    return found.reversed();
  }

  private static long endOfPages(long start, long lengthBytes) {
    return start + Math.ceilDiv(lengthBytes, PAGE_BYTES) * PAGE_BYTES;
  }
}

package org.ackmark.bench.watch;

import java.util.ArrayDeque;
import java.util.Deque;

/** Adds up the time in which at least one sync was in progress. */
final class SyncingTime {
  /** A sync that outlasts more separate others counts only from the oldest that is kept. */
  private static final int MAX_SPANS = 4096;

  private record Span(long startNs, long endNs) {}

  private final Deque<Span> spans = new ArrayDeque<>(); // without overlap, oldest first
  private long forgottenUntilNs;
  private long totalNs;

  /** Adds a sync, which ended no earlier than all before. Times count from the watch's start. */
  void add(long startNs, long endNs) {
    long fromNs = Math.max(startNs, forgottenUntilNs);
    while (!spans.isEmpty() && spans.getLast().endNs() >= fromNs) {
      Span overlapped = spans.removeLast();
      totalNs -= overlapped.endNs() - overlapped.startNs();
      fromNs = Math.min(fromNs, overlapped.startNs());
    }
    spans.addLast(new Span(fromNs, endNs));
    totalNs += endNs - fromNs;
    if (spans.size() > MAX_SPANS) {
      forgottenUntilNs = spans.removeFirst().endNs();
    }
  }

  long totalNs() {
    return totalNs;
  }
}

package org.ackmark.bench.watch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.results.judge.watch.SlowCall.Waited;

/**
 * Retains the slowest traced system calls. One stall delays many calls, so calls that are close
 * together in time are treated as a group, and only the slowest call of each group is retained.
 */
final class SlowCalls {
  static final int MAX_CALLS = 10;

  /** Calls that are nearer to each other belong to one moment. */
  private static final long MOMENT_NS = 50_000_000;

  /** A call; {@code family} is null if it is neither a write nor a sync. */
  record Entry(FileCall call, Family family, Waited waited, long bytes, boolean duringSync) {
    long tookNs() {
      return call.endNs() - call.startNs();
    }

    private boolean isNear(Entry other) {
      return call.startNs() - other.call.endNs() < MOMENT_NS
          && other.call.startNs() - call.endNs() < MOMENT_NS;
    }
  }

  private final List<Entry> entries = new ArrayList<>(); // slowest first

  void offer(Entry entry) {
    if (entries.size() == MAX_CALLS && entry.tookNs() <= entries.getLast().tookNs()) {
      return;
    }
    for (Entry kept : entries) {
      if (kept.tookNs() >= entry.tookNs() && kept.isNear(entry)) {
        return;
      }
    }
    entries.removeIf(entry::isNear);
    entries.add(entry);
    entries.sort(Comparator.comparingLong(Entry::tookNs).reversed());
    if (entries.size() > MAX_CALLS) {
      entries.removeLast();
    }
  }

  List<Entry> slowestFirst() {
    return List.copyOf(entries);
  }
}

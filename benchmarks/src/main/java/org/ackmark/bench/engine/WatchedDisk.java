package org.ackmark.bench.engine;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.ackmark.bench.machine.limit.LongestSpans;
import org.ackmark.bench.machine.limit.Span;
import org.ackmark.bench.measure.open.Ticker;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;

/**
 * A disk wrapper that times a log's segment writes, syncs and segment switches. Ignores files that
 * are still being preallocated. Costs two clock readings per call. Thread-safe if the underlying
 * disk is.
 */
public final class WatchedDisk extends ForwardingDisk {
  /** A call is a stall if it takes more than this many times the median. */
  private static final int STALL_FACTOR = 10;

  private final Ticker ticker;
  private final CallTimes writes = new CallTimes();
  private final CallTimes syncs = new CallTimes();
  private final List<Span> rolls = new ArrayList<>(); // guarded by itself
  private final boolean acknowledgesSynced;
  private volatile long lastCallNs; // end of the last call on any segment

  // a change of segment in progress: written by the thread that makes it, before it uses the new
  // one
  private volatile Watched rollingTo;
  private volatile long rollingSinceNs;

  /** The log acknowledges after the sync if {@code acknowledgesSynced}, else after the write. */
  WatchedDisk(Disk below, Ticker ticker, boolean acknowledgesSynced) {
    super(below);
    this.ticker = ticker;
    this.acknowledgesSynced = acknowledgesSynced;
  }

  void begin() {
    writes.clear();
    syncs.clear();
    synchronized (rolls) {
      rolls.clear();
    }
  }

  /**
   * The sum of the calls since {@link #begin}.
   *
   * @param syncs syncs, and writes that are durable when they return
   * @param medianSyncNs null if there were too few syncs
   * @param maxNs the longest write or sync
   */
  public record Calls(long syncs, Long medianSyncNs, long maxNs) {}

  /** Returns the time in all syncs since {@link #begin}. */
  long syncsNs() {
    return syncs.totalNs();
  }

  static Calls calls(List<WatchedDisk> shards) {
    CallTimes writes = new CallTimes();
    CallTimes syncs = new CallTimes();
    for (WatchedDisk shard : shards) {
      shard.writes.addTo(writes);
      shard.syncs.addTo(syncs);
    }
    OptionalLong medianNs = syncs.medianNs();
    return new Calls(
        syncs.count(),
        medianNs.isPresent() ? medianNs.getAsLong() : null,
        Math.max(writes.maxNs(), syncs.maxNs()));
  }

  /**
   * Returns the longest calls that a commit can have waited for. Where syncs run in the background,
   * they hold up commits only when they take far longer than usual.
   */
  List<Span> longestCalls() {
    long minSyncNs = acknowledgesSynced ? 0 : STALL_FACTOR * syncs.medianNs().orElse(0);
    List<Span> calls = new ArrayList<>(writes.longerThan(0));
    calls.addAll(syncs.longerThan(minSyncNs));
    return calls;
  }

  /**
   * Returns the changes of segment. Each lasts from the end of the last call on the old segment to
   * the end of the first call on the new one after which the log can acknowledge.
   */
  List<Span> rolls() {
    synchronized (rolls) {
      return List.copyOf(rolls);
    }
  }

  @Override
  protected LogFile wrap(LogFile file, String name, FileMethod method) {
    if (SegmentName.segmentNumber(name).isEmpty()) {
      return file;
    }
    rollingSinceNs = lastCallNs;
    Watched watched = new Watched(file, method.syncsOnWrite());
    rollingTo = watched; // the thread that prefetches the next segment may replace it at once
    return watched;
  }

  private final class Watched extends ForwardingFile {
    private final boolean syncsOnWrite;

    Watched(LogFile below, boolean syncsOnWrite) {
      super(below);
      this.syncsOnWrite = syncsOnWrite;
    }

    @Override
    public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset)
        throws IOException {
      long startNs = ticker.nowNs();
      super.write(source, sourceOffset, lengthBytes, fileOffset);
      called(syncsOnWrite ? syncs : writes, startNs, syncsOnWrite || !acknowledgesSynced);
    }

    @Override
    public void sync() throws IOException {
      long startNs = ticker.nowNs();
      super.sync();
      if (!syncsOnWrite) {
        called(syncs, startNs, true);
      }
    }

    private void called(CallTimes times, long startNs, boolean acknowledges) {
      long endNs = ticker.nowNs();
      times.add(startNs, endNs);
      lastCallNs = endNs;
      if (acknowledges && rollingTo == this) {
        rollingTo = null;
        synchronized (rolls) {
          rolls.add(Span.of(rollingSinceNs, endNs));
        }
      }
    }
  }

  /** Records the duration of one kind of call, and keeps the longest calls. Thread-safe. */
  private static final class CallTimes {
    private static final int MAX_KEPT = 4096;

    private final LatencyHistogram all = new LatencyHistogram();
    private final LongestSpans longest = new LongestSpans(MAX_KEPT);
    private long totalNs;
    private long maxNs;

    synchronized void add(long startNs, long endNs) {
      all.record(endNs - startNs);
      longest.add(startNs, endNs, 0);
      totalNs += endNs - startNs;
      maxNs = Math.max(maxNs, endNs - startNs);
    }

    /** Adds all but the longest calls to a sum that no other thread uses. */
    synchronized void addTo(CallTimes sum) {
      sum.all.add(all);

      sum.maxNs = Math.max(sum.maxNs, maxNs);
    }

    synchronized void clear() {
      all.reset();
      longest.clear();
      totalNs = 0;
      maxNs = 0;
    }

    synchronized long count() {
      return all.count();
    }

    synchronized long totalNs() {
      return totalNs;
    }

    synchronized long maxNs() {
      return maxNs;
    }

    synchronized OptionalLong medianNs() {
      return all.quantileNs(Statistic.P50);
    }

    synchronized List<Span> longerThan(long ns) {
      return longest.spans().stream().filter(call -> call.lengthNs() > ns).toList();
    }
  }
}

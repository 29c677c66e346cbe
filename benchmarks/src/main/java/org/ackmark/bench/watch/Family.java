package org.ackmark.bench.watch;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import org.ackmark.bench.trace.Disk;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.judge.watch.FileFamily.Kind;
import org.ackmark.results.judge.watch.FileFamily.MethodCount;
import org.ackmark.results.judge.watch.FileFamily.Step;
import org.ackmark.results.judge.watch.FileFamily.Unsynced;
import org.ackmark.results.judge.watch.SyncMethod;

/**
 * Accumulates write and sync statistics for one group of similarly named files ({@link
 * FileFamily}). Times are relative to the start of tracing.
 */
final class Family {
  private static final long SECOND_NS = 1_000_000_000L;

  final Kind kind;
  final Disk disk; // null if it is not known
  private final String pattern; // null if its members have no names
  private String path; // null until it has a member that was sorted by name

  private final CallSums writes = new CallSums();
  private final CallSums syncs = new CallSums();
  private final SyncTimer timer = new SyncTimer();
  private final Steps steps = new Steps();
  private final ShapeRecorder shape = new ShapeRecorder();
  private final SyncingTime syncing = new SyncingTime();
  private final Map<SyncMethod, Long> methods = new EnumMap<>(SyncMethod.class);
  private final Map<Blocks, Long> blocks = new EnumMap<>(Blocks.class);
  private long writtenBytes;
  private long directWrites;
  private boolean mapped;

  private long second;
  private long syncsInSecond;
  private long peakSyncs;

  private long longestUnsyncedNs;
  private boolean stillWaiting;
  private long leftBytes;
  private long deletedBytes;
  private long namelessSyncs;
  private long writeBackNs;

  Family(Kind kind, Disk disk, String pattern) {
    this.kind = kind;
    this.disk = disk;
    this.pattern = pattern;
  }

  void add(String member) {
    path = path == null ? member : NamePattern.common(path, member, pattern);
  }

  /** Returns its path with a star only where its members differ; null if they have no names. */
  String path() {
    return path == null ? pattern : path;
  }

  /** Adds a write; {@code found} is null if it is not known. */
  void wrote(FileCall call, long endNs, Blocks found) {
    long bytes = Math.max(0, call.length());
    writes.add(call, bytes);
    writtenBytes += bytes;
    shape.wrote(endNs, bytes);
    directWrites += call.has(FileCall.Flag.DIRECT) ? 1 : 0;
    if (found != null) {
      blocks.merge(found, 1L, Long::sum);
    }
    steps.add(endNs, new Step(0, bytes, call.endNs() - call.startNs(), 0));
  }

  void synced(FileCall call, long endNs, SyncMethod method, long bytes) {
    long tookNs = call.endNs() - call.startNs();
    syncs.add(call, bytes);
    shape.synced(endNs - tookNs, endNs, bytes);
    syncing.add(endNs - tookNs, endNs);
    timer.add(call.startNs(), call.endNs());
    madeDurable(method);
    steps.add(endNs, new Step(1, 0, 0, tookNs));
    syncsInSecond = endNs / SECOND_NS == second ? syncsInSecond + 1 : 1;
    second = endNs / SECOND_NS;
    peakSyncs = Math.max(peakSyncs, syncsInSecond);
  }

  void madeDurable(SyncMethod method) {
    methods.merge(method, 1L, Long::sum);
  }

  void syncedWithoutName(long count) {
    namelessSyncs += count;
  }

  void wroteBack(FileCall call) {
    shape.startedWriteBack();
    writeBackNs += call.has(FileCall.Flag.AWAITED) ? call.endNs() - call.startNs() : 0;
  }

  void mapped() {
    mapped = true;
  }

  /** Notes how long data was unsynced, and whether the wait has ended. */
  void waited(long ns, boolean ended) {
    if (ns > longestUnsyncedNs) {
      longestUnsyncedNs = ns;
      stillWaiting = !ended;
    }
  }

  void left(long bytes) {
    leftBytes += bytes;
  }

  void deleted(long bytes) {
    deletedBytes += bytes;
  }

  long waitedNs() {
    return writes.totalNs() + syncs.totalNs() + writeBackNs;
  }

  FileFamily result(String name, String shownPath, long watchedNs) {
    return new FileFamily(
        name,
        shownPath,
        kind,
        disk == null ? null : disk.name(),
        2 * directWrites > writes.count(),
        mapped,
        blocks.entrySet().stream()
            .max(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .orElse(null),
        writes.result(),
        syncs.result(),
        methods.entrySet().stream()
            .map(method -> new MethodCount(method.getKey(), method.getValue()))
            .sorted(Comparator.comparingLong(MethodCount::count).reversed())
            .toList(),
        writtenBytes,
        peakSyncs,
        syncs.totalNs() / (double) Math.max(1, syncing.totalNs()),
        writtenBytes == 0
            ? null
            : new Unsynced(longestUnsyncedNs, stillWaiting, leftBytes, deletedBytes),
        timer.intervalNs(),
        namelessSyncs == 0 ? null : namelessSyncs,
        writeBackNs == 0 ? null : writeBackNs,
        shape.result(watchedNs),
        steps.result(watchedNs));
  }
}

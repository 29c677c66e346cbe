package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.bench.machine.NativeMemory;
import org.ackmark.bench.process.Closing;
import org.ackmark.bench.process.Tasks;
import org.ackmark.wal.WalCounters;

/** The open shards of a trial, seen as one log. No commit passes through here. Not thread-safe. */
final class Targets implements AutoCloseable {
  /** So many shards leave hundreds of megabytes of buffers behind. */
  private static final int MANY = 16;

  private final List<Target> all = new ArrayList<>();
  private Target syncedLast; // null until awaitSynced

  /** Adds the next shard, which is then closed with the others. */
  void add(Target target) {
    all.add(target);
  }

  List<Target> all() {
    return List.copyOf(all);
  }

  /** Returns the first shard. All have the same settings, and only a single log has replicas. */
  Target first() {
    return all.getFirst();
  }

  /** See {@link Target#loggedBytes}. Any thread may call it. */
  long loggedBytes() {
    long sum = 0;
    for (Target each : all) {
      sum += each.loggedBytes();
    }
    return sum;
  }

  /** See {@link Target#counters}. */
  WalCounters counters() {
    return all.stream().skip(1).map(Target::counters).reduce(first().counters(), WalCounters::plus);
  }

  /**
   * Like {@link Target#awaitSynced}. The shards sync at the same time, as they would in a server.
   */
  OptionalLong awaitSynced() throws IOException, InterruptedException {
    syncedLast = first();
    if (all.size() == 1 || !first().awaitsSyncs()) {
      return first().awaitSynced();
    }
    Map<Target, Long> endsNs = new ConcurrentHashMap<>();
    Tasks.forEach(all.size(), all, each -> endsNs.put(each, each.awaitSynced().orElseThrow()));
    syncedLast = Collections.max(all, Comparator.comparing(endsNs::get));
    return OptionalLong.of(endsNs.get(syncedLast));
  }

  /** See {@link Target#finalWriteBack}. */
  Optional<FinalWriteBack> finalWriteBack(WorkInterval load, long writeBackNs) {
    return syncedLast.finalWriteBack(load, writeBackNs);
  }

  @Override
  public void close() throws IOException {
    if (all.size() == 1) {
      first().close(); // fails in the log's own words
    } else {
      Closing.all("a shard", all);
    }
    if (all.size() >= MANY) {
      NativeMemory.release();
    }
  }
}

package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.SyncCounter.Count;
import org.ackmark.bench.machine.SyncWitness;
import org.ackmark.bench.machine.WriteModes;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;
import org.ackmark.wal.store.Bytes;

/**
 * Commits records one at a time, and checks that the disk syncs during each, and does so for this
 * log. Under load, a log that syncs on a fast timer or skips some syncs can look like one that
 * forms large groups.
 *
 * @param blocking whether a commit blocks, or calls back
 * @param writeThrough whether every write that reaches the disk is durable
 * @param process the directory of this process in {@code /proc}
 */
record LoneCommits(
    Target target, boolean blocking, Supplier<Count> disk, boolean writeThrough, Path process) {
  private static final int MIN_COMMITS = 10;
  private static final int MAX_COMMITS = 32;

  /** Limits the wait for a log that delays its commits to form groups. */
  private static final long ENOUGH_NS = 500_000_000;

  /** Syncs at random times hit nearly all commits and miss this many pauses in under 0.1 %. */
  private static final int MIN_QUIET_PAUSES = 8;

  /** A sync that follows its acknowledgement must end before the next commit could claim it. */
  private static final long LATE_SYNC_NS = 20_000_000;

  private static final long MAX_SPIN_NS = 5_000_000;
  private static final int SMALL_RECORD_BYTES = 64;

  /**
   * Returns the share of synced commits, and whether the syncs were the log's. Blocks meanwhile.
   */
  Readings measure(Records records, Runnable progress) throws IOException, InterruptedException {
    List<Count> commits = new ArrayList<>();
    List<Count> pauses = new ArrayList<>();
    long endNs = System.nanoTime() + ENOUGH_NS;
    while (commits.size() < (System.nanoTime() < endNs ? MAX_COMMITS : MIN_COMMITS)) {
      long startNs = System.nanoTime();
      commits.add(commit(records.next()));
      long tookNs = System.nanoTime() - startNs;
      progress.run();
      Count before = disk.get();
      pause(tookNs);
      pauses.add(disk.get().since(before));
      progress.run();
      // A random delay keeps the commits out of step with a process that syncs on a timer.
      long delayNs = ThreadLocalRandom.current().nextLong(tookNs + 1);
      pause(commits.getLast().withFua() > 0 ? delayNs : LATE_SYNC_NS);
      progress.run();
    }
    WriteModes modes =
        WriteModes.of(Stream.of(process), Path.of(target.assignment().log().directory()));
    int count = commits.size();
    long quiet = pauses.stream().filter(it -> it.of(modes) == 0).count();
    boolean own =
        CountedSyncs.suffice(commits.stream().filter(it -> it.of(modes) > 0).count(), count)
            && (quiet >= Math.max(MIN_QUIET_PAUSES, count / 2)
                || writesEachToDisk(modes, count, progress));
    double synced = (double) commits.stream().filter(it -> it.withFua() > 0).count();
    return new Readings()
        .put(Metric.LONE_SYNCED_SHARE, synced / count)
        .put(Metric.OWN_SYNCS, own ? 1 : 0);
  }

  /**
   * Looks for evidence that no other process can give. The kernel charges a process for each direct
   * write, and for a whole page whenever it dirties a clean one. So small records keep costing more
   * than was written only if their page goes to the disk each time.
   */
  private boolean writesEachToDisk(WriteModes modes, int count, Runnable progress)
      throws IOException, InterruptedException {
    if (modes.direct() && !modes.forceUnitAccess() && !writeThrough) {
      return false; // such a write costs the same with and without its flush
    }
    Records small =
        new Records(Math.min(SMALL_RECORD_BYTES, target.assignment().log().recordBytes()), false);
    int charged = 0;
    for (int i = 0; i < count; i++) {
      long before = chargedBytes(modes);
      commit(small.next());
      charged += chargedBytes(modes) > before ? 1 : 0;
      progress.run();
    }
    return CountedSyncs.suffice(charged, count);
  }

  private static void pause(long ns) throws InterruptedException {
    if (ns <= MAX_SPIN_NS) {
      SyncWitness.pause(ns);
    } else {
      TimeUnit.NANOSECONDS.sleep(ns);
    }
  }

  private long chargedBytes(WriteModes modes) {
    Path io = process.resolve("io");
    long buffered = modes.direct() ? 0 : KernelFiles.value(io, "wchar:").orElse(0L);
    return KernelFiles.value(io, "write_bytes:").orElse(0L) - buffered;
  }

  /** A callback reads the counters itself, before the log's thread can go on to a sync. */
  private Count commit(ByteBuffer record) throws IOException, InterruptedException {
    Count before = disk.get();
    CompletableFuture<Throwable> failure = new CompletableFuture<>();
    CompletableFuture<Count> after = failure.thenApply(_ -> disk.get());
    if (blocking) {
      target.write(record);
      failure.complete(null);
    } else if (target.log() == null) {
      var _ = target.putAsync(Bytes.of(record)).whenComplete((_, cause) -> failure.complete(cause));
    } else {
      target.log().commit(target.append(record), (_, cause) -> failure.complete(cause));
    }
    Count during = after.join().since(before);
    Throwable cause = failure.join();
    if (cause != null) {
      throw cause instanceof IOException io ? io : new IOException(cause.getMessage(), cause);
    }
    return during;
  }
}

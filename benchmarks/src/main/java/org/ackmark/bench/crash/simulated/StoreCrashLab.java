package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.ackmark.bench.crash.lab.Parallelism;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.StoreLoss;
import org.ackmark.results.judge.crash.StoreLoss.Failure;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * Tests what the acknowledged puts of a store survive, alone or on replicas, on simulated disks.
 * The number of crashes is fixed, so that a slow machine gets the same evidence.
 *
 * @param seed determines the crash points and the delays, but not the thread scheduling
 */
public record StoreCrashLab(long seed) {
  private static final int RUNS = Math.ceilDiv(StoreLoss.MIN_CRASHES, StoreLoad.CRASHES);

  /** A control nearly always fails in its first run, but that depends on the scheduler. */
  private static final int MAX_CONTROL_RUNS = 100;

  /** A run fills a segment before its snapshot, and two more before its syncs stall. */
  private static final int SEGMENT_BYTES = 16 << 10;

  private static final int BUFFER_BYTES = 64 << 10;
  private static final long LAG_NS = 4_000_000;
  private static final long LAG_BYTES = 16L * StoreCrash.VALUE_BYTES;
  private static final long NEVER_NS = 3_600_000_000_000L;

  // On two cores, in a JVM that has not compiled the code.
  private static final long CONTROLS_NS = 3_000_000_000L;
  private static final long REPLICA_NS = 480_000_000;

  /**
   * A run scales one limit down and lifts the other, which would hide that the first is ignored.
   */
  private enum Trial {
    /** Has laggards, because the time limit only carries over to a fixed set of W replicas. */
    TIME,
    BYTES,
    BYTES_WITHOUT_LAGGARDS
  }

  /** What one crash did. The violation is null if the store kept its promise. */
  private record Outcome(Failure failure, boolean lost, String violation) {}

  /** Returns about how long {@link #measure} takes. */
  public static long estimateNs(List<LogSpec> logs) {
    int replicas = stores(logs).stream().mapToInt(it -> it.quorum().n()).sum();
    return logs.isEmpty() ? 0 : CONTROLS_NS + replicas * REPLICA_NS;
  }

  /**
   * Runs the controls, then crashes a store on each log. Blocks meanwhile.
   *
   * @param logs built-in logs with files, alone or as Ackmark's replicated log
   * @throws IOException if a store fails before its crash; names the log and the seed
   */
  public List<StoreLoss> measure(List<LogSpec> logs) throws IOException, InterruptedException {
    control();
    List<StoreLoss> rows = new ArrayList<>();
    for (TestedStore store : stores(logs)) {
      rows.addAll(crash(store));
    }
    return rows;
  }

  private static List<TestedStore> stores(List<LogSpec> logs) {
    return logs.stream().map(TestedStore::of).distinct().toList();
  }

  /** Each check must catch a store that promises more than its log does. */
  private void control() throws IOException, InterruptedException {
    Set<Failure> all = Set.of(Failure.values());
    Quorum hasty = new Quorum(2, 2, 1, Level.RECEIVED);
    requireBroken(
        new TestedStore("control", WalOptions.of(Variant.GROUP), hasty, false, all, false, 0),
        Trial.BYTES,
        all);
    TestedStore async = TestedStore.of(LogSpec.of(WalOptions.of(Variant.ASYNC)));
    TestedStore limitless = async.running(Variant.BUFFERED, async.quorum());
    requireBroken(limitless, Trial.BYTES, Set.of(Failure.POWER));
    requireBroken(limitless, Trial.TIME, Set.of(Failure.POWER));
  }

  private void requireBroken(TestedStore store, Trial trial, Set<Failure> failures)
      throws IOException, InterruptedException {
    Set<Failure> missed = EnumSet.copyOf(failures);
    for (int run = 0; run < MAX_CONTROL_RUNS && !missed.isEmpty(); run++) {
      run(store, trial, seed + run, false, _ -> {}).stream()
          .filter(it -> it.lost() && it.violation() != null)
          .forEach(it -> missed.remove(it.failure()));
    }
    if (!missed.isEmpty()) {
      throw new IllegalStateException(
          "control experiment failed: an unsafe store passed trial=%s failures=%s"
              .formatted(trial, missed));
    }
  }

  List<StoreLoss> crash(TestedStore store) throws IOException, InterruptedException {
    List<Outcome> outcomes = new CopyOnWriteArrayList<>();
    List<Coverage> covered = new CopyOnWriteArrayList<>();
    List<Task> runs = new ArrayList<>();
    for (int run = 0; run < RUNS; run++) {
      Trial trial = Trial.values()[run % Trial.values().length];
      long ofRun = seed + run;
      boolean blocking = run >= RUNS / 2;
      runs.add(() -> outcomes.addAll(run(store, trial, ofRun, blocking, covered::add)));
    }
    Tasks.forEach(Parallelism.simulated(), runs, Task::run);
    Coverage coverage = covered.stream().reduce(Coverage.NONE, Coverage::plus);
    return store.failures().stream()
        .map(failure -> row(store, failure, outcomes, coverage))
        .toList();
  }

  private static StoreLoss row(
      TestedStore store, Failure failure, List<Outcome> all, Coverage coverage) {
    List<Outcome> own = all.stream().filter(it -> it.failure() == failure).toList();
    return new StoreLoss(
        store.log(),
        store.alone(),
        failure,
        store.bounded() && failure == Failure.POWER,
        RUNS,
        own.size(),
        (int) own.stream().filter(Outcome::lost).count(),
        own.stream().map(Outcome::violation).filter(Objects::nonNull).findFirst().orElse(null),
        coverage,
        failure == Failure.MACHINE && store.mayFail() > 0 ? store.mayFail() : null);
  }

  private static List<Outcome> run(
      TestedStore store, Trial trial, long seed, boolean blocking, Consumer<Coverage> covered)
      throws IOException, InterruptedException {
    boolean timed = trial == Trial.TIME;
    WalOptions small =
        store
            .options()
            .withSegmentBytes(SEGMENT_BYTES)
            .withBufferBytes(BUFFER_BYTES)
            .withPreallocation(
                store.options().preallocation(), Math.min(2, store.options().spareSegments()))
            .withInterval(
                LAG_NS / 2, timed ? LAG_NS : NEVER_NS, timed ? Integer.MAX_VALUE : LAG_BYTES);
    StoreLoad load =
        new StoreLoad(store, small, seed, trial != Trial.BYTES_WITHOUT_LAGGARDS, blocking);
    try {
      List<StoreCrash> crashes = load.run();
      covered.accept(load.coverage());
      return crashes.stream().map(crash -> judge(store, small, load, crash)).toList();
    } catch (IOException e) {
      throw new IOException(
          "crash simulation failed for %s seed=%s: %s".formatted(store.log(), seed, e.getMessage()),
          e);
    }
  }

  private static Outcome judge(
      TestedStore store, WalOptions small, StoreLoad load, StoreCrash crash) {
    Failure failure = crash.failure();
    BitSet lost;
    try {
      lost = crash.lost(store, small);
    } catch (IOException e) {
      return new Outcome(failure, false, "it did not reopen: " + e.getMessage());
    }
    if (lost.isEmpty()) {
      return new Outcome(failure, false, null);
    }
    boolean bounded = store.bounded() && failure == Failure.POWER;
    int newestKept = crash.acknowledged().stream().filter(put -> !lost.get(put)).max().orElse(0);
    String violation = null;
    if (store.survives().contains(failure)) {
      violation = "it lost acknowledged puts";
    } else if (lost.stream().anyMatch(put -> load.precedes(put, newestKept))) {
      violation = "it lost a put, but kept a later one";
    } else if (bounded && lost.stream().map(StoreCrash::valueBytes).sum() > small.lagBytes()) {
      violation = "it lost more than its limit in bytes";
    } else if (bounded && load.spanNs(lost) > small.lagNs()) {
      violation = "it lost more than its limit in time";
    }
    return new Outcome(failure, true, violation);
  }
}

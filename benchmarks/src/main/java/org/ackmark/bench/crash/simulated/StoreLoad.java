package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.crash.lab.CoverageCounter;
import org.ackmark.bench.process.Tasks;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.StoreLoss.Failure;
import org.ackmark.wal.Level;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/**
 * Puts into a new store, takes a snapshot on the way, and copies its disks as each failure would
 * leave them: at a random acknowledgement, and once more after all syncs have stalled. Only a stall
 * shows whether a log stops acknowledging at its limits. Single use.
 */
final class StoreLoad {
  /** The least number of crashes of each kind. */
  static final int CRASHES = 2;

  /** How long puts get to be acknowledged while syncs stall. A correct log may take for ever. */
  private static final long PATIENCE_MS = 15;

  /** Longer, because on a busy machine a log that ignores a limit needs time to exceed it. */
  private static final long PATIENCE_AT_LIMIT_MS = 100;

  private static final int IN_FLIGHT = 64;
  private static final int PUTS_BEFORE_SNAPSHOT = 40;
  private static final int PUTS_BEFORE_STALL = PUTS_BEFORE_SNAPSHOT + IN_FLIGHT;
  private static final int PUTS = PUTS_BEFORE_STALL + 32;
  private static final long MIN_DELAY_NS = 50_000;
  private static final long MAX_DELAY_NS = 1_000_000;

  private final TestedStore tested;
  private final SplittableRandom random;
  private final List<Integer> order = new ArrayList<>();
  private final List<Integer> laggards;
  private final int crashingPut;
  private final SimulatedReplicas replicas;
  private final List<SimDisk> disks = new ArrayList<>();
  private final List<Future<Void>> puts = new ArrayList<>();
  private final List<StoreCrash> crashes = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> stall = new CompletableFuture<>();
  private final boolean blocking;
  private final AtomicInteger inFlight = new AtomicInteger();
  private final CoverageCounter covered = new CoverageCounter();
  private final BitSet acknowledged = new BitSet(); // guarded by this
  private final AtomicLongArray acknowledgedNs = new AtomicLongArray(PUTS);
  private final long[] submittedNs = new long[PUTS];

  /**
   * Plans the load.
   *
   * @param lagging whether only W replicas get more than the first put; the others lead next
   * @param blocking whether each put has a thread that waits for it, so that puts overlap
   */
  StoreLoad(TestedStore tested, WalOptions options, long seed, boolean lagging, boolean blocking) {
    this.blocking = blocking;
    this.tested = tested;
    this.random = new SplittableRandom(seed);
    Quorum quorum = tested.quorum();
    IntStream.range(1, quorum.n()).forEach(order::add);
    Collections.shuffle(order, random);
    this.laggards = List.copyOf(order.subList(0, lagging ? quorum.n() - quorum.w() : 0));
    order.add(lagging ? order.size() : 0, 0);
    this.crashingPut = random.nextInt(1, PUTS_BEFORE_STALL);
    this.replicas = new SimulatedReplicas(quorum, options, true);
  }

  /** Runs the load. Blocks until it has ended. */
  List<StoreCrash> run() throws IOException, InterruptedException {
    try (replicas) {
      LogStore store = open();
      put(store);
      await(0);
      replicas.awaitAll(store.visibleLsn());
      laggards.forEach(replicas::disconnect);
      disks.forEach(disk -> disk.syncDelay(delay()));
      putUpTo(PUTS_BEFORE_SNAPSHOT, store);
      store.snapshot();
      putUpTo(PUTS_BEFORE_STALL, store);
      crashInStall(store);
    }
    return crashes;
  }

  /**
   * Returns the time from the first acknowledgement of these puts to their last submission. A pause
   * of the machine can't make that longer than the time between the log's two decisions.
   */
  long spanNs(BitSet some) {
    // Laggards may have acknowledged the first put, before the replicas that got the others.
    return some.stream()
        .filter(put -> put > 0)
        .mapToLong(put -> submittedNs[some.length() - 1] - acknowledgedNs.get(put))
        .max()
        .orElse(0);
  }

  /** Returns whether a put is certain to be before another in the log. */
  boolean precedes(int put, int other) {
    return blocking ? submittedNs[other] - acknowledgedNs.get(put) > 0 : put < other;
  }

  Coverage coverage() {
    return covered.coverage();
  }

  /** The store has no threads, and its log is closed with the replicas. */
  private LogStore open() throws IOException {
    disks.addAll(tested.alone() ? List.of(new SimDisk("store")) : replicas.openEmpty());
    return LogStore.open(
        disks.getFirst(),
        (disk, _) -> tested.alone() ? replicas.openAlone(disk) : replicas.lead(0, _ -> delay()),
        StoreOptions.MANUAL);
  }

  private Duration delay() {
    return Duration.ofNanos(random.nextLong(MIN_DELAY_NS, MAX_DELAY_NS));
  }

  private void putUpTo(int count, LogStore store) throws IOException, InterruptedException {
    while (puts.size() < count) {
      put(store);
    }
    for (int put = 0; put < count; put++) {
      await(put);
    }
  }

  private void crashInStall(LogStore store) throws InterruptedException {
    // It also ends by itself, in case a log makes the caller of a put wait for the disk.
    CompletableFuture<Void> end = stall.completeOnTimeout(null, 1, TimeUnit.SECONDS);
    for (SimDisk disk : disks) {
      disk.hook(operation -> {
        if (operation.kind() == Operation.Kind.SYNC) {
          end.join();
        }
      });
    }
    long patienceMs = tested.bounded() ? PATIENCE_AT_LIMIT_MS : PATIENCE_MS;
    put(store);
    Thread.sleep(patienceMs);
    while (puts.size() < PUTS) {
      put(store);
    }
    Thread.sleep(patienceMs);
    BitSet needed = acknowledged();
    crashAll(needed);
    Map<Integer, SimDisk> torn = new LinkedHashMap<>();
    order.forEach(it -> torn.put(it, disks.get(it).crash(CrashClass.POWER, random.nextLong())));
    crashes.add(new StoreCrash(Failure.POWER, needed, torn));
    disks.forEach(disk -> disk.syncDelay(Duration.ZERO));
    stall.complete(null);
    failMachines(needed);
  }

  private void put(LogStore store) {
    int put = puts.size();
    submittedNs[put] = System.nanoTime();
    Bytes key = StoreCrash.key(put);
    Bytes value = StoreCrash.value(put);
    if (blocking) {
      puts.add(
          Tasks.start(
              Thread::startVirtualThread,
              () -> {
                inFlight.incrementAndGet();
                store.put(key, value);
                acknowledge(put);
              }));
    } else {
      inFlight.incrementAndGet();
      puts.add(store.putAsync(key, value).thenRun(() -> acknowledge(put)).toCompletableFuture());
    }
  }

  private void acknowledge(int put) {
    acknowledgedNs.set(put, System.nanoTime());
    covered.add(!blocking, inFlight.getAndDecrement(), StoreCrash.valueBytes(put));
    synchronized (this) {
      acknowledged.set(put);
    }
    if (put == crashingPut) {
      BitSet needed = acknowledged();
      crashAll(needed);
      failMachines(needed);
    }
  }

  private synchronized BitSet acknowledged() {
    return acknowledged.get(0, PUTS);
  }

  private void crashAll(BitSet needed) {
    crashes.add(new StoreCrash(Failure.POWER, needed, copies(CrashClass.POWER)));
    crashes.add(new StoreCrash(Failure.PROCESS, needed, copies(CrashClass.PROCESS)));
  }

  private void failMachines(BitSet needed) {
    if (tested.failures().contains(Failure.MACHINE)) {
      if (tested.quorum().level() == Level.RECEIVED) {
        replicas.writeReceived(); // the followers live on, with their memory
      }
      Map<Integer, SimDisk> left = copies(CrashClass.PROCESS);
      // The worst to lose are the leader and followers that do not lag.
      List<Integer> failing =
          Stream.concat(Stream.of(0), order.reversed().stream())
              .distinct()
              .limit(Math.max(1, tested.mayFail()))
              .toList();
      failing.forEach(left::remove);
      crashes.add(new StoreCrash(Failure.MACHINE, needed, left));
      if (tested.mayFail() > 0) {
        Map<Integer, SimDisk> rebooted = new LinkedHashMap<>(); // those that know least start
        Stream.of(laggards, failing, order)
            .flatMap(List::stream)
            .distinct()
            .forEach(it -> {
              CrashClass crash = failing.contains(it) ? CrashClass.POWER : CrashClass.PROCESS;
              rebooted.put(it, disks.get(it).crashLosingAll(crash));
            });
        crashes.add(new StoreCrash(Failure.MACHINE, needed, rebooted));
      }
    }
  }

  private Map<Integer, SimDisk> copies(CrashClass crash) {
    Map<Integer, SimDisk> copies = new LinkedHashMap<>();
    order.forEach(number -> copies.put(number, disks.get(number).crashLosingAll(crash)));
    return copies;
  }

  private void await(int put) throws IOException, InterruptedException {
    Future<Void> stage = puts.get(put);
    replicas.await(stage::isDone, "the acknowledgement of put " + put);
    if (stage.state() == Future.State.FAILED) {
      throw new IOException(
          "put " + put + " failed: " + stage.exceptionNow(), stage.exceptionNow());
    }
  }
}

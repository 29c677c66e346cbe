package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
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
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.crash.lab.CoverageCounter;
import org.ackmark.bench.crash.simulated.Subject.Client;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.wal.Level;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;

/**
 * Writes to a new subject, takes a snapshot on the way, and copies its disks as each outage would
 * leave them: at a random acknowledgement, and once more after all syncs have stalled. Only a stall
 * shows whether a log stops acknowledging at its limits. Single use.
 *
 * <p>A write needs only W replicas, so the others may lag arbitrarily far behind. That rarely
 * happens by chance in a short run, so the load can disconnect them.
 */
final class ReplicaLoad {
  /** The least number of cuts for each outage. */
  static final int CUTS = 2;

  /** How long writes get to be acknowledged while syncs stall. A correct log may take for ever. */
  private static final long PATIENCE_MS = 15;

  /** Longer, because on a busy machine a log that ignores a limit needs time to exceed it. */
  private static final long PATIENCE_AT_LIMIT_MS = 100;

  private static final int IN_FLIGHT = 64;
  private static final int WRITES_BEFORE_SNAPSHOT = 40;
  private static final int WRITES_BEFORE_STALL = WRITES_BEFORE_SNAPSHOT + IN_FLIGHT;
  private static final int WRITES = WRITES_BEFORE_STALL + 32;
  private static final long MIN_DELAY_NS = 50_000;
  private static final long MAX_DELAY_NS = 1_000_000;

  private final TestedReplicas tested;
  private final SplittableRandom random;
  private final boolean blocking;
  private final List<Integer> byRank; // the numbers of the replicas
  private final List<Integer> laggards; // ranks, as in the next list
  private final List<Integer> order = new ArrayList<>();
  private final int crashingWrite;
  private final SimulatedReplicas replicas;
  private final List<Future<Void>> writes = new ArrayList<>();
  private final List<ReplicaCut> cuts = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> stall = new CompletableFuture<>();
  private final AtomicInteger inFlight = new AtomicInteger();
  private final CoverageCounter covered = new CoverageCounter();
  private final BitSet acknowledged = new BitSet(); // guarded by this
  private final AtomicLongArray acknowledgedNs = new AtomicLongArray(WRITES);
  private final long[] submittedNs = new long[WRITES];

  /**
   * Plans the load.
   *
   * @param lagging whether only W replicas get more than the first write; the others lead next
   * @param blocking whether each write has a thread that waits for it, so that writes overlap
   */
  ReplicaLoad(TestedReplicas tested, long seed, boolean lagging, boolean blocking) {
    this.tested = tested;
    this.random = new SplittableRandom(seed);
    this.blocking = blocking;
    int n = tested.quorum().n();
    List<Integer> ranks = IntStream.range(0, n).boxed().toList();
    this.byRank = new ArrayList<>(ranks);
    Collections.shuffle(byRank.subList(1, n), random);
    this.laggards = ranks.subList(lagging ? tested.quorum().w() : n, n);
    order.addAll(lagging ? ranks.reversed() : ranks);
    this.crashingWrite = random.nextInt(1, WRITES_BEFORE_STALL);
    this.replicas = new SimulatedReplicas(tested);
  }

  /** Runs the load. Blocks until it has ended. */
  List<ReplicaCut> run() throws IOException, InterruptedException {
    try (replicas) {
      Client client = tested.subject().start(replicas, this::delay);
      writeUpTo(1, client);
      replicas.awaitAll(); // one that is still joining would exaggerate the loss
      laggards.forEach(rank -> replicas.disconnect(byRank.get(rank)));
      for (SimDisk disk : replicas.disks()) {
        disk.syncDelay(delay());
        disk.faults().syncsLie(tested.lying());
      }
      writeUpTo(WRITES_BEFORE_SNAPSHOT, client);
      client.snapshot();
      writeUpTo(WRITES_BEFORE_STALL, client);
      try {
        cutInStall(client);
      } finally {
        stall.complete(null); // else the replicas could not be closed
      }
    }
    return cuts;
  }

  /**
   * Returns the time from the first acknowledgement of these writes to their last submission. A
   * pause of the machine can't make that longer than the time between the log's two decisions.
   */
  long spanNs(BitSet some) {
    // Laggards may have acknowledged the first write, before the replicas that got the others.
    return some.stream()
        .filter(write -> write > 0)
        .mapToLong(write -> submittedNs[some.length() - 1] - acknowledgedNs.get(write))
        .max()
        .orElse(0);
  }

  /** Returns whether a write is certain to be before another in the log. */
  boolean precedes(int write, int other) {
    return blocking ? submittedNs[other] - acknowledgedNs.get(write) > 0 : write < other;
  }

  Coverage coverage() {
    return covered.coverage();
  }

  private Duration delay() {
    return Duration.ofNanos(random.nextLong(MIN_DELAY_NS, MAX_DELAY_NS));
  }

  private void writeUpTo(int count, Client client) throws IOException, InterruptedException {
    while (writes.size() < count) {
      write(client);
    }
    for (int write = 0; write < count; write++) {
      await(write);
    }
  }

  private void cutInStall(Client client) throws IOException, InterruptedException {
    for (SimDisk disk : replicas.disks()) {
      disk.hook(operation -> {
        if (operation.kind() == Operation.Kind.SYNC) {
          stall.join();
        }
      });
    }
    writeInStall(writes.size() + 1, client);
    writeInStall(WRITES, client);
    BitSet needed = acknowledged();
    cutAll(needed);
    for (Outage outage : tested.outages()) {
      if (outage.isBlackout()) {
        cut(outage, needed, order, (_, disk) -> disk.crash(CrashClass.POWER, random.nextLong()));
      }
    }
    replicas.disks().forEach(disk -> disk.syncDelay(Duration.ZERO));
    stall.complete(null);
    cutSome(needed);
  }

  /** Submits writes, and gives the log time to acknowledge them too early. */
  private void writeInStall(int count, Client client) throws IOException, InterruptedException {
    // The stall ends if a log makes the caller of a write wait for the disk.
    CompletableFuture<Void> submitted = new CompletableFuture<>();
    var _ =
        submitted
            .orTimeout(1, TimeUnit.SECONDS)
            .exceptionally(_ -> {
              stall.complete(null);
              return null;
            });
    while (writes.size() < count) {
      write(client);
    }
    submitted.complete(null);
    // In steps, so that a busy machine delays this thread as often as those of the log.
    for (long ms = tested.bounded() ? PATIENCE_AT_LIMIT_MS : PATIENCE_MS; ms > 0; ms--) {
      Thread.sleep(1);
    }
  }

  private void write(Client client) throws IOException {
    int write = writes.size();
    submittedNs[write] = System.nanoTime();
    if (blocking) {
      Task call = client.blockingWrite(write);
      writes.add(
          Tasks.start(
              Thread::startVirtualThread,
              () -> {
                inFlight.incrementAndGet();
                call.run();
                acknowledge(write);
              }));
    } else {
      inFlight.incrementAndGet();
      writes.add(client.write(write).thenRun(() -> acknowledge(write)).toCompletableFuture());
    }
  }

  private void acknowledge(int write) {
    acknowledgedNs.set(write, System.nanoTime());
    covered.add(!blocking, inFlight.getAndDecrement(), tested.subject().sizeBytes(write));
    synchronized (this) {
      acknowledged.set(write);
    }
    if (write == crashingWrite) {
      BitSet needed = acknowledged();
      cutAll(needed);
      cutSome(needed);
    }
  }

  private synchronized BitSet acknowledged() {
    return acknowledged.get(0, WRITES);
  }

  /** Tries the outages of all replicas, the loss of power first, because syncs go on meanwhile. */
  private void cutAll(BitSet needed) {
    tested.outages().stream()
        .filter(Outage::hitsAll)
        .sorted(Comparator.comparing(outage -> !outage.isBlackout()))
        .forEach(outage -> cut(outage, needed, order));
  }

  /** Tries the other outages. Their survivors write what they hold, so syncs must not stall. */
  private void cutSome(BitSet needed) {
    for (Outage outage : tested.outages().stream().filter(it -> !it.hitsAll()).toList()) {
      for (int rank : order) {
        boolean inMemory = rank == Outage.LEADER || tested.quorum().level() == Level.RECEIVED;
        if (inMemory && !outage.hits(rank)) {
          replicas.writeReceived(byRank.get(rank));
        }
      }
      // Nobody replaces a leader that is left. Otherwise those that know least start the next.
      List<Integer> leader = outage.hits(Outage.LEADER) ? List.of() : List.of(Outage.LEADER);
      List<Integer> failing = order.stream().filter(outage::hits).sorted().toList();
      cut(
          outage,
          needed,
          Stream.of(leader, laggards, failing, order).flatMap(List::stream).distinct().toList());
    }
  }

  private void cut(Outage outage, BitSet needed, List<Integer> ranks) {
    Fate fate = outage.fate();
    BiFunction<Integer, SimDisk, SimDisk> image =
        (rank, disk) ->
            disk.crashLosingAll(
                outage.hits(rank) && fate != Fate.KILLED ? CrashClass.POWER : CrashClass.PROCESS);
    if (fate.mayStayAway()) {
      cut(outage, needed, ranks.stream().filter(rank -> !outage.hits(rank)).toList(), image);
    }
    if (fate != Fate.AWAY) {
      cut(outage, needed, ranks, image);
    }
  }

  private void cut(
      Outage outage,
      BitSet needed,
      List<Integer> ranks,
      BiFunction<Integer, SimDisk, SimDisk> image) {
    Map<Integer, SimDisk> left = new LinkedHashMap<>();
    for (int rank : ranks) {
      int number = byRank.get(rank);
      left.put(number, image.apply(rank, replicas.disks().get(number)));
    }
    cuts.add(new ReplicaCut(outage, needed, left));
  }

  private void await(int write) throws IOException, InterruptedException {
    Future<Void> stage = writes.get(write);
    replicas.await(stage::isDone, "the acknowledgement of write " + write);
    if (stage.state() == Future.State.FAILED) {
      throw new IOException(
          "write " + write + " failed: " + stage.exceptionNow(), stage.exceptionNow());
    }
  }
}

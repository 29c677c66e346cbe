package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.log.LogCluster;
import org.ackmark.quorum.log.LogOptions;
import org.ackmark.quorum.log.QuorumWal;
import org.ackmark.quorum.log.Replica;
import org.ackmark.quorum.log.Workers;
import org.ackmark.quorum.net.LocalNetwork;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.Operation.Kind;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each setting that the tuner varies must change what a log does, whoever calls it and on each
 * replica. One value of the setting keeps a count of operations within a limit, and the other,
 * which is the control, must exceed that limit under the same load.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SearchKnobEffectTest {
  private static final long MS = 1_000_000;
  private static final long HOUR = 3_600_000 * MS;
  private static final int WRITERS = 8;
  private static final int ROUNDS = 4;

  /** With its header a record takes 512 bytes, so one of each writer fills a group. */
  private static final int RECORD_BYTES = 472;

  private static final int GROUP_BYTES = WRITERS * 512;

  /**
   * Rarely, a group that counts as full is written without its last record. The last commit of the
   * load then waits for the whole delay, and has a group of its own.
   */
  private static final int GROUPS = ROUNDS + 1;

  private static final long DELAY = 10_000 * MS;

  /**
   * @param stuck the operations on segments that do not return until the count is taken
   * @param leaderOnly whether followers are exempt
   */
  record Effect(
      SearchKnob knob,
      WalOptions options,
      long within,
      long beyond,
      long limit,
      ToLongFunction<Copy> count,
      Set<Kind> stuck,
      boolean leaderOnly) {
    Effect(
        SearchKnob knob,
        WalOptions options,
        long within,
        long beyond,
        long limit,
        ToLongFunction<Copy> count) {
      this(knob, options, within, beyond, limit, count, Set.of(), false);
    }

    @Override
    public String toString() {
      return "%s=%s of %s".formatted(knob.key(), beyond, options.variant());
    }
  }

  private static List<Effect> effects() {
    List<Effect> all = new ArrayList<>();
    for (Variant variant : List.of(Variant.GROUP, Variant.MMAP_GROUP, Variant.GROUP_DIRECT)) {
      WalOptions options = small(variant).withGroup(GROUP_BYTES, DELAY, 0);
      all.add(new Effect(SearchKnob.DELAY, options, DELAY, 0, GROUPS, Copy::syncs));
      all.add(new Effect(SearchKnob.SIBLINGS, options, 0, WRITERS + 1, GROUPS, Copy::syncs));
    }
    // A follower's network thread writes what has arrived as one group, and waits for it.
    all.add(
        new Effect(
            SearchKnob.IN_FLIGHT,
            small(Variant.GROUP_DIRECT),
            1,
            4,
            1,
            copy -> copy.count(Kind.WRITE, "segment-"),
            Set.of(Kind.WRITE),
            true));
    for (Variant variant : List.of(Variant.ASYNC, Variant.MMAP_ASYNC)) {
      WalOptions options = small(variant).withInterval(MS, HOUR, 1 << 30);
      all.add(new Effect(SearchKnob.INTERVAL, options, HOUR, MS, 0, Copy::syncs));
      all.add(
          new Effect(
              SearchKnob.LAG,
              options,
              2 * MS,
              HOUR,
              WRITERS * ROUNDS - 1,
              copy -> copy.log.writtenLsn(),
              Set.of(Kind.SYNC),
              false));
    }
    WalOptions rolling = small(Variant.GROUP).withSegmentBytes(8 << 10);
    long append = SearchSpace.PREALLOCATIONS.indexOf(Preallocation.APPEND);
    long sparse = SearchSpace.PREALLOCATIONS.indexOf(Preallocation.SPARSE);
    long recycled = SearchSpace.PREALLOCATIONS.indexOf(Preallocation.RECYCLED);
    all.add(new Effect(SearchKnob.PREALLOCATION, rolling, append, sparse, 0, Copy::resizes));
    all.add(new Effect(SearchKnob.PREALLOCATION, rolling, sparse, recycled, 0, Copy::zeroFills));
    return all;
  }

  private static WalOptions small(Variant variant) {
    return WalOptions.of(variant)
        .withSegmentBytes(256 << 10)
        .withBufferBytes(64 << 10)
        .withGroup(32 << 10, 0, 5)
        .withIdleMarkNs(HOUR);
  }

  static Stream<Arguments> cases() {
    return effects().stream()
        .flatMap(effect ->
            Stream.of(Caller.values())
                .flatMap(caller -> Stream.of(1, 3).map(n -> arguments(effect, caller, n))));
  }

  @Test
  void shouldHaveAnEffectForEachKnob() {
    assertEquals(
        EnumSet.allOf(SearchKnob.class),
        EnumSet.copyOf(effects().stream().map(Effect::knob).toList()));
  }

  @ParameterizedTest(name = "{0}, {1}, {2} copies")
  @MethodSource("cases")
  void shouldChangeWhatTheLogDoes(Effect effect, Caller caller, int copies) throws Exception {
    try (Logs logs = new Logs(effect, effect.within, copies)) {
      logs.load(caller);
      for (Copy copy : logs.counted()) {
        long count = effect.count.applyAsLong(copy);
        assertTrue(count <= effect.limit, () -> copy.disk + " has count=" + count);
      }
    }
    try (Logs logs = new Logs(effect, effect.beyond, copies)) {
      logs.load(caller);
      for (Copy copy : logs.counted()) {
        await(copy.disk + " to exceed", () -> effect.count.applyAsLong(copy) > effect.limit);
      }
    }
  }

  private static void await(String what, BooleanSupplier condition) throws InterruptedException {
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadlineNs, () -> "waited in vain for " + what);
      Thread.sleep(1);
    }
  }

  /** A writer that commits its next record when the last one is acknowledged. */
  enum Caller {
    PLATFORM_THREADS,
    VIRTUAL_THREADS,
    CALLBACKS;

    CompletableFuture<Void> start(Wal log) {
      CompletableFuture<Void> done = new CompletableFuture<>();
      switch (this) {
        case PLATFORM_THREADS -> Thread.ofPlatform().daemon().start(() -> block(log, done));
        case VIRTUAL_THREADS -> Thread.ofVirtual().start(() -> block(log, done));
        case CALLBACKS -> listen(log, ROUNDS, null, done);
      }
      return done;
    }

    private static void block(Wal log, CompletableFuture<Void> done) {
      try {
        for (int i = 0; i < ROUNDS; i++) {
          log.commit(log.append(ByteBuffer.allocate(RECORD_BYTES)));
        }
        done.complete(null);
      } catch (IOException | InterruptedException e) {
        done.completeExceptionally(e);
      }
    }

    private static void listen(
        Wal log, int left, IOException failure, CompletableFuture<Void> done) {
      if (failure != null) {
        done.completeExceptionally(failure);
      } else if (left == 0) {
        done.complete(null);
      } else {
        try {
          long lsn = log.append(ByteBuffer.allocate(RECORD_BYTES));
          log.commit(lsn, (_, e) -> listen(log, left - 1, e, done));
        } catch (IOException e) {
          done.completeExceptionally(e);
        }
      }
    }
  }

  /** One replica's log, and what its disk was asked to do. */
  static final class Copy {
    private final SimDisk disk;
    private final List<Operation> operations = new CopyOnWriteArrayList<>();
    private Wal log;

    Copy(String name) {
      this.disk = new SimDisk(name);
      disk.hook(operations::add);
    }

    Wal open(WalOptions options) throws IOException {
      log = Wal.open(disk, options);
      return log;
    }

    long count(Kind kind, String prefix) {
      return operations.stream()
          .filter(it -> it.kind() == kind && it.name().startsWith(prefix))
          .count();
    }

    long syncs() {
      return log.counters().syncs();
    }

    long resizes() {
      return count(Kind.RESIZE, "new-");
    }

    long zeroFills() {
      return operations.stream()
          .filter(it -> it.kind() == Kind.WRITE && it.name().startsWith("new-"))
          .filter(it -> it.lengthBytes() > 4096) // more than a header
          .count();
    }
  }

  /** A log, or a leader and its followers as the benchmarks connect them. */
  private static final class Logs implements AutoCloseable {
    private final Effect effect;
    private final List<Copy> copies;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final List<CompletableFuture<Void>> writers = new ArrayList<>();
    private final Wal log;

    Logs(Effect effect, long value, int count) throws Exception {
      this.effect = effect;
      this.copies = IntStream.range(0, count).mapToObj(i -> new Copy("replica-" + i)).toList();
      WalOptions options = effect.knob.with(effect.options, value);
      this.log = closedLater(count == 1 ? copies.getFirst().open(options) : replicated(options));
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
      opened.push(resource);
      return resource;
    }

    private Wal replicated(WalOptions options) throws Exception {
      LocalNetwork network = closedLater(new LocalNetwork());
      LocalTimer timer = closedLater(new LocalTimer());
      List<NodeId> nodes =
          IntStream.range(0, copies.size()).mapToObj(i -> new NodeId(i, "node-" + i)).toList();
      Workers workers = null;
      Replica replica = null;
      for (NodeId node : nodes.reversed()) { // the leader comes last
        Copy copy = copies.get(node.number());
        workers = closedLater(Workers.threads(node.name()));
        replica =
            closedLater(Replica.open(copy.disk, (_, _) -> copy.open(options), false, workers));
        network.join(node, replica.inBursts());
      }
      // All must acknowledge, so that none merges groups by lagging.
      Quorum quorum = new Quorum(nodes.size(), 1, nodes.size(), options.variant().level());
      LogOptions patient =
          LogOptions.DEFAULTS.withTimes(Duration.ofMinutes(1), LogOptions.DEFAULTS.retry());
      return QuorumWal.open(
          new LogCluster(nodes.getFirst(), nodes, quorum, network, timer, workers, patient),
          replica);
    }

    List<Copy> counted() {
      return effect.leaderOnly ? copies.subList(0, 1) : copies;
    }

    /** The writers begin one by one, so they share a group only if the log waits for them. */
    void load(Caller caller) throws Exception {
      for (Copy copy : copies) {
        copy.operations.removeIf(it -> it.name().startsWith("segment-")); // those of the opening
        copy.disk.hook(operation -> {
          copy.operations.add(operation);
          if (operation.name().startsWith("segment-") && effect.stuck.contains(operation.kind())) {
            released.join();
          }
        });
      }
      for (int i = 0; i < WRITERS; i++) {
        long lsn = log.appendedLsn();
        writers.add(caller.start(log));
        await("a record", () -> log.appendedLsn() > lsn);
        Thread.sleep(5);
      }
      if (effect.stuck.isEmpty()) {
        awaitWriters();
      }
    }

    private void awaitWriters() {
      writers.forEach(it -> it.orTimeout(30, TimeUnit.SECONDS).join());
    }

    @Override
    public void close() throws IOException {
      released.complete(null);
      awaitWriters();
      try {
        while (!opened.isEmpty()) {
          opened.pop().close();
        }
      } catch (Exception e) {
        throw new IOException(e);
      }
    }
  }
}

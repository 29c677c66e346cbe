package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.LogOpener;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks when a group may wait, as {@link WalOptions} states it, on seeded random schedules with
 * and without replicas. Nothing is timed: a wait that is not allowed lasts an hour, and a sync that
 * comes too soon is counted. {@code ReturningWritersTest} checks the wait for returning writers.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GroupContractTest {
  private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
  private static final int CAP_BYTES = 1 << 18;
  private static final int STUCK_SECONDS = Integer.getInteger("contract.stuckSeconds", 20);

  private enum Caller {
    PLATFORM,
    VIRTUAL,
    /** A thread that waits for its listener. */
    HANDED_BACK,
    /** Each listener sends the next commit. */
    LISTENER
  }

  private enum Wait {
    SYNCED,
    WRITTEN,
    /** As a store does that acknowledges at WRITTEN. */
    WRITTEN_WITH_COMMIT_BEHIND
  }

  private record Schedule(
      long seed,
      Variant variant,
      int replicas,
      int w,
      boolean bursts,
      long delayNs,
      int siblings,
      int writers,
      Caller caller,
      Wait waits,
      int maxRecords,
      long maxPauseNs) {

    Level level() {
      return waits == Wait.SYNCED ? Level.SYNCED : Level.WRITTEN;
    }
  }

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("contract.schedules", 24));
  }

  @SafeVarargs
  private static <T> T oneOf(SplittableRandom random, T... values) {
    return values[random.nextInt(values.length)];
  }

  private static Schedule schedule(
      SplittableRandom random,
      long delayNs,
      int siblings,
      int writers,
      Wait waits,
      boolean direct) {
    Variant variant = oneOf(random, Variant.GROUP, Variant.MMAP_GROUP, Variant.GROUP_DIRECT);
    int replicas = oneOf(random, 1, 1, 3, 3, 5);
    return new Schedule(
        random.nextLong(),
        variant == Variant.GROUP_DIRECT && !direct ? Variant.GROUP : variant,
        replicas,
        oneOf(random, replicas / 2 + 1, replicas),
        random.nextBoolean(),
        delayNs,
        siblings,
        writers,
        oneOf(random, Caller.values()),
        waits,
        oneOf(random, 1, 3, 6),
        oneOf(random, 0L, 0L, 300_000L));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldNotHoldFewerWritersThanSiblings(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    int siblings = oneOf(random, 2, 3, 5, 5, 8);
    try (Run run = new Run(schedule(random, HOUR_NS, siblings, siblings - 1, Wait.SYNCED, true))) {
      run.commit(80);
    }
  }

  /** Siblings that have just been acknowledged hold a group only for 10 ms, which is no hang. */
  @ParameterizedTest
  @EnumSource(names = {"GROUP", "GROUP_DIRECT"})
  void shouldNotCountAWriterAgainThatReturnsDuringAnotherSync(Variant variant) throws Exception {
    Schedule schedule =
        new Schedule(
            1, variant, 1, 1, false, HOUR_NS, 5, 4, Caller.PLATFORM, Wait.SYNCED, 3, 300_000);
    try (Run run = new Run(schedule)) {
      AtomicBoolean counted = new AtomicBoolean();
      Object delay = field(field(run.log, "core"), "delay");
      SimDisk disk = (SimDisk) run.disks.firstEntry().getValue();
      disk.hook(_ -> {
        counted.compareAndSet(false, (Boolean) field(delay, "lastHadSiblings"));
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(1_000_000));
      });
      run.commit(200);
      assertFalse(counted.get(), "four writers were taken for five");
    }
  }

  private static Object field(Object owner, String name) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(owner);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(name, e);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldNotHoldAWaitForTheWrite(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    Wait waits = oneOf(random, Wait.WRITTEN, Wait.WRITTEN_WITH_COMMIT_BEHIND);
    int siblings = oneOf(random, 0, 1, 5);
    try (Run run = new Run(schedule(random, HOUR_NS, siblings, oneOf(random, 1, 6), waits, true))) {
      run.commit(40);
    }
  }

  /** Each write of {@code group-direct} is a sync, so there only commits keep the quota. */
  @ParameterizedTest
  @MethodSource("seeds")
  void shouldSyncOnceInEachDelayWithoutSiblings(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    Wait waits = oneOf(random, Wait.values());
    long delayNs = TimeUnit.MILLISECONDS.toNanos(oneOf(random, 3, 10));
    int writers = oneOf(random, 1, 3, 8);
    Schedule schedule = schedule(random, delayNs, 0, writers, waits, waits == Wait.SYNCED);
    try (Run run = new Run(schedule)) {
      long startNs = System.nanoTime();
      long[] before = run.syncs();
      run.commit(waits == Wait.SYNCED ? 8 : 40);
      long[] after = run.syncs();
      long allowed = (System.nanoTime() - startNs) / delayNs + 1;
      for (int i = 0; i < after.length; i++) {
        long syncs = after[i] - before[i];
        assertTrue(syncs <= allowed, () -> syncs + " syncs of " + allowed + " in " + schedule);
      }
    }
  }

  /** Callers that wait together, and are enough, must not get a sync until the group is full. */
  @ParameterizedTest
  @MethodSource("seeds")
  void shouldHoldAGroupThatNobodyOrEnoughCommitsWaitFor(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    Wait waits = oneOf(random, Wait.WRITTEN, Wait.WRITTEN_WITH_COMMIT_BEHIND);
    int siblings = random.nextInt(waits == Wait.WRITTEN ? 6 : 2);
    Schedule schedule = schedule(random, HOUR_NS, siblings, oneOf(random, 1, 6), waits, false);
    try (Run run = new Run(schedule)) {
      long before = LongStream.of(run.syncs()).sum();
      run.commit(20);
      long syncs = LongStream.of(run.syncs()).sum() - before;
      assertTrue(syncs == 0, () -> syncs + " syncs in " + schedule);
    }
  }

  /** The log of a schedule, and its writers. */
  private static final class Run implements Closeable {
    private final Schedule schedule;
    private final LocalLogs cluster = LocalLogs.ofStore();
    private final List<Wal> copies = new ArrayList<>();
    private final NavigableMap<NodeId, Disk> disks = new TreeMap<>();
    private final Wal log;

    Run(Schedule schedule) throws IOException {
      this.schedule = schedule;
      WalOptions options =
          WalOptions.of(schedule.variant)
              .withSegmentBytes(1 << 20)
              .withBufferBytes(2 * CAP_BYTES)
              .withGroup(CAP_BYTES, schedule.delayNs, schedule.siblings);
      LogOpener each =
          (disk, durableLsn) -> {
            copies.add(LogOpener.of(options).open(disk, durableLsn));
            return copies.getLast();
          };
      for (int i = 0; i < schedule.replicas; i++) {
        disks.put(new NodeId(i, "node" + i), new SimDisk("disk" + i));
      }
      Quorum quorum = new Quorum(schedule.replicas, schedule.replicas, schedule.w, Level.SYNCED);
      LogOptions patient =
          LogOptions.DEFAULTS.withTimes(
              Duration.ofSeconds(STUCK_SECONDS), LogOptions.DEFAULTS.retry());
      LogOpener opener =
          schedule.replicas == 1
              ? each
              : (schedule.bursts ? cluster.inBursts() : cluster)
                  .opener(disks, each, quorum, patient);
      log = opener.open(disks.firstEntry().getValue(), 0);
    }

    long[] syncs() {
      return copies.stream().mapToLong(copy -> copy.counters().syncs()).toArray();
    }

    /** Returns when each writer has had so many acknowledgements. */
    void commit(int count) throws Exception {
      SplittableRandom random = new SplittableRandom(schedule.seed);
      CompletableFuture<?>[] writers = new CompletableFuture<?>[schedule.writers];
      for (int i = 0; i < writers.length; i++) {
        writers[i] = new Writer(random.split(), count).start();
      }
      try {
        CompletableFuture.allOf(writers).get(STUCK_SECONDS, TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        fail("a writer waits for the delay in " + schedule);
      }
    }

    /** Replicas close only after the delay, unless their group is full. */
    @Override
    public void close() throws IOException {
      try (cluster;
          log) {
        log.commit(log.append(ByteBuffer.allocate(CAP_BYTES)), (_, _) -> {});
      }
    }

    private final class Writer {
      private final CompletableFuture<Void> done = new CompletableFuture<>();
      private final SplittableRandom random;
      private int left;

      Writer(SplittableRandom random, int count) {
        this.random = random;
        this.left = count;
      }

      CompletableFuture<Void> start() {
        (schedule.caller == Caller.VIRTUAL ? Thread.ofVirtual() : Thread.ofPlatform().daemon())
            .start(() -> write(null));
        return done;
      }

      private void write(IOException failure) {
        try {
          if (failure != null) {
            throw failure;
          }
          while (left-- > 0) {
            long lsn = append();
            switch (schedule.caller) {
              case PLATFORM, VIRTUAL -> log.await(lsn, schedule.level());
              case HANDED_BACK -> awaitListener(lsn);
              case LISTENER -> {
                log.await(lsn, schedule.level(), (_, e) -> write(e));
                return;
              }
            }
          }
          done.complete(null);
        } catch (IOException | InterruptedException | RuntimeException e) {
          done.completeExceptionally(new AssertionError(schedule.toString(), e));
        }
      }

      private long append() throws IOException {
        LockSupport.parkNanos(random.nextLong(schedule.maxPauseNs + 1));
        long lsn = 0;
        for (int records = 1 + random.nextInt(schedule.maxRecords); records > 0; records--) {
          lsn = log.append(ByteBuffer.allocate(16));
        }
        if (schedule.waits == Wait.WRITTEN_WITH_COMMIT_BEHIND) {
          log.commit(lsn, (_, _) -> {});
        }
        return lsn;
      }

      private void awaitListener(long lsn) throws IOException {
        CompletableFuture<IOException> told = new CompletableFuture<>();
        log.await(lsn, schedule.level(), (_, failure) -> told.complete(failure));
        if (told.join() != null) {
          throw told.join();
        }
      }
    }
  }
}

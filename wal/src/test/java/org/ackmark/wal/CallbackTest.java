package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.Harness.Hold;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Who is notified, in which order, on which thread, and what a listener may do. */
@ParameterizedClass(name = "{0}")
@EnumSource(Variant.class)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("concurrent")
class CallbackTest {
  private static final int MANY = 100_000;

  @Parameter Variant variant;

  private final long seed = Seeds.of(CallbackTest.class);
  private final SimDisk disk = new SimDisk("sim");
  private final Calls calls = new Calls();
  private final AckListener.Brief brief = calls::completed;
  private Wal wal;

  private static List<Long> range(long from, long to) {
    return LongStream.rangeClosed(from, to).boxed().toList();
  }

  @BeforeEach
  void open() throws IOException {
    wal = Wal.open(disk, Harness.lazy(variant));
  }

  @AfterEach
  void close() throws Exception {
    disk.hook(_ -> {});
    Harness.close(wal);
  }

  /** Holds the log's own writes, so that listeners outstand; a log in memory has none. */
  private Hold holdWrites() {
    Hold hold = Hold.of(Operation.Kind.WRITE);
    disk.hook(hold);
    return hold;
  }

  @Test
  void shouldNotifyInLsnOrderOnOneThreadThatDoesNothingElse() throws Exception {
    Set<Thread> io = ConcurrentHashMap.newKeySet();
    disk.hook(_ -> io.add(Thread.currentThread()));
    for (int i = 0; i < 300; i++) {
      wal.commit(Harness.append(wal, seed, 1, 300), calls);
    }
    calls.await(300);

    calls.requireSuccess();
    assertEquals(range(1, 300), calls.lsns());
    Set<Thread> notified = Set.copyOf(calls.threads());
    assertEquals(1, notified.size());
    assertFalse(notified.contains(Thread.currentThread()));
    assertTrue(io.stream().noneMatch(notified::contains), "it neither writes nor syncs");
    assertTrue(variant == Variant.MEMORY || !io.isEmpty());
  }

  @Test
  void shouldNotifyInLsnOrderWhateverTheOrderOfRegistration() throws Exception {
    assumeTrue(variant != Variant.MEMORY, "memory: every record is acknowledged at once");
    Hold hold = holdWrites();
    Harness.append(wal, seed, 50, 100);
    for (long lsn = 50; lsn > 0; lsn--) {
      wal.commit(lsn, calls);
    }
    hold.awaitArrivals(1);
    assertEquals(List.of(), calls.lsns());
    hold.release();
    calls.await(50);

    calls.requireSuccess();
    assertEquals(range(1, 50), calls.lsns());
  }

  @Test
  void shouldKeepTheOrderPerLevelAndNeverNotifyTooEarly() throws Exception {
    Map<Level, Calls> byLevel = new EnumMap<>(Level.class);
    Queue<String> early = new ConcurrentLinkedQueue<>();
    for (Level level : Level.values()) {
      if (variant != Variant.MEMORY || level == Level.RECEIVED) {
        byLevel.put(level, new Calls());
      }
    }
    for (int i = 0; i < 100; i++) {
      long lsn = Harness.append(wal, seed, 1, 300);
      byLevel.forEach((level, notified) -> {
        try {
          wal.await(
              lsn,
              level,
              (at, failure) -> {
                notified.completed(at, failure);
                if (watermark(level) < at) {
                  early.add(level + " lsn=" + at);
                }
              });
        } catch (IOException e) {
          throw new AssertionError(e);
        }
      });
    }
    for (Calls notified : byLevel.values()) {
      notified.await(100);
      notified.requireSuccess();
      assertEquals(range(1, 100), notified.lsns());
    }
    assertEquals(List.of(), List.copyOf(early));
  }

  private long watermark(Level level) {
    return switch (level) {
      case RECEIVED -> wal.appendedLsn();
      case WRITTEN -> wal.writtenLsn();
      case SYNCED -> wal.durableLsn();
    };
  }

  @Test
  void shouldLetAListenerAppendAndRegister() throws Exception {
    wal.commit(Harness.append(wal, seed, 1, 1000), this::appendAnother);
    calls.await(200);

    calls.requireSuccess();
    assertEquals(range(1, 200), calls.lsns());
    assertTrue(variant == Variant.MEMORY || wal.counters().rolls() > 0, "segments were changed");
  }

  private void appendAnother(long lsn, IOException failure) {
    calls.completed(lsn, failure);
    if (lsn < 200) {
      try {
        wal.commit(Harness.append(wal, seed, 1, 1000), this::appendAnother);
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }
  }

  @Test
  void shouldGoOnAfterAListenerThatThrows() throws Exception {
    Queue<Throwable> uncaught = new ConcurrentLinkedQueue<>();
    Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    Thread.setDefaultUncaughtExceptionHandler((_, e) -> uncaught.add(e));
    try {
      RuntimeException thrown = new IllegalStateException("thrown by a listener");
      AckListener throwing =
          (_, _) -> {
            throw thrown;
          };
      long last = Harness.append(wal, seed, 3, 100);
      wal.commit(1, calls);
      wal.commit(2, throwing);
      wal.commit(2, calls);
      wal.commit(2, throwing);
      wal.commit(last, calls);
      calls.await(3);
      wal.commit(last, calls);
      calls.await(4);

      calls.requireSuccess();
      assertEquals(List.of(1L, 2L, 3L, 3L), calls.lsns());
      assertFalse(uncaught.isEmpty());
      uncaught.forEach(e -> assertSame(thrown, e));
    } finally {
      Thread.setDefaultUncaughtExceptionHandler(before);
    }
  }

  @Test
  void shouldNotifyOfWhatIsAcknowledgedAlready() throws Exception {
    long last = Harness.append(wal, seed, 10, 100);
    wal.commit(last);
    wal.commit(last, calls);
    calls.await(1);
    wal.commit(1, calls);
    calls.await(2);

    calls.requireSuccess();
    assertEquals(List.of(last, 1L), calls.lsns());
  }

  @Test
  void shouldNotifyABriefListenerThoughAnotherOneTakesItsTime() throws Exception {
    assumeTrue(variant != Variant.MEMORY, "memory: nothing moves its watermark but the append");
    CompletableFuture<Void> goOn = new CompletableFuture<>();
    CountDownLatch slow = new CountDownLatch(1);
    wal.await(
        Harness.append(wal, seed, 1, 100),
        Level.SYNCED,
        (_, _) -> {
          slow.countDown();
          goOn.join();
        });
    slow.await();
    Hold hold = holdWrites();
    Harness.append(wal, seed, 50, 100);
    for (long lsn = 51; lsn > 1; lsn--) {
      wal.await(lsn, Level.SYNCED, brief);
    }
    hold.release();
    calls.await(50);
    goOn.complete(null);

    calls.requireSuccess();
    assertEquals(range(2, 51), calls.lsns());
  }

  @Test
  void shouldServeListenersAndBlockingCallersOfTheSameRecord() throws Exception {
    Hold hold = holdWrites();
    Harness.append(wal, seed, 1, 100);
    Background<Void> caller = Background.commit(wal, 1);
    if (variant != Variant.MEMORY) {
      hold.awaitArrivals(1); // the caller writes by itself
    }
    wal.commit(1, calls);
    Thread.sleep(20); // lets the log's own thread find that it has work, which soon is done
    hold.release();
    caller.join();
    calls.await(1);
    Harness.append(wal, seed, 1, 100);

    Background.commit(wal, 2).join();
    wal.commit(2, calls);
    calls.await(2);
    calls.requireSuccess();
  }

  @Test
  void shouldServeAListenerThatCameWhileACallerSyncs() throws Exception {
    assumeTrue(variant != Variant.MEMORY, "memory: never syncs");
    Hold hold = holdWrites();
    Harness.append(wal, seed, 1, 100);
    Background<Void> caller = Background.await(wal, 1, Level.SYNCED);
    hold.awaitArrivals(1);
    wal.await(Harness.append(wal, seed, 1, 100), Level.SYNCED, calls);
    Thread.sleep(20); // lets the log's own thread find that it can't lead yet
    hold.release();

    caller.join();
    calls.await(1);
    calls.requireSuccess();
  }

  @Test
  void shouldNotifyEverybodyBeforeCloseReturns() throws Exception {
    Hold hold = holdWrites();
    for (int i = 0; i < 500; i++) {
      long lsn = Harness.append(wal, seed, 1, 50);
      wal.commit(lsn, calls);
      wal.await(lsn, variant == Variant.MEMORY ? Level.RECEIVED : Level.SYNCED, brief);
    }
    Background<Void> closer = Harness.closing(wal);
    closer.awaitBlocked();
    hold.release();
    closer.join();

    assertEquals(1000, calls.count());
    calls.requireSuccess();
    assertThrows(WalClosedException.class, () -> wal.commit(1, calls));
    assertEquals(1000, calls.count(), "a refused listener is not called");
  }

  @Test
  @Tag("deep")
  void shouldCarryAHundredThousandOutstandingListeners() throws Exception {
    Harness.close(wal);
    wal =
        Wal.open(
            disk,
            Harness.lazy(variant)
                .withSegmentBytes(8 << 20)
                .withBufferBytes(16 << 20)
                .withGroup(4 << 20, 0, 5));
    Hold hold = holdWrites();
    boolean oneByOne = variant.policy() == Variant.Policy.PER_COMMIT;
    int count = oneByOne ? MANY / 50 : MANY; // a write and a sync each
    for (int i = 0; i < count; i++) {
      wal.commit(wal.append(Harness.record(seed, i, 8)), calls);
    }
    assertTrue(variant == Variant.MEMORY || calls.count() == 0, "all of them outstand");
    hold.release();
    calls.await(count);

    calls.requireSuccess();
    assertEquals(range(1, count), calls.lsns());
  }

  @Test
  @Tag("deep")
  void shouldCarryAHundredThousandListenersOfOneRecord() throws Exception {
    Hold hold = holdWrites();
    Harness.append(wal, seed, 1, 100);
    for (int i = 0; i < MANY; i++) {
      wal.commit(1, calls);
    }
    hold.release();
    calls.await(MANY);
    calls.requireSuccess();
  }
}

package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A log never says that more is durable than a power cut would leave. */
@ParameterizedClass
@MethodSource("withFile")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("concurrent")
class DurableClaimTest {
  private static final int THREADS = 4;
  private static final int COMMITS = 12; // of each thread
  private static final int BUFFER_BYTES = 64 << 10;

  /** Beside small ones: around a quarter of the buffer, around all of it, and beyond a segment. */
  private static final int[] SIZES = {
    1, 100, 700, BUFFER_BYTES / 4 - 48, BUFFER_BYTES / 4, BUFFER_BYTES, Harness.SEGMENT_BYTES + 1
  };

  @Parameter private Variant variant;

  private final long seed = Seeds.of(DurableClaimTest.class);
  private final SimDisk disk = new SimDisk("claims");

  static Stream<Variant> withFile() {
    return Harness.withFile();
  }

  /** Blocked platform and virtual threads and listeners at once, with records of every size. */
  @Test
  void shouldNotAcknowledgeARecordBeforeItIsDurable() throws Exception {
    DurabilityChecker checker = new DurabilityChecker(disk);
    disk.syncDelay(Duration.ofNanos(200_000)); // in which an early acknowledgement is seen
    try (Wal wal = Wal.open(checker, Harness.lazy(variant))) {
      List<Background<Void>> callers = new ArrayList<>();
      for (int i = 0; i < THREADS; i++) {
        SplittableRandom random = new SplittableRandom(seed + i);
        boolean listens = i == 0;
        callers.add(
            i % 2 == 0
                ? Background.start(() -> commitSome(wal, checker, random, listens))
                : Background.startVirtual(() -> commitSome(wal, checker, random, listens)));
      }
      Background.joinAll(callers);
      assertEquals(THREADS * COMMITS, wal.durableLsn());
    }
    checker.requireNoLie();
  }

  private static Void commitSome(
      Wal wal, DurabilityChecker checker, SplittableRandom random, boolean listens)
      throws Exception {
    for (int i = 0; i < COMMITS; i++) {
      int size = SIZES[random.nextInt(SIZES.length)];
      long lsn = wal.append(Harness.record(random.nextLong(), i, size));
      if (listens) {
        CompletableFuture<Boolean> durable = new CompletableFuture<>();
        wal.await(lsn, Level.SYNCED, (at, failure) -> durable.complete(isDurable(checker, at)));
        assertTrue(
            durable.get(Harness.STUCK_SECONDS, TimeUnit.SECONDS), "notified early, lsn=" + lsn);
      } else {
        wal.await(lsn, Level.SYNCED);
        assertTrue(checker.isDurable(lsn), () -> "returned early, lsn=" + lsn);
      }
    }
    return null;
  }

  private static boolean isDurable(DurabilityChecker checker, long lsn) {
    try {
      return checker.isDurable(lsn);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Each mark is written while records lie behind it that are written and not synced. */
  @Test
  void shouldNotMarkMoreThanIsDurable() throws Exception {
    DurabilityChecker checker = new DurabilityChecker(disk);
    WalOptions options = Harness.lazy(variant).withIdleMarkNs(1_000_000);
    try (Wal wal = Wal.open(checker, options)) {
      syncWhileOthersAreWritten(wal, checker);
      Harness.await("an idle log is marked", () -> checker.claims(EntryType.MARK) > 0);
      wal.truncateBefore(3);
      syncWhileOthersAreWritten(wal, checker);
      wal.truncateAfter(10);
      checker.cutAfter(10);
      syncWhileOthersAreWritten(wal, checker);
    }
    assertTrue(checker.claims(EntryType.LOW_WATER) > 0);
    assertTrue(checker.claims(EntryType.SEAL) > 0);
    checker.requireNoLie();
  }

  /** What recovery finds in the page cache is not durable yet, and later entries rest on it. */
  @Test
  void shouldNotTakeForDurableWhatOnlyTheProcessLost() throws Exception {
    DurabilityChecker killed;
    DurabilityChecker checker = new DurabilityChecker(disk);
    try (Wal wal = Wal.open(checker, Harness.lazy(variant))) {
      wal.await(Harness.append(wal, seed, 5, 100), Level.SYNCED);
      wal.await(Harness.append(wal, seed, 5, 100), Level.WRITTEN);
      killed = checker.afterKill();
    }
    try (Wal wal = Wal.open(killed, Harness.lazy(variant))) {
      assertEquals(10, wal.durableLsn());
      assertTrue(killed.isDurable(10));
      wal.commit(Harness.append(wal, seed, 1, 100));
    }
    killed.requireNoLie();
  }

  /** Five records are synced; five more are written meanwhile, unless each write is a sync. */
  private void syncWhileOthersAreWritten(Wal wal, DurabilityChecker checker) throws Exception {
    long last = Harness.append(wal, seed, 5, 100);
    if (variant.fileMethod().syncsOnWrite()) {
      wal.commit(last);
      return;
    }
    checker.inNextSync(() -> wal.await(Harness.append(wal, seed, 5, 100), Level.WRITTEN));
    wal.await(last, Level.SYNCED);
    assertEquals(last, wal.durableLsn());
    assertEquals(last + 5, wal.writtenLsn());
  }
}

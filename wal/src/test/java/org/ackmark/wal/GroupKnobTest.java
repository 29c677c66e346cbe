package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.Harness.Hold;
import org.ackmark.wal.Harness.Trace;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.Operation.Kind;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings of group commit must show in what the kernel is asked for. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GroupKnobTest {
  private static final long HOUR_NS = 3_600_000_000_000L;
  private static final int ENTRY_BYTES = 40 + 1000;

  private final long seed = Seeds.of(GroupKnobTest.class);
  private final SimDisk disk = new SimDisk("sim");
  private Wal wal;

  @AfterEach
  void close() throws Exception {
    disk.hook(_ -> {});
    if (wal != null) {
      Harness.close(wal);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "GROUP_DIRECT", "MMAP_GROUP"})
  void shouldServeAllWhoWaitWithOneSync(Variant variant) throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(variant).withGroupsInFlight(1));
    Hold hold = Hold.of(variant.fileMethod().syncsOnWrite() ? Kind.WRITE : Kind.SYNC);
    Trace trace = Trace.of(disk, hold);
    List<Background<Void>> commits = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      commits.add(Background.commit(wal, Harness.append(wal, seed, 1, 1000)));
      commits.getLast().awaitBlocked();
    }
    hold.release();
    Background.joinAll(commits);

    assertTrue(wal.counters().syncs() <= 3, () -> "syncs=" + wal.counters().syncs());
    assertTrue(trace.count(Kind.WRITE) <= 3, () -> "writes=" + trace.count(Kind.WRITE));
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "MMAP_GROUP", "GROUP_DIRECT"})
  void shouldPutNoMoreIntoAGroupThanItsCap(Variant variant) throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(variant).withGroup(8 << 10, 0, 5).withGroupsInFlight(1));
    Trace trace = Trace.of(disk);
    disk.syncDelay(Duration.ofMillis(2));
    List<Background<Void>> commits = new ArrayList<>();
    for (int i = 0; i < 40; i++) { // a listener makes the log's own thread lead
      wal.commit(Harness.append(wal, seed, 1, 1000), (_, _) -> {});
      commits.add(Background.commit(wal, i + 1));
    }
    Background.joinAll(commits);

    // A group may take several writes, each over the zeros of the last, so its extent counts.
    long start = Long.MAX_VALUE;
    for (Operation op : trace.all()) {
      boolean write = op.kind() == Kind.WRITE;
      start = write ? Math.min(start, op.offset()) : Long.MAX_VALUE;
      long inGroup =
          write && !variant.fileMethod().syncsOnWrite()
              ? op.offset() + op.lengthBytes() - start
              : 0;
      long zeros = variant == Variant.GROUP ? 4095 : 0; // up to the end of the last page
      long bytes = write ? Math.max(inGroup, op.lengthBytes()) - zeros : 0;
      assertTrue(bytes <= 8 << 10, () -> "group of bytes=" + bytes);
    }
    assertTrue(wal.counters().syncs() >= 40 * ENTRY_BYTES / (8 << 10), "it took many groups");
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "MMAP_GROUP", "GROUP_DIRECT"})
  void shouldWaitForMoreCommitsUntilTheGroupIsFull(Variant variant) throws Exception {
    wal =
        QuietLog.open(
            disk, Harness.lazy(variant).withGroup(20 * 512, HOUR_NS, 3).withGroupsInFlight(1));
    Kind syncing = variant.fileMethod().syncsOnWrite() ? Kind.WRITE : Kind.SYNC;
    Hold hold = Hold.of(syncing);
    Trace trace = Trace.of(disk, hold);
    List<Background<Void>> commits = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      commits.add(Background.commit(wal, Harness.append(wal, seed, 1, 472))); // entries of 512 B
      commits.getLast().awaitBlocked();
      if (i == 9) {
        hold.release();
        commits.getFirst().join(); // the others' group delays now
      }
    }
    commits.add(Background.commit(wal, Harness.append(wal, seed, 1, 472))); // fills the group
    Background.joinAll(commits);

    assertEquals(2, trace.count(syncing), "those who came during the delay are in the group");
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "GROUP_DIRECT"})
  void shouldNotDelayTheGroupsOfABacklog(Variant variant) throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(variant).withGroup(8 << 10, HOUR_NS, 1));
    for (int i = 0; i < 100; i++) {
      wal.commit(Harness.append(wal, seed, 1, 1000), (_, _) -> {});
    }
    Harness.await("a full group waits", () -> wal.durableLsn() > 100 - 8);
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "GROUP_DIRECT"})
  void shouldEndTheDelayWhenTheBufferIsFullOrTheLogIsClosed(Variant variant) throws Exception {
    WalOptions options = Harness.lazy(variant).withBufferBytes(16 << 10);
    wal = QuietLog.open(disk, options.withGroup(1 << 20, HOUR_NS, 1));
    CountDownLatch acknowledged = new CountDownLatch(100);
    for (int i = 0; i < 100; i++) {
      wal.commit(Harness.append(wal, seed, 1, 1000), (_, _) -> acknowledged.countDown());
    }
    wal.close();
    assertEquals(0, acknowledged.getCount());
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "GROUP_DIRECT"})
  void shouldCountTheDelayFromTheOldestCommit(Variant variant) throws Exception {
    Duration delay = Duration.ofMillis(300);
    wal =
        QuietLog.open(
            disk,
            Harness.lazy(variant).withGroup(32 << 10, delay.toNanos(), 2).withGroupsInFlight(1));
    Hold hold = Hold.of(variant.fileMethod().syncsOnWrite() ? Kind.WRITE : Kind.SYNC);
    disk.hook(hold);
    wal.commit(Harness.append(wal, seed, 1, 100), (_, _) -> {});
    hold.awaitArrivals(1);
    for (int i = 0; i < 5; i++) {
      wal.commit(Harness.append(wal, seed, 1, 100), (_, _) -> {});
    }
    Thread.sleep(delay); // their delay passes behind the first sync
    hold.release();
    Harness.await(
        "the group is not synced",
        () -> {
          assertFalse(isDelaying(), "the delay began again");
          return wal.durableLsn() == 6;
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "GROUP_DIRECT"})
  void shouldCommitWithADelayOfItsOwnChoice(Variant variant) throws Exception {
    WalOptions options = Harness.lazy(variant).withGroup(32 << 10, WalOptions.AUTO_DELAY, 1);
    assertEquals("auto", options.settings().get("groupDelayNs"));
    assertEquals(options, WalOptions.of(options.settings()));
    wal = QuietLog.open(disk, options);
    for (int i = 0; i < 200; i++) {
      wal.commit(Harness.append(wal, seed, 1, 100), (_, _) -> {});
    }
    wal.commit(200);
    Harness.requireAppended(wal, seed, 1, 200, 100);
  }

  private static boolean isDelaying() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(frames -> Stream.of(frames).dropWhile(f -> !f.getMethodName().equals("parkNanos")))
        .anyMatch(frame -> frame.getMethodName().equals("pass"));
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "MMAP_GROUP", "GROUP_DIRECT"})
  void shouldNotDelayAGroupForFewerCommitsThanSiblings(Variant variant) throws Exception {
    wal =
        QuietLog.open(
            disk, Harness.lazy(variant).withGroup(32 << 10, HOUR_NS, 5).withGroupsInFlight(1));
    Kind syncing = variant.fileMethod().syncsOnWrite() ? Kind.WRITE : Kind.SYNC;
    Hold hold = Hold.of(syncing);
    disk.hook(hold);
    Background<Void> first = Background.commit(wal, Harness.append(wal, seed, 1, 100));
    hold.awaitArrivals(1);
    Background<Void> second = Background.commit(wal, Harness.append(wal, seed, 10, 100));
    second.awaitBlocked();
    hold.release();

    first.join();
    second.join();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4})
  void shouldHaveSoManyGroupsInFlight(int groups) throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(Variant.GROUP_DIRECT).withGroupsInFlight(groups));
    Hold hold = Hold.of(Kind.WRITE);
    disk.hook(hold);
    List<Background<Void>> commits = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      commits.add(Background.commit(wal, Harness.append(wal, seed, 1, 100)));
      commits.getLast().awaitBlocked();
      if (i < groups) {
        hold.awaitArrivals(1); // else the next record may come into the same group
      }
    }
    Thread.sleep(50);
    assertEquals(0, hold.arrivals(), "more groups than allowed");
    hold.release();
    Background.joinAll(commits);
  }
}

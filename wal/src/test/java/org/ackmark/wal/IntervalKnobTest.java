package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.Harness.Hold;
import org.ackmark.wal.Harness.Trace;
import org.ackmark.wal.sim.Operation.Kind;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A log that syncs at an interval keeps that interval, and its bounds of time and bytes. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IntervalKnobTest {
  private static final long HOUR_NS = 3_600_000_000_000L;
  private static final int ENTRY_BYTES = 40 + 1000;

  private final long seed = Seeds.of(IntervalKnobTest.class);
  private final SimDisk disk = new SimDisk("sim");
  private Wal wal;

  @AfterEach
  void close() throws Exception {
    disk.hook(_ -> {});
    if (wal != null) {
      Harness.close(wal);
    }
  }

  private void commitOneByOne(int count) throws Exception {
    for (int i = 0; i < count; i++) {
      wal.commit(Harness.append(wal, seed, 1, 1000));
    }
  }

  @ParameterizedTest
  @MethodSource("org.ackmark.wal.Harness#withInterval")
  void shouldSyncAtTheIntervalAndNotBefore(Variant variant) throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(variant));
    Trace trace = Trace.of(disk);
    commitOneByOne(40);
    assertEquals(0, trace.count(Kind.SYNC));
    Harness.close(wal);
    wal = Wal.open(disk, Harness.small(variant).withInterval(1_000_000, HOUR_NS, 1 << 30));
    for (int i = 0; i < 20; i++) {
      commitOneByOne(1);
      Harness.await("the interval's sync", () -> wal.durableLsn() == wal.appendedLsn());
    }
  }

  @ParameterizedTest
  @MethodSource("org.ackmark.wal.Harness#withInterval")
  void shouldSyncWhatWasBeingWrittenWhenTheIntervalEnded(Variant variant) throws Exception {
    wal = QuietLog.open(disk, Harness.small(variant).withInterval(1_000_000, HOUR_NS, 1 << 30));
    Hold hold = Hold.of(Kind.WRITE);
    disk.hook(hold);
    Background<Void> commit = Background.commit(wal, Harness.append(wal, seed, 1, 1000));
    hold.awaitArrivals(1);
    Thread.sleep(100); // intervals pass while the write is in flight
    hold.release();
    commit.join();

    Harness.await("acknowledged, never synced", () -> wal.durableLsn() == 1);
  }

  @ParameterizedTest
  @MethodSource("org.ackmark.wal.Harness#withInterval")
  void shouldLetWritersWaitWhenTheOldestUnsyncedIsTooOld(Variant variant) throws Exception {
    wal = QuietLog.open(disk, Harness.small(variant).withInterval(1_000_000, 1_000_000, 1 << 30));
    Hold hold = Hold.of(Kind.SYNC);
    disk.hook(hold);
    commitOneByOne(1);
    hold.awaitArrivals(1);
    Thread.sleep(5); // it is older than the bound now
    Background<Void> late = Background.commit(wal, Harness.append(wal, seed, 1, 1000));
    late.awaitBlocked();
    Thread.sleep(50);
    assertFalse(late.isDone(), "acknowledged beyond the bound");
    assertEquals(1, wal.writtenLsn());
    hold.release();
    late.join();
  }

  /** The kernel may hold a thread up in a write for long, when too many pages are dirty. */
  @ParameterizedTest
  @MethodSource("org.ackmark.wal.Harness#withInterval")
  @Tag("deep")
  void shouldAcknowledgeNothingThatGotTooLateWhileItWasWritten(Variant variant) throws Exception {
    long lagNs = 2_000_000_000L;
    wal = QuietLog.open(disk, Harness.small(variant).withInterval(1_000_000, lagNs, 1 << 30));
    Hold syncs = Hold.of(Kind.SYNC);
    Hold secondWrite = new Hold(op -> op.kind() == Kind.WRITE && wal.writtenLsn() > 0);
    disk.hook(op -> {
      syncs.before(op);
      secondWrite.before(op);
    });
    commitOneByOne(1);
    long ackedNs = System.nanoTime();
    Background<Void> late = Background.commit(wal, Harness.append(wal, seed, 1, 1000));
    secondWrite.awaitArrivals(1); // the bound had let it through
    Thread.sleep(Duration.ofNanos(ackedNs + lagNs + 1_000_000 - System.nanoTime()));
    secondWrite.release();
    late.awaitBlocked();
    Thread.sleep(50);
    assertFalse(late.isDone(), "acknowledged beyond the bound");
    assertEquals(1, wal.writtenLsn());
    syncs.release();
    late.join();
  }

  @ParameterizedTest
  @MethodSource("org.ackmark.wal.Harness#withInterval")
  void shouldAcknowledgeARecordBeyondTheBoundOnceItIsSynced(Variant variant) throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(variant).withInterval(HOUR_NS, HOUR_NS, 4 << 10));
    commitOneByOne(1);
    Hold syncs = Hold.of(Kind.SYNC);
    disk.hook(syncs);
    Background<Void> large = Background.commit(wal, Harness.append(wal, seed, 1, 5000));
    syncs.awaitArrivals(1);
    large.awaitBlocked();
    assertFalse(large.isDone(), "acknowledged beyond the bound");
    syncs.release();
    large.join();
    assertEquals(2, wal.durableLsn());
  }

  @ParameterizedTest
  @MethodSource("org.ackmark.wal.Harness#withInterval")
  void shouldCountNothingAgainstTheBoundThatAnotherCallerSynced(Variant variant) throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(variant).withInterval(HOUR_NS, HOUR_NS, 16 << 10));
    for (int i = 0; i < 40; i++) {
      wal.await(Harness.append(wal, seed, 1, 1000), Level.SYNCED);
    }
    Background.commit(wal, Harness.append(wal, seed, 1, 1000)).join();
  }

  /** W14: the window of what is acknowledged and not durable is bounded, and the bound holds. */
  @ParameterizedTest
  @MethodSource("org.ackmark.wal.Harness#withInterval")
  void shouldNeverAcknowledgeMoreUnsyncedBytesThanTheBound(Variant variant) throws Exception {
    wal =
        QuietLog.open(
            disk,
            Harness.lazy(variant).withGroup(4096, 0, 5).withInterval(HOUR_NS, HOUR_NS, 16 << 10));
    Hold firstWrite = Hold.of(Kind.WRITE);
    Hold syncs = Hold.of(Kind.SYNC);
    Trace.of(
        disk,
        op -> {
          firstWrite.before(op);
          syncs.before(op);
        });
    Harness.append(wal, seed, 50, 1000);
    List<Background<Void>> commits = new ArrayList<>();
    for (long lsn = 3; lsn <= 48; lsn += 3) { // each alone is within the bound
      commits.add(Background.commit(wal, lsn));
      commits.getLast().awaitBlocked();
    }
    firstWrite.release();
    for (Background<Void> commit : commits) {
      commit.awaitBlocked(); // at the bound, or it is done
    }
    Harness.await("half the bound", () -> wal.counters().writtenBytes() >= 8 << 10);
    Thread.sleep(50);
    long unsynced = wal.counters().writtenBytes();
    long acknowledged = wal.writtenLsn() * ENTRY_BYTES;
    assertTrue(acknowledged <= 16 << 10, () -> "acknowledged bytes=" + acknowledged);
    assertTrue(unsynced <= (16 << 10) + ENTRY_BYTES, () -> "unsynced bytes=" + unsynced);
    assertTrue(unsynced >= 8 << 10, () -> "unsynced bytes=" + unsynced);
    syncs.release();
    Background.joinAll(commits);
  }
}

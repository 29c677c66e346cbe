package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.Harness.Hold;
import org.ackmark.wal.commit.BatchListener;
import org.ackmark.wal.sim.Operation.Kind;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract of the group commit delay. It lasts an hour, so a wait for it is a hang. */
@ParameterizedClass
@EnumSource(names = {"GROUP", "MMAP_GROUP", "GROUP_DIRECT"})
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GroupDelayTest {
  private static final long HOUR_NS = 3_600_000_000_000L;
  private static final int GROUP_RECORDS = 8;

  @Parameter Variant variant;
  private final SimDisk disk = new SimDisk("sim");
  private Wal wal;

  private void open(int siblings) throws Exception {
    WalOptions options = Harness.lazy(variant).withSegmentBytes(1 << 20).withGroupsInFlight(1);
    wal = QuietLog.open(disk, options.withGroup(GROUP_RECORDS * 512, HOUR_NS, siblings));
  }

  @AfterEach
  void close() throws Exception {
    disk.hook(_ -> {});
    Harness.close(wal);
  }

  private long append(int count) throws IOException {
    return Harness.append(wal, 1, count, 472); // entries of 512 B
  }

  private CompletableFuture<IOException> listen(long lsn, Level level) throws IOException {
    CompletableFuture<IOException> done = new CompletableFuture<>();
    wal.await(lsn, level, (_, failure) -> done.complete(failure));
    return done.orTimeout(Harness.STUCK_SECONDS, TimeUnit.SECONDS);
  }

  private void requireHeldAbove(long lsn) throws InterruptedException {
    Thread.sleep(Duration.ofMillis(30)); // a log that skips the delay syncs meanwhile
    assertEquals(lsn, wal.durableLsn());
  }

  @Test
  void shouldHoldACallerThatCouldLeadItsOwnGroup() throws Exception {
    open(0);
    Background<Void> first = Background.commit(wal, append(1));
    first.awaitBlocked();
    requireHeldAbove(0);

    wal.commit(append(GROUP_RECORDS - 1));
    first.join();
    assertEquals(1, wal.counters().syncs());
  }

  @Test
  void shouldNotHoldALoneWriterHoweverManyRecordsOrListenersItHas() throws Exception {
    open(5);
    for (int i = 0; i < 20; i++) {
      wal.commit(append(6));
      long lsn = append(1);
      for (int listeners = 0; listeners < 6; listeners++) {
        var _ = listen(lsn, Level.SYNCED);
      }
      wal.commit(lsn);
    }
  }

  @Test
  void shouldNotHoldALoneWriterForSiblingsThatHaveLeft() throws Exception {
    open(5);
    Hold hold = Hold.of(variant.fileMethod().syncsOnWrite() ? Kind.WRITE : Kind.SYNC);
    disk.hook(hold);
    var _ = listen(append(1), Level.SYNCED);
    hold.awaitArrivals(1);
    for (int i = 0; i < GROUP_RECORDS; i++) {
      var _ = listen(append(1), Level.SYNCED);
    }
    hold.release();
    wal.commit(1 + GROUP_RECORDS);

    wal.commit(append(1));
  }

  @Test
  void shouldCountTheCommitsOfABatchAsSiblings() throws Exception {
    open(5);
    wal.commit(
        append(5),
        new BatchListener() {
          @Override
          public void completed(long lsn, IOException failure) {}

          @Override
          public int commits() {
            return 5;
          }
        });
    requireHeldAbove(0);
  }

  @Test
  void shouldCallTheListenerOfADurableRecordWhileAListenersCommitIsHeld() throws Exception {
    open(0);
    CompletableFuture<CompletableFuture<IOException>> held = new CompletableFuture<>();
    wal.commit(
        append(GROUP_RECORDS),
        (_, _) -> {
          try {
            held.complete(listen(append(1), Level.SYNCED));
          } catch (IOException e) {
            held.completeExceptionally(e);
          }
        });
    held.join();
    requireHeldAbove(GROUP_RECORDS);

    assertNull(listen(GROUP_RECORDS, Level.SYNCED).join());
    assertFalse(held.join().isDone());
  }

  @Test
  void shouldNotHoldAWaitForTheWrite() throws Exception {
    open(0);
    var _ = listen(append(1), Level.SYNCED);
    requireHeldAbove(0);

    assertNull(listen(append(1), Level.WRITTEN).join());
    wal.await(append(1), Level.WRITTEN);
    requireHeldAbove(variant.fileMethod().syncsOnWrite() ? 3 : 0);
  }

  @Test
  void shouldHoldTheRecordsThatReplaceTruncatedOnes() throws Exception {
    open(0);
    var _ = listen(append(5), Level.SYNCED);
    requireHeldAbove(0);
    wal.truncateAfter(1);

    var _ = listen(append(1), Level.SYNCED);
    requireHeldAbove(1);
  }

  @Test
  void shouldEndTheDelayOfAGroupThatFollowsOneInFlightAtClosing() throws Exception {
    open(0);
    Hold hold = Hold.of(variant.fileMethod().syncsOnWrite() ? Kind.WRITE : Kind.SYNC);
    disk.hook(hold);
    var _ = listen(append(GROUP_RECORDS), Level.SYNCED);
    hold.awaitArrivals(1);
    CompletableFuture<IOException> next = listen(append(1), Level.SYNCED);
    Background<Void> closing = Harness.closing(wal);
    closing.awaitBlocked();
    hold.release();

    closing.join();
    assertNull(next.join());
  }
}

package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.LogOpener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Replicas with the default siblings and a group delay of an hour, which only a full group ends.
 */
@ParameterizedClass
@CsvSource({"GROUP,true", "GROUP,false", "GROUP_DIRECT,true", "GROUP_DIRECT,false"})
@Timeout(120)
class ReplicatedDelayTest {
  private static final int GROUP_RECORDS = 16;
  private static final List<NodeId> FOLLOWERS = List.of(SimLogs.BYZANTIUM, SimLogs.CYRENE);

  @Parameter(0)
  Variant variant;

  @Parameter(1)
  boolean bursts;

  private final LocalLogs logs = LocalLogs.ofStore();
  private Wal log;

  @BeforeEach
  void open() throws IOException {
    WalOptions options =
        WalOptions.of(variant)
            .withSegmentBytes(1 << 20)
            .withBufferBytes(1 << 16)
            .withGroup(GROUP_RECORDS * 512, TimeUnit.HOURS.toNanos(1), 5);
    Map<NodeId, Disk> disks =
        Map.of(
            SimLogs.ATHENS, new SimDisk("a"),
            SimLogs.BYZANTIUM, new SimDisk("b"),
            SimLogs.CYRENE, new SimDisk("c"));
    log =
        (bursts ? logs.inBursts() : logs)
            .opener(
                disks,
                LogOpener.of(options),
                new Quorum(3, 1, 3, Level.SYNCED),
                LogOptions.DEFAULTS)
            .open(disks.get(SimLogs.ATHENS), 0);
  }

  @AfterEach
  void close() throws IOException {
    logs.close();
  }

  private long append(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      log.append(ByteBuffer.allocate(472)); // an entry of 512 B
    }
    return log.appendedLsn();
  }

  private static void await(String what, BooleanSupplier condition) throws InterruptedException {
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadlineNs, () -> "waited in vain for " + what);
      Thread.sleep(1);
    }
  }

  @Test
  void shouldNotHoldALoneWriterThatCommitsManyRecordsAtOnce() throws Exception {
    for (int i = 0; i < 20; i++) {
      log.commit(append(10));
    }
  }

  @Test
  void shouldHoldCommitsThatArriveInOneRequestAndGoOnReceiving() throws Exception {
    CountDownLatch acknowledged = new CountDownLatch(8);
    log.commit(append(1), (_, _) -> commit(8, acknowledged)); // a listener's are sent together
    for (long lsn : new long[] {9, 10}) {
      for (NodeId node : FOLLOWERS) {
        await(node + " to receive", () -> logs.follower(node).log().appendedLsn() == lsn);
      }
      append(1);
      log.await(lsn + 1, Level.RECEIVED); // a blocked network thread would not answer
    }

    Thread.sleep(30); // a replica that skips the delay syncs meanwhile
    logs.log().replicas().forEach((node, state) -> assertEquals(1, state.durableLsn(), "" + node));
    FOLLOWERS.forEach(node -> assertEquals(1, logs.follower(node).log().durableLsn(), "" + node));
    log.commit(append(GROUP_RECORDS - 10));
    acknowledged.await();
  }

  @Test
  void shouldNotCountEarlierCommitsAsSiblingsOfALoneWriter() throws Exception {
    for (int i = 0; i < 10; i++) {
      long lastLsn = append(4);
      for (long lsn = lastLsn - 3; lsn <= lastLsn; lsn++) { // the first sends all four records
        log.commit(lsn, (_, _) -> {});
      }
      await("the commits", () -> log.durableLsn() == lastLsn);
    }
    log.commit(append(10));
  }

  @Test
  void shouldNotHoldALowerLevelOfARecordWhoseCommitIsHeld() throws Exception {
    CountDownLatch acknowledged = new CountDownLatch(8);
    log.commit(append(1), (_, _) -> commit(8, acknowledged));
    for (NodeId node : FOLLOWERS) {
      await(node + " to receive", () -> logs.follower(node).log().appendedLsn() == 9);
    }

    log.await(9, Level.WRITTEN);

    log.commit(append(variant == Variant.GROUP ? GROUP_RECORDS : 1));
    acknowledged.await();
  }

  private void commit(int count, CountDownLatch acknowledged) {
    try {
      for (int i = 0; i < count; i++) {
        log.commit(append(1), (_, _) -> acknowledged.countDown());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.ackmark.quorum.log.SimLogs.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Backup;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log that acknowledges before it syncs may need several timeouts to sync its backlog. */
@Timeout(60)
class SlowSyncTest {
  private static final Duration TIMEOUT = Duration.ofMillis(300);

  private final CompletableFuture<Boolean> thaw = new CompletableFuture<>();
  private final Map<NodeId, Disk> disks =
      Map.of(ATHENS, new SimDisk("a"), BYZANTIUM, new SimDisk("b"), CYRENE, new SimDisk("c"));
  private LocalLogs logs;
  private LogStore store;

  @BeforeEach
  void open() throws Exception {
    LogOpener copies = LogOpener.of(WalOptions.of(Variant.BUFFERED).withSegmentBytes(64 << 10));
    LogOptions hasty = LogOptions.DEFAULTS.withTimes(TIMEOUT, Duration.ofMillis(20));
    while (store == null) {
      logs = LocalLogs.ofStore();
      try {
        LogOpener opener = logs.opener(disks, copies, new Quorum(3, 2, 2, Level.WRITTEN), hasty);
        store = LogStore.open(disks.get(ATHENS), opener, StoreOptions.MANUAL);
      } catch (TooFewReplicasException e) { // a busy machine may need longer
        logs.close();
      }
    }
    store.put(Bytes.utf8("key"), Bytes.utf8("value"));
  }

  @AfterEach
  void close() throws IOException {
    thaw.complete(true);
    logs.close();
  }

  private void freezeSyncs(NodeId... ids) {
    for (NodeId id : ids) {
      ((SimDisk) disks.get(id))
          .hook(step -> {
            if (step.kind() == Operation.Kind.SYNC && step.name().startsWith("segment")) {
              thaw.join();
            }
          });
    }
  }

  private void thawLater() {
    var _ = thaw.completeOnTimeout(true, 3 * TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sync", "snapshot", "backup", "close"})
  void shouldWaitForSlowDisksWhileTheReplicasAnswer(String call) throws Exception {
    freezeSyncs(ATHENS, BYZANTIUM, CYRENE);
    thawLater();
    switch (call) {
      case "sync" -> store.sync();
      case "snapshot" -> store.snapshot();
      case "backup" -> Backup.update(store, new SimDisk("backup"));
      default -> store.close();
    }
    assertEquals(1, logs.log().durableLsn());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldWaitForTheLeadersDiskIfItIsTheSlowest(boolean truncates) throws Exception {
    freezeSyncs(ATHENS);
    thawLater();
    if (truncates) {
      store.snapshot();
      assertEquals(2, logs.log().firstLsn());
    } else {
      store.close();
    }
    assertEquals(1, logs.log().replicas().get(ATHENS).durableLsn());
  }

  @Test
  void shouldNotWaitLongForAQuorumThatIsGone() {
    List.of(BYZANTIUM, CYRENE).forEach(logs::cutOff);
    assertSays(
        "fewer than w=2",
        assertThrows(TooFewReplicasException.class, store::snapshot).getMessage());
    assertSays(
        "fewer than w=2", assertThrows(TooFewReplicasException.class, store::close).getMessage());
  }

  @Test
  @Tag("deep")
  void shouldNotWaitForEverForReplicasThatAnswerButNeverSync() {
    freezeSyncs(BYZANTIUM, CYRENE);
    assertSays(
        "24 timeouts", assertThrows(TooFewReplicasException.class, store::snapshot).getMessage());
  }

  @Test
  @Tag("deep")
  void shouldCloseWithinOneLimitWhenAllDisksFreeze() {
    freezeSyncs(ATHENS, BYZANTIUM, CYRENE);
    var _ = thaw.completeOnTimeout(true, 36 * TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);

    assertThrows(TooFewReplicasException.class, store::close);
    assertFalse(thaw.isDone(), "close has waited for a second limit of 24 timeouts");
  }

  /** The old leader is cut off, so the next one and its follower still have their backlog. */
  @ParameterizedTest
  @ValueSource(strings = {"leader", "follower", "both"})
  void shouldFailOverWhileReplicasSyncTheirBacklog(String slow) throws Exception {
    logs.log().await(1, Level.WRITTEN);
    for (NodeId id : List.of(BYZANTIUM, CYRENE)) {
      while (logs.follower(id).log().writtenLsn() < 1) {
        Thread.sleep(1);
      }
    }
    logs.cutOff(ATHENS);
    freezeSyncs(
        switch (slow) {
          case "leader" -> new NodeId[] {BYZANTIUM};
          case "follower" -> new NodeId[] {CYRENE};
          default -> new NodeId[] {BYZANTIUM, CYRENE};
        });
    thawLater();

    try (QuorumWal next = logs.promote(BYZANTIUM)) {
      assertEquals(1, next.durableLsn());
    }
    try {
      store.close();
    } catch (IOException deposed) {
      // it may not have heard of the next leader before it closes
    }
  }
}

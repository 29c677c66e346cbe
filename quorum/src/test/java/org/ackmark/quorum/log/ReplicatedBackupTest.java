package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.ForwardingWal;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Backup;
import org.ackmark.wal.store.BackupMismatchException;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The backup of a replicated log holds its store's snapshot, and goes on under another leader. */
class ReplicatedBackupTest {
  private static final WalOptions SMALL = WalOptions.of(Variant.SYNC).withSegmentBytes(16 << 10);

  private final SimLogs logs = new SimLogs(SimLogs.Setup.of(Quorum.majority(3)).withSnapshots());
  private final SimDisk backup = new SimDisk("backup");
  private int terms;

  @AfterEach
  void close() {
    logs.close();
  }

  private SimDisk restored() throws IOException {
    SimDisk target = new SimDisk("restored");
    Backup.restore(backup, target);
    return target;
  }

  @Test
  void shouldNotLeaveOutTheSnapshotOfTheStore() throws Exception {
    QuorumWal log = logs.lead(ATHENS);
    LogStore store = logs.store(ATHENS, log);
    logs.cluster.await(store.putAsync(Bytes.utf8("a"), Bytes.EMPTY).toCompletableFuture());
    store.snapshot();
    logs.cluster.await(store.putAsync(Bytes.utf8("b"), Bytes.EMPTY).toCompletableFuture());
    assertEquals(2, Backup.update(log, backup));
    logs.settle();
    assertEquals(2, Backup.update(logs.lead(BYZANTIUM), backup));

    try (LogStore opened = LogStore.open(restored(), LogOpener.of(SMALL), StoreOptions.MANUAL)) {
      assertEquals(1, opened.recovery().snapshotLsn());
      assertEquals(2, opened.scan(Bytes.EMPTY, Bytes.EMPTY, 9).size());
    }
  }

  @Test
  void shouldNotRefuseALeaderThatHasDiscardedAllOfTheBackup() throws Exception {
    QuorumWal old = logs.lead(ATHENS);
    logs.putAll(old, "a", "b");
    long lastLsn = Backup.update(old, backup);
    QuorumWal log = logs.lead(BYZANTIUM);
    logs.putAll(log, "c");
    logs.settle();
    log.truncateBefore(lastLsn + 1);
    assertEquals(3, log.firstLsn());
    Backup.update(log, backup);

    try (Wal opened = Wal.open(restored(), SMALL)) {
      assertEquals(Map.of(1L, "a", 2L, "b", 3L, "c"), SimLogs.contents(opened));
    }
  }

  @Test
  void shouldRefuseALogThatHasReplacedAndDiscardedRecordsOfTheBackup() throws Exception {
    QuorumWal log = logs.lead(ATHENS);
    logs.putAll(log, "a", "b");
    Backup.update(log, backup);
    logs.cluster.await(log.cutAfter(1));
    logs.putAll(log, "x", "c");
    logs.settle();
    log.truncateBefore(3);

    assertSays(
        "has replaced its record at lsn=2",
        assertThrows(BackupMismatchException.class, () -> Backup.update(log, backup)).getMessage());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldTellReplicasThatWentBackFromThoseThatWentOn(boolean goBack) throws Exception {
    overwriteInNewTerm();
    List<SimDisk> copies = logs.members.stream().map(logs::copyOf).toList();
    Backup.update(overwriteInNewTerm(), backup);
    if (goBack) {
      logs.members.forEach(id -> logs.mount(id, copies.get(id.number())));
    }
    overwriteInNewTerm();
    overwriteInNewTerm();
    LogStore store = overwriteInNewTerm();
    if (goBack) {
      assertThrows(BackupMismatchException.class, () -> Backup.update(store, backup));
    } else {
      assertEquals(5, Backup.update(store, backup));
    }
  }

  /** The leaders take turns, behind a wrapper. */
  private LogStore overwriteInNewTerm() throws Exception {
    NodeId leader = logs.members.get(++terms % 3);
    Wal wrapper = new ForwardingWal(logs.lead(leader)) {};
    LogStore store =
        LogStore.open(logs.host(leader).disk("log"), (_, _) -> wrapper, StoreOptions.MANUAL);
    logs.cluster.await(store.putAsync(Bytes.utf8("a"), Bytes.utf8("" + terms)));
    store.snapshot();
    logs.settle();
    return store;
  }
}

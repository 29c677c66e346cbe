package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.ackmark.quorum.log.SimLogs.assertSays;
import static org.ackmark.quorum.log.SimLogs.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot that is slow, too large or missing stops no records. */
class SnapshotTroubleTest {
  private final SimLogs logs = new SimLogs(SimLogs.Setup.of(Quorum.majority(3)).withSnapshots());

  @AfterEach
  void close() {
    logs.close();
  }

  private void put(LogStore store, int keys, int valueBytes) {
    for (int i = 0; i < keys; i++) {
      logs.cluster.await(store.putAsync(Bytes.utf8("key" + i), Bytes.of(new byte[valueBytes])));
    }
  }

  private List<String> snapshots(NodeId id) throws IOException {
    return logs.node(id).disk("log").list().stream().filter(n -> n.startsWith("snapshot")).toList();
  }

  /** Leaves athens with a snapshot, cyrene without its records, and byzantium down. */
  private void leaveCyreneBehind(int keys, int valueBytes) throws Exception {
    LogStore store = logs.store(ATHENS, logs.lead(ATHENS));
    logs.stop(CYRENE);
    put(store, keys, valueBytes);
    store.snapshot();
    logs.stop(BYZANTIUM);
  }

  @Test
  void shouldGoOnWithRecordsAndReportASnapshotThatDoesNotFit() throws Exception {
    List<AilingDisk> disks = List.of(logs.ailing(BYZANTIUM), logs.ailing(CYRENE));
    disks.forEach(disk -> disk.copyRoomBytes = 5_000);
    QuorumWal log = logs.lead(ATHENS);
    LogStore store = logs.store(ATHENS, log);
    put(store, 20, 1000);
    long lsn = store.snapshot();
    logs.settle();
    put(store, 1, 1);

    assertSays("free some space", problem(log, CYRENE));
    assertSays("free some space", logs.replica(CYRENE).state().problem().orElse(""));
    assertEquals(List.of(), snapshots(CYRENE));
    assertEquals(1, logs.replica(CYRENE).log().firstLsn(), "nothing replaces its records");
    assertTrue(disks.getFirst().refusedWrites < 20, "the attempts must become rarer");

    disks.forEach(disk -> disk.copyRoomBytes = Long.MAX_VALUE);
    logs.cluster.runFor(Duration.ofSeconds(4));
    assertEquals(lsn, logs.replica(CYRENE).state().snapshotLsn());
    assertEquals("", problem(log, CYRENE) + logs.replica(CYRENE).state().problem().orElse(""));
  }

  @Test
  void shouldNameTheFullDiskThatKeepsALeaderFromStarting() throws Exception {
    leaveCyreneBehind(20, 1000);
    logs.ailing(CYRENE).copyRoomBytes = 5_000;
    assertSays("free some space", logs.refusal(logs.start(ATHENS)));
    assertSays("free some space", logs.refusal(logs.start(CYRENE)));
  }

  @Test
  void shouldStartAtTheFirstTryThoughTheWholeCheckTakesLongerThanTheTimeout() throws Exception {
    leaveCyreneBehind(6, 600_000); // a chunk for each value
    AilingDisk disk = logs.ailing(CYRENE);
    disk.wholeBytes = 6 * 600_000;
    disk.wholeRead = SimLogs.TIMEOUT.multipliedBy(2);
    assertEquals(6, logs.lead(ATHENS).durableLsn());
  }

  @Test
  void shouldSkipTheDeletedRecordsOfALogThatHasNoStore() throws Exception {
    QuorumWal log = logs.lead(ATHENS);
    logs.stop(CYRENE);
    logs.putAll(log, "a", "b", "c");
    log.truncateBefore(3);
    logs.node(CYRENE).start();
    logs.settle();
    assertEquals("c", logs.text(CYRENE));
    assertEquals("", problem(log, CYRENE) + problem(log, BYZANTIUM));
    assertEquals(List.of(), snapshots(CYRENE));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotTakeAnApplicationsOwnFileForASnapshot(boolean snapshots) throws Exception {
    try (SimLogs plain = snapshots ? logs : SimLogs.of(3)) {
      plain.putAll(plain.lead(ATHENS), "a", "b");
      plain
          .node(ATHENS)
          .disk("log")
          .create(SimDamage.snapshotName(1), FileMethod.FDATASYNC)
          .close();
      plain.lead(ATHENS).truncateBefore(2);
      plain.restart(ATHENS, CrashClass.PROCESS);
      assertEquals("", problem(plain.lead(ATHENS), ATHENS));
    }
  }

  @Test
  void shouldRememberThatALogWithoutRecordsHadNoStore() throws Exception {
    QuorumWal log = logs.lead(ATHENS);
    logs.stop(CYRENE);
    logs.putAll(log, "a", "b");
    log.truncateBefore(3);
    logs.stop(BYZANTIUM);
    logs.restart(ATHENS, CrashClass.POWER);
    logs.node(CYRENE).start();
    assertEquals(3, logs.lead(CYRENE).firstLsn());
    assertEquals(2, logs.replica(CYRENE).openSnapshot().lsn(), "it can pass the skip on");
  }

  @Test
  void shouldNotSkipRecordsOfAStoreWhoseSnapshotWasDeleted() throws Exception {
    QuorumWal log = logs.lead(ATHENS);
    LogStore store = logs.store(ATHENS, log);
    logs.stop(CYRENE);
    put(store, 3, 1);
    store.snapshot();
    logs.node(ATHENS).disk("log").delete(snapshots(ATHENS).getFirst());
    logs.node(CYRENE).start();
    logs.settle();
    assertSays("can't read its snapshot", problem(log, CYRENE));
    assertEquals(1, logs.replica(CYRENE).log().firstLsn());
  }

  @Test
  void shouldGiveTheSpaceOfAnIncompleteCopyToTheLog() throws Exception {
    leaveCyreneBehind(40, 1000);
    ByteBuffer whole = SnapshotCopies.in(logs.node(ATHENS).disk("log")).read(40, 0, 1 << 20);
    for (boolean complete : new boolean[] {false, true}) {
      SimDisk disk = new SimDisk("tight");
      SnapshotCopies copies = SnapshotCopies.in(disk);
      IncomingSnapshot incoming = new IncomingSnapshot(copies);
      ByteBuffer bytes = complete ? whole : whole.slice(0, 30_000);
      incoming.take(new LogRequest.Part(40, 0, bytes, complete));
      disk.faults().capacity(disk.usedBytes());
      try (Arena arena = Arena.ofConfined();
          LogFile segment = incoming.givingWay(disk).create("segment", FileMethod.FDATASYNC)) {
        LogRequest.Part again = new LogRequest.Part(40, 0, whole.slice(0, 10), false);
        if (complete) { // also in a later term, whose leader begins again
          assertThrows(
              NoSpaceException.class, () -> segment.write(arena.allocate(9000), 0, 9000, 0));
          assertEquals(OptionalLong.empty(), incoming.take(again));
        } else {
          segment.write(arena.allocate(9000), 0, 9000, 0);
          assertFalse(copies.holdsCopy(40));
          assertThrows(NoSpaceException.class, () -> incoming.take(again));
        }
      }
    }
  }
}

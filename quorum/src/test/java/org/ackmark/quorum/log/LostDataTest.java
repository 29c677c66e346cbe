package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.ackmark.quorum.log.SimLogs.assertSays;
import static org.ackmark.quorum.log.SimLogs.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Backup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A replica that has lost data, to an older copy or with its disk, counts when it has caught up.
 */
class LostDataTest {
  private final SimLogs logs = SimLogs.of(3);

  @AfterEach
  void close() {
    logs.close();
  }

  @Test
  void shouldNotLetAnOlderCopyLeadUntilItHasCaughtUp() {
    logs.putAll(logs.lead(ATHENS), "a");
    SimDisk copy = logs.copyOf(ATHENS);
    QuorumWal log = logs.lead(ATHENS);
    logs.settle();
    logs.stop(CYRENE);
    logs.putAll(log, "b");
    logs.stop(BYZANTIUM);
    logs.mount(ATHENS, copy);
    logs.node(CYRENE).start();

    assertSays("an older copy", logs.refusal(logs.start(ATHENS)));
    assertSays("athens: the directory is an older copy", logs.refusal(logs.start(CYRENE)));
    logs.node(BYZANTIUM).start();
    logs.lead(CYRENE);
    logs.settle();
    logs.stop(CYRENE);
    assertEquals("a b", SimLogs.text(logs.lead(ATHENS)));
  }

  @Test
  void shouldNoticeACopyFromTheSameTermAfterAllHaveLostPower() {
    QuorumWal log = logs.lead(ATHENS);
    logs.putAll(log, "a");
    SimDisk copy = logs.copyOf(BYZANTIUM);
    logs.putAll(log, "b");
    logs.settle();
    logs.members.forEach(id -> logs.node(id).crash(CrashClass.POWER));
    logs.mount(BYZANTIUM, copy);
    logs.node(CYRENE).start();
    assertSays(
        "ends at term=1.0 lsn=1, but had reached term=1.0 lsn=2", logs.refusal(logs.start(CYRENE)));
  }

  /** Nobody who takes part knows of the lost start, so both starts have the same number. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepCommittedRecordsThatALeaderHasLostUnnoticed(boolean laterCut) throws IOException {
    logs.putAll(logs.lead(ATHENS), "a");
    logs.settle();
    logs.stop(CYRENE);
    SimDisk copy = logs.copyOf(ATHENS);
    QuorumWal lost = logs.lead(ATHENS);
    logs.putAll(lost, "old");
    logs.settle();
    logs.stop(BYZANTIUM);
    logs.mount(ATHENS, copy);
    logs.node(CYRENE).start();
    QuorumWal restored = logs.lead(ATHENS);
    logs.putAll(restored, "new");
    assertEquals(lost.term().starts(), restored.term().starts());
    assertNotEquals(lost.term(), restored.term());

    QuorumWal log = logs.lead(CYRENE);
    if (laterCut) {
      logs.putAll(log, "cut");
      logs.cluster.await(log.cutAfter(2));
    }
    logs.node(BYZANTIUM).start();
    logs.settle();
    assertEquals("a old", logs.text(BYZANTIUM));
    assertSays("committed up to", problem(log, BYZANTIUM));
  }

  @Test
  void shouldCutCommittedRecordsOnAReplicaThatMissedATruncation() throws IOException {
    QuorumWal log = logs.lead(ATHENS);
    logs.putAll(log, "a", "b", "c");
    logs.settle();
    logs.stop(CYRENE);
    logs.cluster.await(log.cutAfter(1));
    logs.putAll(logs.lead(BYZANTIUM), "d");
    logs.stop(ATHENS);
    logs.node(CYRENE).start();
    assertEquals("a d", SimLogs.text(logs.lead(CYRENE)));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void shouldReplaceEachDiskInTurnWithoutALoss(int w) {
    try (SimLogs all = new SimLogs(SimLogs.Setup.of(new Quorum(3, 3, w, Level.SYNCED)))) {
      all.putAll(all.lead(ATHENS), "a");
      all.settle();
      for (int i = 0; i < 3; i++) {
        NodeId lost = all.members.get(i);
        all.replace(lost);
        assertSays("the replacement has not caught up", all.refusal(all.start(lost)));
        QuorumWal log = all.lead(all.members.get((i + 1) % 3));
        all.putAll(log, "b" + i);
        all.settle();
        assertEquals("", problem(log, lost));
      }
      assertEquals("a b0 b1 b2", SimLogs.text(all.lead(CYRENE)));
    }
  }

  // The lost disk may have promised a term of which only the silent replica knows.
  @Test
  void shouldNotCountAReplacementWhileAnotherReplicaIsSilent() {
    QuorumWal log = logs.lead(ATHENS);
    logs.putAll(log, "a");
    logs.stop(CYRENE);
    logs.replace(BYZANTIUM);
    logs.awaitFailure(TooFewReplicasException.class, SimLogs.put(log, "b"));
    assertEquals("a b", logs.text(BYZANTIUM));
    assertSays("too few other replicas answer", problem(log, BYZANTIUM));
    logs.node(CYRENE).start();
    logs.settle();
    logs.stop(CYRENE);
    logs.putAll(log, "c");
  }

  @Test
  void shouldRefuseAppendsAtOnceWhenTooManyDisksAreLost() {
    QuorumWal log = logs.lead(ATHENS);
    logs.putAll(log, "a");
    logs.replace(BYZANTIUM);
    logs.replace(CYRENE);
    logs.settle();
    String error =
        assertThrows(TooFewReplicasException.class, () -> log.append(SimLogs.record("b")))
            .getMessage();
    assertSays("Replica.restore", error);
    assertEquals(1, log.appendedLsn());
  }

  @Test
  void shouldNameTheNewestOfThreeCopiesAtOnce() {
    QuorumWal log = logs.lead(ATHENS);
    List<SimDisk> copies = new ArrayList<>();
    for (NodeId id : logs.members) {
      logs.putAll(log, "for " + id);
      logs.settle();
      copies.add(SimLogs.copy(logs.node(id).disk("log")));
    }
    logs.members.forEach(id -> logs.mount(id, copies.get(id.number())));
    for (NodeId id : logs.members) {
      long sinceNs = logs.cluster.loop().nowNs();
      String error = logs.refusal(logs.start(id));
      assertSays(
          "Replica.restore; the most complete directory that answered is that of cyrene", error);
      assertTrue(logs.cluster.loop().nowNs() - sinceNs < SimLogs.TIMEOUT.toNanos() / 10);
    }
  }

  @Test
  void shouldPrepareOnlyADirectoryThatHoldsNothing() throws IOException {
    logs.putAll(logs.lead(ATHENS), "a");
    logs.settle();
    SimDisk used = logs.unmount(BYZANTIUM);
    assertThrows(IllegalArgumentException.class, () -> Replica.prepareReplacement(used, BYZANTIUM));

    logs.mount(
        BYZANTIUM, new SimDisk("new disk")); // refused, which is how the operator learns of it
    logs.settle();
    SimDisk refused = logs.unmount(BYZANTIUM);
    Replica.prepareReplacement(refused, BYZANTIUM);
    logs.mount(BYZANTIUM, refused);
    logs.settle();
    assertEquals("a", logs.text(BYZANTIUM));
  }

  private static SimDisk restored(SimDisk backup) throws IOException {
    SimDisk disk = new SimDisk("restored");
    Replica.restore(backup, disk);
    return disk;
  }

  @Test
  void shouldRestoreANewLogWithTheSameLsnsThatTheOldOneRefuses() throws IOException {
    QuorumWal old = logs.lead(ATHENS);
    logs.putAll(old, "a", "b", "c");
    old.truncateBefore(3);
    logs.settle();
    SimDisk backup = new SimDisk("backup");
    Backup.update(old, backup);
    SimDisk oldCyrene = logs.unmount(CYRENE);
    for (NodeId id : logs.members) {
      logs.mount(id, restored(backup));
    }

    QuorumWal log = logs.lead(BYZANTIUM);
    logs.putAll(log, "d");
    assertEquals(Map.of(3L, "c", 4L, "d"), SimLogs.contents(log));
    assertNotEquals(old.logId(), log.logId());
    logs.mount(CYRENE, oldCyrene);
    logs.settle();
    assertSays("belongs to log=", problem(log, CYRENE));
  }

  @Test
  void shouldNameTheReplicaThatStillHasAnEarlierRestore() throws IOException {
    QuorumWal old = logs.lead(ATHENS);
    logs.putAll(old, "a");
    logs.settle();
    SimDisk backup = new SimDisk("backup");
    Backup.update(old, backup);
    for (NodeId id : logs.members) {
      logs.mount(id, restored(backup));
    }
    logs.putAll(logs.lead(ATHENS), "b");
    logs.settle();
    logs.mount(ATHENS, restored(backup));
    logs.mount(BYZANTIUM, restored(backup));

    assertSays("known from [cyrene]", logs.refusal(logs.start(ATHENS)));
  }

  @Test
  void shouldNotMixTheDirectoriesOfTwoBackups() throws IOException {
    QuorumWal old = logs.lead(ATHENS);
    SimDisk weekly = new SimDisk("weekly");
    SimDisk daily = new SimDisk("daily");
    logs.putAll(old, "a");
    logs.settle();
    Backup.update(old, weekly);
    logs.putAll(old, "b");
    logs.settle();
    Backup.update(old, daily);
    logs.mount(ATHENS, restored(weekly));
    logs.mount(BYZANTIUM, restored(daily));
    logs.mount(CYRENE, new SimDisk("empty"));
    assertSays(
        "byzantium: the directory holds the records of another log or of another backup",
        logs.refusal(logs.start(ATHENS)));
  }
}

package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.ackmark.quorum.log.SimLogs.assertSays;
import static org.ackmark.quorum.log.SimLogs.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.log.LogReply.Description;
import org.ackmark.quorum.net.Network;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A directory or a setting that does not match the log is refused and named, and nothing changes.
 * {@link OperatorScheduleIT} holds the negative controls: without each guard, records are lost.
 */
class WrongDirectoryTest {
  private final SimLogs logs = SimLogs.of(3);

  @AfterEach
  void close() {
    logs.close();
  }

  /**
   * All three have met. Athens and byzantium then acknowledge "b", which cyrene misses, and stop.
   */
  private void commitWithoutCyrene() {
    QuorumWal log = logs.lead(ATHENS);
    logs.putAll(log, "a");
    logs.settle();
    logs.stop(CYRENE);
    logs.putAll(log, "b");
    logs.stop(ATHENS, BYZANTIUM);
    logs.node(CYRENE).start();
  }

  private static SimDisk foreignDirectory() {
    try (SimLogs other = SimLogs.of(3)) {
      for (int start = 0; start < 3; start++) {
        other.putAll(other.lead(BYZANTIUM), "foreign");
      }
      return other.unmount(BYZANTIUM);
    }
  }

  @Test
  void shouldNeitherFollowNorChangeTheDirectoryOfAnotherLog() {
    commitWithoutCyrene();
    logs.mount(BYZANTIUM, foreignDirectory());
    Description before = logs.replica(BYZANTIUM).describe();

    assertSays("byzantium: the directory belongs to log=", logs.refusal(logs.start(CYRENE)));
    logs.node(ATHENS).start();
    QuorumWal log = logs.lead(CYRENE);
    logs.settle();
    assertEquals("a b", SimLogs.text(log));
    assertSays("belongs to log=", problem(log, BYZANTIUM));
    assertEquals(before, logs.replica(BYZANTIUM).describe());
  }

  @Test
  void shouldRefuseAtOnceALeaderOnTheDirectoryOfAnotherLog() {
    commitWithoutCyrene();
    logs.node(ATHENS).start();
    logs.mount(BYZANTIUM, foreignDirectory());
    long beganNs = logs.cluster.loop().nowNs();
    logs.awaitFailure(ReplicaMismatchException.class, logs.start(BYZANTIUM));
    assertTrue(logs.cluster.loop().nowNs() - beganNs < SimLogs.TIMEOUT.toNanos());
    assertEquals("a b", logs.text(ATHENS));
  }

  @Test
  void shouldNoticeADirectoryThatIsExchangedUnderARunningLeader() {
    QuorumWal log = logs.lead(ATHENS);
    logs.putAll(log, "a");
    logs.stop(CYRENE);
    logs.mount(BYZANTIUM, new SimDisk("empty"));
    assertSays(
        "byzantium: the directory is empty",
        logs.awaitFailure(TooFewReplicasException.class, SimLogs.put(log, "b")).getMessage());
    assertEquals("", logs.text(BYZANTIUM));
  }

  @Test
  void shouldRefuseTheDirectoryOfAnotherNode() {
    commitWithoutCyrene();
    logs.mount(BYZANTIUM, logs.copyOf(CYRENE));
    assertSays(
        "belongs to node=2:cyrene, not to node=1:byzantium", logs.refusal(logs.start(CYRENE)));
  }

  @Test
  void shouldNotCountAnEmptyDirectoryForAMemberThatHadOne() {
    commitWithoutCyrene();
    SimDisk volume = logs.unmount(BYZANTIUM);
    logs.mount(BYZANTIUM, new SimDisk("mount point"));
    assertSays("byzantium: the directory is empty", logs.refusal(logs.start(CYRENE)));
    assertSays("byzantium can't lead: the directory is empty", logs.refusal(logs.start(BYZANTIUM)));
    logs.mount(BYZANTIUM, volume);
    assertEquals("a b", SimLogs.text(logs.lead(CYRENE)));
  }

  @Test
  void shouldNotCreateANewLogInTwoEmptyDirectoriesWhileTheThirdReplicaIsSlow() {
    commitWithoutCyrene();
    logs.mount(ATHENS, new SimDisk("mount point"));
    logs.mount(BYZANTIUM, new SimDisk("mount point"));
    logs.cluster.network().slow(CYRENE, ATHENS, SimLogs.OPTIONS.retry().toNanos());
    logs.awaitFailure(ReplicaMismatchException.class, logs.start(ATHENS));
  }

  @Test
  void shouldLetAMemberJoinThatWasDownFromTheBeginning() {
    logs.stop(CYRENE);
    QuorumWal log = logs.lead(ATHENS);
    logs.putAll(log, "a");
    logs.stop(BYZANTIUM);
    logs.node(CYRENE).start();
    logs.putAll(log, "b");
    assertEquals("a b", logs.text(CYRENE));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void shouldRefuseAnotherW(int w) {
    commitWithoutCyrene();
    logs.members.forEach(id -> logs.node(id).start());
    assertSays("written with w=2", logs.refusal(logs.start(CYRENE, logs.members, w)));
  }

  @Test
  void shouldRefuseOtherMembers() {
    commitWithoutCyrene();
    assertSays("members=[2:cyrene]", logs.refusal(logs.start(CYRENE, List.of(CYRENE), 1)));
  }

  @Test
  void shouldRefuseToOpenWithAnotherSnapshotSetting() {
    commitWithoutCyrene();
    SimDisk disk = logs.unmount(CYRENE);
    assertSays(
        "was created with snapshots=false",
        assertThrows(IllegalArgumentException.class, () -> ReplicaCrashTest.open(disk, true))
            .getMessage());
  }

  @Test
  void shouldNotEnrolANewFollowerWithAnotherSnapshotSetting() {
    logs.withOtherSnapshotSetting.add(CYRENE);
    logs.restart(CYRENE, CrashClass.PROCESS);
    QuorumWal log = logs.lead(ATHENS);
    logs.settle();
    assertSays("opened with snapshots=true", problem(log, CYRENE));
  }

  @Test
  void shouldNotCleanTheLogOfAStoreWhoseSnapshotsAreNotCopied() throws Exception {
    LogStore store = logs.store(ATHENS, logs.lead(ATHENS));
    logs.cluster.await(store.putAsync(Bytes.utf8("key"), Bytes.utf8("value")));
    assertSays("snapshots=false", assertThrows(IOException.class, store::snapshot).getMessage());
    logs.settle();
    assertEquals(1, logs.replica(BYZANTIUM).log().firstLsn());
  }

  @Test
  void shouldCountOneReplicaThatAnswersForTwoMembersOnce() throws IOException {
    try (SimLogs all = new SimLogs(SimLogs.Setup.of(new Quorum(3, 1, 3, Level.SYNCED)))) {
      LogCluster sound = all.cluster(ATHENS);
      Network twice =
          (from, to, request, listener) -> sound.network().send(from, BYZANTIUM, request, listener);
      LogCluster cluster =
          new LogCluster(
              ATHENS,
              all.members,
              all.quorum,
              twice,
              sound.timer(),
              sound.workers(),
              sound.options());
      assertSays(
          "the same replica answers for",
          all.refusal(QuorumWal.start(cluster, all.replica(ATHENS)).toCompletableFuture()));
    }
  }

  @Test
  void shouldLetAPlainLogReadButNotChangeAReplicasDirectory() throws IOException {
    commitWithoutCyrene();
    try (Wal plain = Wal.open(logs.unmount(BYZANTIUM), ReplicaCrashTest.LOG)) {
      assertEquals("a b", SimLogs.text(plain));
      assertThrows(IOException.class, () -> plain.append(SimLogs.record("stray")));
    }
  }

  @Test
  void shouldNameAFollowerWhoseDiskHasFailed() {
    QuorumWal log = logs.lead(ATHENS);
    logs.putAll(log, "a");
    logs.settle();
    assertEquals("", problem(log, CYRENE));
    logs.node(CYRENE).disk("log").faults().failFrom(Operation.Kind.SYNC, 1);
    logs.putAll(log, "b");
    logs.settle();

    assertSays(logs.replica(CYRENE).state().problem().orElseThrow(), problem(log, CYRENE));
    assertEquals(1, log.replicas().get(CYRENE).durableLsn());
    assertEquals(2, log.replicas().get(BYZANTIUM).durableLsn());
    logs.stop(BYZANTIUM);
    logs.settle();
    assertSays("no answer for", problem(log, BYZANTIUM));
    assertTrue(
        log.replicas().get(BYZANTIUM).sinceAnswer().orElseThrow().compareTo(SimLogs.TIMEOUT) > 0);
  }

  @Test
  void shouldSayHowManyReplicasAStartNeeds() {
    try (SimLogs one = new SimLogs(SimLogs.Setup.of(new Quorum(3, 3, 1, Level.SYNCED)))) {
      one.stop(CYRENE);
      assertSays("it needs 3 of n=3 replicas", one.refusal(one.start(ATHENS)));
    }
  }
}

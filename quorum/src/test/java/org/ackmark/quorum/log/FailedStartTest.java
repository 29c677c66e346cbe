package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.ackmark.quorum.log.SimLogs.DELPHI;
import static org.ackmark.quorum.log.SimLogs.SPARTA;
import static org.ackmark.quorum.log.SimLogs.assertSays;
import static org.ackmark.quorum.log.SimLogs.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Backup;
import org.junit.jupiter.api.Test;

/** A start that came to nothing deposes nobody, and the replicas that it asked count again. */
class FailedStartTest {
  @Test
  void shouldLeaveNoPromiseBehindWithoutAQuorum() {
    try (SimLogs logs = SimLogs.of(5)) {
      logs.stop(ATHENS, BYZANTIUM, CYRENE);
      logs.awaitFailure(TooFewReplicasException.class, logs.start(SPARTA));
      assertEquals(Term.NONE, logs.replica(SPARTA).promised());
      assertEquals(Term.NONE, logs.replica(DELPHI).promised());
    }
  }

  @Test
  void shouldAcknowledgeWaitingRecordsInAHigherTermWhenAFollowerHasPromisedOne() {
    try (SimLogs logs = SimLogs.of(3)) {
      QuorumWal log = logs.lead(ATHENS);
      logs.putAll(log, "a");
      logs.settle();
      Term first = log.term();
      var _ = logs.replica(CYRENE).promiseAbove(first, CYRENE); // and then its start has crashed
      logs.stop(BYZANTIUM);

      logs.putAll(log, "b", "c");
      assertTrue(log.term().isAbove(first));
      assertEquals("a b c", logs.text(CYRENE));
    }
  }

  /** The negative control: the follower's promise belongs to a start that has succeeded. */
  @Test
  void shouldNotTakeTheLogBackFromALeaderThatServes() {
    try (SimLogs logs = SimLogs.of(3)) {
      QuorumWal old = logs.lead(ATHENS);
      logs.separate(ATHENS, BYZANTIUM);
      QuorumWal log = logs.lead(BYZANTIUM);
      logs.settle();
      assertInstanceOf(
          DeposedException.class,
          logs.awaitFailure(WalFailedException.class, SimLogs.put(old, "a")).getCause().getCause());
      logs.putAll(log, "b");
    }
  }

  @Test
  void shouldNeitherBackUpADeposedLeaderNorLetItBlameOthers() {
    try (SimLogs logs = SimLogs.of(3)) {
      QuorumWal old = logs.lead(ATHENS);
      logs.putAll(logs.lead(BYZANTIUM), "a");
      logs.settle();

      assertThrows(WalFailedException.class, () -> Backup.update(old, new SimDisk("backup")));
      assertSays("deposed", problem(old, ATHENS));
      assertSays("not known", problem(old, CYRENE));
    }
  }

  @Test
  void shouldEndAStartWhoseOwnReplicaIsClosed() throws IOException {
    try (SimLogs logs = SimLogs.of(3)) {
      logs.stop(BYZANTIUM, CYRENE);
      CompletableFuture<QuorumWal> start = logs.start(ATHENS);
      logs.replica(ATHENS).close();

      assertSays("the replica is closed", logs.refusal(start));
    }
  }
}

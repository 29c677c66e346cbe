package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.ackmark.quorum.Quorum;
import org.ackmark.wal.Level;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.Test;

/**
 * A leader that was deposed and does not know it yet: from its replica's promise on, the log and
 * the snapshots in its directory may be another leader's, and must not be sent in its own term.
 */
class LeadershipTest {

  private static Leadership leadership(SimLogs logs, Replica own) {
    History history = new History(List.of(new TermRun(own.promised(), 1)), 3);
    Leadership.Events events =
        new Leadership.Events(
            () -> {}, // no caller waits for the start or for a watermark
            () -> {},
            () -> {},
            _ -> {},
            how -> {
              throw new AssertionError(how);
            });
    Membership known = own.describe().membership();
    var enrolment = new LogRequest.Enrol(own.promised(), known.log(), 0, 0, known.roster(), true);
    return new Leadership(logs.cluster(ATHENS), own, enrolment, history, Rules.CORRECT, events);
  }

  /** Commits records of one byte while all three replicas, or only two, keep up. */
  private static long recordsInMemoryAfter(int records, boolean allKeepUp) throws Exception {
    try (SimLogs logs = SimLogs.of(3)) {
      logs.putAll(logs.lead(ATHENS), "a", "b", "c");
      logs.settle();
      Leadership leadership = leadership(logs, logs.replica(ATHENS));
      leadership.begin(Map.of());
      if (!allKeepUp) {
        logs.node(CYRENE).crash(CrashClass.POWER);
      }
      for (int i = 0; i < records; i++) {
        leadership.want(Level.SYNCED, leadership.append(SimLogs.record("x")));
        logs.settle();
      }
      leadership.stop();
      assertEquals(3 + records, leadership.lsnAt(Level.SYNCED));
      return leadership.tail.bytesAfter(0) / (1 + Records.OVERHEAD_BYTES);
    }
  }

  // Otherwise each garbage collection copies them while all threads of the leader wait.
  @Test
  void shouldKeepOnlyRecordsInMemoryThatAReplicaLacks() throws Exception {
    assertEquals(1, recordsInMemoryAfter(20, true), "the last one stays until the next");
    assertEquals(20, recordsInMemoryAfter(20, false));
  }

  @Test
  void shouldSendNothingOfALogThatAnotherLeaderMayHaveCut() throws Exception {
    try (SimLogs logs = SimLogs.of(3)) {
      logs.putAll(logs.lead(ATHENS), "a", "b", "c");
      Replica own = logs.replica(ATHENS);
      Leadership leadership = leadership(logs, own);
      assertEquals(3, leadership.read(0, 3, 1 << 10).lastLsn());

      own.handle(BYZANTIUM, new LogRequest.Prepare(own.promised().next(BYZANTIUM, 0)), reply -> {});
      assertThrows(DeposedException.class, () -> leadership.read(0, 3, 1 << 10));
    }
  }

  @Test
  void shouldSendNeitherASnapshotNorAMarkThatAnotherLeaderMayHaveBrought() throws Exception {
    try (SimLogs logs = new SimLogs(SimLogs.Setup.of(Quorum.majority(3)).withSnapshots())) {
      QuorumWal log = logs.lead(ATHENS);
      LogStore store =
          LogStore.open(logs.host(ATHENS).disk("log"), (disk, known) -> log, StoreOptions.MANUAL);
      for (int i = 0; i < 3; i++) {
        logs.cluster.await(store.putAsync(Bytes.utf8("key" + i), Bytes.utf8("value")));
      }
      Replica own = logs.replica(ATHENS);
      Leadership leadership = leadership(logs, own);
      assertEquals(1, leadership.firstLsn());
      store.snapshot();
      assertEquals(3, leadership.snapshotPart(own.openSnapshot(), 0, 1).lsn());
      assertEquals(4, leadership.firstLsn());
      logs.cluster.await(store.putAsync(Bytes.utf8("key3"), Bytes.utf8("value")));

      own.handle(BYZANTIUM, new LogRequest.Prepare(own.promised().next(BYZANTIUM, 0)), reply -> {});
      Installer.Source source = own.openSnapshot();
      own.log().truncateBefore(5); // as the other leader may ask
      assertEquals(4, leadership.firstLsn());
      assertThrows(DeposedException.class, () -> leadership.snapshotPart(source, 0, 1));
    }
  }
}
